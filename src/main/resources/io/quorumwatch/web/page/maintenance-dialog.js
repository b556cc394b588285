// @ts-check
// Dialogs that start and end a maintenance window.

/** @import { MaintenanceWindow } from './types.js' */
/** @import { Write } from './write-dialog.js' */
import { html, nothing } from './lit-html.js';
import { request } from './api.js';
import { field, openDialog } from './write-dialog.js';

/** @typedef {{text: string, cluster: string, members: string[]}} Scope */

const PATH = 'api/v1/maintenance';

/** @param {Scope[]} scopes @param {boolean} writable */
export function startButton(scopes, writable) {
  if (!writable) {
    return nothing;
  }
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
  return html`<button class="aside" name="start-maintenance" @click=${() => openDialog('Start maintenance', fields, writable, write)}>Start maintenance</button>`;
}

/** @param {MaintenanceWindow} window @param {string} scope @param {boolean} writable */
export function endButton({ id }, scope, writable) {
  const fields = html`<p>Anything that is still failing on ${scope} will be notified.</p>`;
  /** @type {Write} */
  const write = (_, token) => request(`${PATH}/${encodeURIComponent(id)}`, 'DELETE', { token });
  return html`<button name="end-maintenance" aria-label="End maintenance on ${scope}" @click=${() => openDialog('End maintenance', fields, writable, write)}>End</button>`;
}
