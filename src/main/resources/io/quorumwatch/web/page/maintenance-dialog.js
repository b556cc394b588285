// @ts-check
// Dialogs that start and end a maintenance window.

/** @import { MaintenanceWindow } from './types.js' */
/** @import { Write } from './write-dialog.js' */
import { html, nothing } from './lit-html.js';
import { nullOn, request } from './api.js';
import { field, mayHaveSucceeded, oneLine, openDialog } from './write-dialog.js';

/** @typedef {{text: string, cluster: string, members: string[]}} Scope */

const PATH = 'api/v1/maintenance';

/** @param {Scope[]} scopes @param {boolean} writable */
export function startButton(scopes, writable) {
  if (!writable) {
    return nothing;
  }
  const fields = html`
    <label>Scope <select id="scope">${scopes.map(({ text }, index) => html`<option value=${index}>${text}</option>`)}</select></label>
    <label>Duration, such as 30 min or 2 h <input id="duration" value="1 h" required></label>
    <label>Reason <input id="reason" maxlength="200"></label>
    <label class="check"><input id="outage" type="checkbox"> Also silence an outage, such as quorum loss</label>`;
  const clusters = new Set(scopes.map(({ cluster }) => cluster));
  const subject = clusters.size === 1 ? scopes[0].cluster : undefined;
  const open = () => openDialog({ title: 'Start maintenance', subject, fields, write: startWindow(scopes) });
  return html`<button class="aside" name="start-maintenance" @click=${open}>Start maintenance</button>`;
}

/** @param {Scope[]} scopes @returns {Write} */
function startWindow(scopes) {
  const key = crypto.getRandomValues(new Uint32Array(4)).join('-');
  /** The bodies of the attempts that may have started a window. @type {Map<string, object>} */
  const attempts = new Map();
  return async (form, token) => {
    const { cluster, members } = scopes[Number(field(form, 'scope').value)];
    const body = {
      clusters: [cluster],
      members,
      for: field(form, 'duration').value,
      reason: oneLine(form, 'reason'),
      outage: field(form, 'outage').checked,
    };
    const wanted = JSON.stringify(body);
    const started = await request(PATH, 'POST', { token, body, key }).catch((failure) => {
      if (mayHaveSucceeded(failure)) {
        attempts.set(wanted, body);
      }
      throw failure;
    });
    attempts.set(wanted, body);
    for (const [text, earlier] of attempts) {
      if (text !== wanted) {
        await withdraw({ token, body: earlier, key });
        attempts.delete(text);
      }
    }
    return started;
  };
}

/** Ends the window of an attempt whose response was lost. Only a repeat of that request reveals its id. @param {{token: string, body: object, key: string}} attempt */
async function withdraw(attempt) {
  const window = await request(PATH, 'POST', attempt).catch(nullOn(400, 409));
  if (window) {
    await request(`${PATH}/${encodeURIComponent(window.id)}`, 'DELETE', { token: attempt.token });
  }
}

/** @param {MaintenanceWindow} window @param {string} scope @param {boolean} writable */
export function endButton({ id }, scope, writable) {
  const fields = html`<p>Anything that is still failing on ${scope} will be notified.</p>`;
  /** @type {Write} */
  const write = (_, token) => request(`${PATH}/${encodeURIComponent(id)}`, 'DELETE', { token });
  const open = () => openDialog({ title: 'End maintenance', subject: scope, fields, write, writable });
  return html`<button name="end-maintenance" aria-label="End maintenance on ${scope}" @click=${open}>End</button>`;
}
