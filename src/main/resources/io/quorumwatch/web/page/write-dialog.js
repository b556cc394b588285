// @ts-check
// The dialog for a change that needs the write token. The token exists only in the open dialog's field and in one request header.

import { html, nothing, render } from './lit-html.js';
import { messageOf } from './api.js';
import { count } from './format.js';
import { refresh } from './routes.js';
import { notice } from './widgets.js';

/** @typedef {(form: HTMLFormElement, token: string) => Promise<{unconfirmed_agents?: number}>} Write */

/** @param {HTMLFormElement} form @param {string} id */
export const field = (form, id) => /** @type {HTMLInputElement} */ (form.elements.namedItem(id));

/**
 * The dialog is outside the page's template, so that a refresh does not disturb what is being typed.
 * @param {string} title @param {unknown} fields @param {boolean} writable @param {Write} write
 * @param {boolean} needsToken false if the login authorizes the change
 */
export function openDialog(title, fields, writable, write, needsToken = true) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  /** @param {{editable: boolean, busy?: boolean, message?: unknown}} view */
  const show = ({ editable, busy = false, message = nothing }) =>
    render(
      html`<form autocomplete="off" @submit=${submit}>
        <h2>${title}</h2>
        ${editable ? [fields, needsToken ? tokenField() : nothing] : nothing}
        <div role="alert">${message}</div>
        <p class="toolbar">
          ${editable ? html`<button class="primary" type="submit" ?disabled=${busy}>${title}</button>` : nothing}
          <button type="button" @click=${() => dialog.close()}>Close</button>
        </p>
      </form>`,
      dialog,
    );

  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    show({ editable: true, busy: true });
    try {
      const { unconfirmed_agents: missed } = await write(form, needsToken ? field(form, 'token').value.trim() : '');
      if (missed) {
        show({ editable: false, message: notice('warning', `Saved, but ${count(missed, 'agent')} did not confirm the change.`) });
      } else {
        dialog.close();
      }
    } catch (failure) {
      show({ editable: true, message: notice('bad', `Failed: ${messageOf(failure)}.`) });
    }
    // Also after a failure: a request that timed out may have taken effect.
    refresh();
  }

  const disabled = notice('info', html`Writes are disabled. Set <code>http.write-token-file</code> and reload the agent.`);
  show(writable ? { editable: true } : { editable: false, message: disabled });
  dialog.setAttribute('aria-label', title);
  dialog.addEventListener('close', () => dialog.remove());
  dialog.showModal();
}

/** Without a name, the field cannot become part of a submitted URL. A header allows only ASCII. */
const tokenField = () =>
  html`<label>
    Write token <input id="token" type="password" autocomplete="off" pattern="[ -~]+" title="ASCII characters only" required>
    <small>The content of the agent's <code>http.write-token-file</code>. It is not stored.</small>
  </label>`;
