// @ts-check
// Shows, gives and withdraws an incident's acknowledgement.

/** @import { Acknowledgement, Incident, Login } from './types.js' */
/** @import { Write } from './write-dialog.js' */
import { html, nothing } from './lit-html.js';
import { fetchIncident, messageOf, request } from './api.js';
import { badge, notice, time } from './widgets.js';
import { NotSent, field, openDialog } from './write-dialog.js';

const EXPIRIES = [['', 'Never'], ['30m', 'In 30 minutes'], ['1h', 'In 1 hour'], ['4h', 'In 4 hours'], ['12h', 'In 12 hours'], ['24h', 'In 24 hours']];

/** @param {string} action @param {string} author */
export const byAuthor = (action, author) => (author ? `${action} by ${author}` : action);

/** @param {Acknowledgement | undefined} acknowledgement */
export const acknowledgedBadge = (acknowledgement) =>
  acknowledgement ? html`<span class="acknowledged">${badge('info', byAuthor('Acknowledged', acknowledgement.author))}</span>` : nothing;

/** @param {Acknowledgement | undefined} acknowledgement @param {number} now */
export function acknowledgedNotice(acknowledgement, now) {
  if (!acknowledgement) {
    return nothing;
  }
  const { author, at, note, until } = acknowledgement;
  return notice('info', html`<b>${byAuthor('Acknowledged', author)}</b> at ${time(at, now)}${note && `: ${note}`}
    <small class="line">Reminders are off until ${until ? html`${time(until, now)}, or until ` : nothing}the incident gets worse.</small>`);
}

/**
 * One button serves both directions, so that it keeps the focus when the dialog closes. It is absent if this reader cannot use it.
 * @param {Incident} incident @param {boolean} writable @param {Login} login
 */
export function acknowledgeButton({ id, watched, acknowledgement: given }, writable, login) {
  const [action, title] = given ? ['unacknowledge', 'Undo acknowledgement'] : ['acknowledge', 'Acknowledge'];
  const byLogin = login.may_acknowledge;
  if (!writable && !byLogin) {
    return nothing;
  }
  const fields = html`
    <p>${given ? 'Reminders will resume.' : 'This stops reminders until the incident gets worse. Updates and a new outage are still sent.'}</p>
    ${byLogin
      ? html`<p>You are logged in as <b>${login.user}</b>.</p>`
      : html`<label>Your name (optional) <input id="author" maxlength="200" value=${login.user ?? ''}></label>`}
    <label>Note (optional) <input id="note" maxlength="200"></label>
    ${given ? nothing : html`<label>Expires <select id="expiry">${EXPIRIES.map(([value, text]) => html`<option value=${value}>${text}</option>`)}</select></label>`}`;
  let confirmed = given?.at;
  /** @type {Write} */
  const write = async (form, token, retry) => {
    const body = {
      author: byLogin ? undefined : field(form, 'author').value,
      note: field(form, 'note').value,
      for: given ? undefined : field(form, 'expiry').value || undefined,
    };
    const current = await currentAcknowledgement(id);
    const own = retry && current?.author === (body.author ?? login.user ?? '').trim();
    if (current && current.at !== confirmed && !own) {
      confirmed = current.at;
      const note = current.note && `: ${current.note}`;
      throw new NotSent(`${byAuthor('Acknowledged', current.author)} in the meantime${note}. Send again to ${given ? 'undo' : 'replace'} that.`);
    }
    return request(`api/v1/incidents/${encodeURIComponent(id)}/${action}`, 'POST', { token, body });
  };
  const open = () => openDialog({ title, subject: watched, fields, write, needsToken: !byLogin });
  return html`<button class="aside ${given ? '' : 'primary'}" name=${action} @click=${open}>${title}</button>`;
}

/** @param {string} id */
async function currentAcknowledgement(id) {
  const incident = await fetchIncident(id).catch((failure) => {
    throw new NotSent(`Nothing was sent: ${messageOf(failure)}.`);
  });
  return incident?.acknowledgement;
}
