// @ts-check
// Shows, gives and withdraws an incident's acknowledgement.

/** @import { Acknowledgement, Incident, Login } from './types.js' */
/** @import { Write } from './write-dialog.js' */
import { html, nothing } from './lit-html.js';
import { ApiError, fetchIncident, messageOf, request } from './api.js';
import { badge, notice, time } from './widgets.js';
import { NotSent, field, oneLine, openDialog } from './write-dialog.js';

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
 * @param {Incident} incident @param {boolean} writable @param {Login} login @param {boolean} demo
 */
export function acknowledgeButton(incident, writable, login, demo) {
  const given = incident.acknowledgement;
  const [action, title] = given ? ['unacknowledge', 'Undo acknowledgement'] : ['acknowledge', 'Acknowledge'];
  const byLogin = login.may_acknowledge;
  if (!writable && !byLogin) {
    return demo ? html`<small class="aside">To acknowledge, you need a write token, and the demo has none.</small>` : nothing;
  }
  const fields = html`
    <p>${given ? 'Reminders will resume.' : 'This stops reminders until the incident gets worse. Updates and a new outage are still sent.'}</p>
    ${byLogin
      ? html`<p>You are logged in as <b>${login.user}</b>.</p>`
      : html`<label>Your name (optional) <input id="author" maxlength="200" value=${login.user ?? ''}></label>`}
    <label>Note (optional) <input id="note" maxlength="200"></label>
    ${given ? nothing : html`<label>Expires after, such as 30 min or 2 h (optional) <input id="expiry"></label>`}`;
  const open = () => {
    const shown = { ...incident };
    openDialog({ title, subject: shown.watched, lead: () => shown.message.title, fields, write: writer(shown, action, login), needsToken: !byLogin });
  };
  return html`<button class="aside ${given ? '' : 'primary'}" name=${action} @click=${open}>${title}</button>`;
}

/**
 * Asks first if the incident has become worse, or somebody else has acknowledged it, since the dialog showed it.
 * @param {Incident} shown is updated to what the question showed @param {string} action @param {Login} login @returns {Write}
 */
function writer(shown, action, login) {
  const { id, acknowledgement: given } = shown;
  return async (form, token, retry) => {
    const expiry = given ? '' : field(form, 'expiry').value;
    const body = {
      author: login.may_acknowledge ? undefined : oneLine(form, 'author'),
      note: oneLine(form, 'note'),
      for: expiry.trim() ? expiry : undefined,
    };
    const current = (await currentIncident(id))?.acknowledgement;
    if (retry && given && !current) {
      return {};
    }
    const own = retry && current?.author === (body.author ?? login.user ?? '');
    if (current && current.at !== shown.acknowledgement?.at && !own) {
      shown.acknowledgement = current;
      const note = current.note && `: ${current.note}`;
      throw new NotSent(`${byAuthor('Acknowledged', current.author)} in the meantime${note}. Send again to ${given ? 'undo' : 'replace'} that.`);
    }
    const query = given || !shown.extent ? '' : `?extent=${shown.extent}`;
    return request(`api/v1/incidents/${encodeURIComponent(id)}/${action}${query}`, 'POST', { token, body }).catch(async (failure) => {
      const worse = query && failure instanceof ApiError && failure.status === 409 && (await currentIncident(id));
      if (!worse || worse.resolved_at) {
        throw failure;
      }
      Object.assign(shown, { extent: worse.extent, message: worse.message });
      throw new NotSent(`The incident has become worse. Now ${worse.message.title} (severity: ${worse.severity}). Send again to acknowledge that.`);
    });
  };
}

/** @param {string} id */
const currentIncident = (id) =>
  fetchIncident(id).catch((failure) => {
    throw new NotSent(`Nothing was changed: ${messageOf(failure)}.`);
  });
