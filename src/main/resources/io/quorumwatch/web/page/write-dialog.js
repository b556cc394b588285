// @ts-check
// The dialog for a change that needs the write token. The token exists only in the open dialog's field and in one request header.

import { html, nothing, render } from './lit-html.js';
import { ApiError, messageOf } from './api.js';
import { capitalise, count } from './format.js';
import { refresh } from './routes.js';
import { notice } from './widgets.js';

/**
 * `retry` is true once an earlier attempt may have taken effect.
 * @typedef {(form: HTMLFormElement, token: string, retry: boolean) => Promise<{unconfirmed_agents?: number}>} Write
 */

/**
 * `needsToken` is false if the login authorizes the change. `lead` says what the change applies to, which an attempt can update.
 * @typedef {{title: string, subject?: string, lead?: () => string, fields: unknown, write: Write, writable?: boolean, needsToken?: boolean}} Dialog
 */

/** The dialog has not sent the change, and says why. */
export class NotSent extends Error {}

/** @param {HTMLFormElement} form @param {string} id */
export const field = (form, id) => /** @type {HTMLInputElement} */ (form.elements.namedItem(id));

/** Pasted text can have tabs, which the field shows like spaces. @param {HTMLFormElement} form @param {string} id */
export const oneLine = (form, id) => field(form, id).value.replace(/\s+/g, ' ').trim();

/** @param {HTMLFormElement} form */
function tokenOf(form) {
  const token = field(form, 'token').value.trim();
  if (!token) {
    throw new NotSent('Enter the write token.');
  }
  return token;
}

// A dialog acts on the view that opened it.
addEventListener('hashchange', () => document.querySelector('dialog')?.remove());

/** The dialog is outside the page's template, so that a refresh does not disturb what is being typed. @param {Dialog} content */
export function openDialog({ title, subject, lead, fields, write, writable = true, needsToken = true }) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  const opener = document.activeElement;
  const heading = subject ? `${title}: ${subject}` : title;
  let retry = false;

  /** @param {{editable: boolean, busy?: boolean, message?: unknown}} view */
  const show = ({ editable, busy = false, message = nothing }) =>
    render(
      html`<form autocomplete="off" @submit=${submit}>
        <h2>${heading}</h2>
        ${lead ? html`<p><b>${lead()}</b></p>` : nothing}
        ${editable ? [fields, needsToken ? tokenField() : nothing] : nothing}
        <div role="alert">${message}</div>
        <p class="toolbar">
          ${editable ? html`<button class="primary" type="submit" ?disabled=${busy}>${title}</button>` : nothing}
          <button type="button" @click=${() => dialog.close()}>Close</button>
        </p>
      </form>`,
      dialog,
    );

  /** Opens the dialog again if it was closed during the request. @param {boolean} editable @param {unknown} message */
  function report(editable, message) {
    show({ editable, message });
    if (!dialog.open || !dialog.isConnected) {
      dialog.removeAttribute('open');
      document.body.appendChild(dialog).showModal();
    }
    dialog.querySelector('button')?.focus();
  }

  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const view = location.hash;
    show({ editable: true, busy: true });
    try {
      const { unconfirmed_agents: missed } = await write(form, needsToken ? tokenOf(form) : '', retry);
      if (missed) {
        report(false, notice('warning', `Saved, but ${count(missed, 'agent')} did not confirm the change.`));
      } else {
        dialog.close();
      }
    } catch (failure) {
      retry ||= mayHaveSucceeded(failure);
      report(location.hash === view, failureNotice(failure));
    }
    refresh();
  }

  const disabled = notice('info', html`Writes are disabled. Set <code>http.write-token-file</code> and reload the agent.`);
  show(writable ? { editable: true } : { editable: false, message: disabled });
  dialog.setAttribute('aria-label', heading);
  dialog.addEventListener('close', () => {
    dialog.remove();
    // The change removes the button that ended a window.
    if (!opener?.isConnected || opener.closest('table')) {
      document.querySelector('main')?.focus({ preventScroll: true });
    }
  });
  dialog.showModal();
}

/** The agent itself responds with 503 when a change times out. @param {unknown} failure */
export const mayHaveSucceeded = (failure) => (failure instanceof ApiError ? failure.status >= 500 : !(failure instanceof NotSent));

/** @param {unknown} failure */
function failureNotice(failure) {
  if (failure instanceof NotSent) {
    return notice('warning', failure.message);
  }
  if (!(failure instanceof ApiError)) {
    return notice('warning', `${capitalise(messageOf(failure))}. The change may have taken effect. It is safe to send it again unchanged.`);
  }
  const wrongToken = failure.message.startsWith('invalid token');
  return notice('bad', wrongToken ? 'The write token is not valid.' : `${capitalise(failure.message)}. ${capitalise(failure.remedy)}.`);
}

/** Without a name, the field cannot become part of a submitted URL. A header allows only ASCII. */
const tokenField = () =>
  html`<label>
    Write token <input id="token" type="password" autocomplete="off" pattern="[ -~]+" title="ASCII characters only" required>
    <small>The content of the agent's <code>http.write-token-file</code>. It is not stored.</small>
  </label>`;
