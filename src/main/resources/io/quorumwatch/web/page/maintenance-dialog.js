// @ts-check
// Dialogs that start and end a maintenance window. The write token exists only in the open dialog's field and in one request header.

/** @import { MaintenanceWindow } from './types.js' */
import { html, nothing, render } from './lit-html.js';
import { messageOf, request } from './api.js';
import { count } from './format.js';
import { refresh } from './routes.js';
import { notice } from './widgets.js';

/** @typedef {{text: string, cluster: string, members: string[]}} Scope */
/** @typedef {(form: HTMLFormElement, token: string) => Promise<{unconfirmed_agents: number}>} Write */

const PATH = 'api/v1/maintenance';

/** @param {HTMLFormElement} form @param {string} id */
const field = (form, id) => /** @type {HTMLInputElement} */ (form.elements.namedItem(id));

/** @param {Scope[]} scopes @param {boolean} writable */
export function startButton(scopes, writable) {
  const fields = html`
    <label>Scope <select id="scope">${scopes.map(({ text }, index) => html`<option value=${index}>${text}</option>`)}</select></label>
    <label>Duration, such as 30m or 2h <input id="duration" value="1h" required></label>
    <label>Reason <input id="reason" maxlength="200"></label>
    <label class="check"><input id="outage" type="checkbox"> Also silence an outage, such as quorum loss</label>`;
  /** @type {Write} */
  const write = (form, token) => {
    const { cluster, members } = scopes[Number(field(form, 'scope').value)];
    const body = {
      clusters: [cluster],
      members,
      for: field(form, 'duration').value.trim(),
      reason: field(form, 'reason').value,
      outage: field(form, 'outage').checked,
    };
    return request(PATH, 'POST', { token, body });
  };
  return html`<button class="aside" name="start-maintenance" @click=${() => open('Start maintenance', fields, writable, write)}>Start maintenance</button>`;
}

/** @param {MaintenanceWindow} window @param {string} scope @param {boolean} writable */
export function endButton({ id }, scope, writable) {
  const fields = html`<p>Anything that is still failing on ${scope} will be notified.</p>`;
  /** @type {Write} */
  const write = (_, token) => request(`${PATH}/${encodeURIComponent(id)}`, 'DELETE', { token });
  return html`<button name="end-maintenance" aria-label="End maintenance on ${scope}" @click=${() => open('End maintenance', fields, writable, write)}>End</button>`;
}

/**
 * The dialog is outside the page's template, so that a refresh does not disturb what is being typed.
 * @param {string} title @param {unknown} fields @param {boolean} writable @param {Write} write
 */
function open(title, fields, writable, write) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  /** @param {{editable: boolean, busy?: boolean, message?: unknown}} view */
  const show = ({ editable, busy = false, message = nothing }) =>
    render(
      html`<form autocomplete="off" @submit=${submit}>
        <h2>${title}</h2>
        ${editable ? [fields, tokenField()] : nothing}
        <div role="alert">${message}</div>
        <p class="toolbar">
          ${editable ? html`<button type="submit" ?disabled=${busy}><b>${title}</b></button>` : nothing}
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
      const { unconfirmed_agents: missed } = await write(form, field(form, 'token').value.trim());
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
