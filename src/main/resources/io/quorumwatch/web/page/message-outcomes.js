// @ts-check
// What became of an incident's messages, read from its events. The command "explain" has the same rules in MessageOutcomes.java.

/** @import { IncidentEvent } from './types.js' */

const SENT = 'notified';
const HELD = 'notification-held';
const FAILED = 'notification-failed';

/** Nothing if the status already says it. @param {{reason?: string, explanation?: string}} entry */
export const reasonText = ({ reason, explanation }) => (reason === 'page' || reason === 'resolved' ? undefined : (explanation ?? reason));

/** Whether the event holds an update that the resolution has made needless. @param {IncidentEvent} event @param {IncidentEvent[]} events */
export const isSupersededHold = (event, events) =>
  event.kind === HELD && event.reason === 'improvement' && after(event, events).some(({ kind, reason }) => kind === SENT && reason === 'resolved');

/** Whether the event is a hold, and its receiver's last entry. @param {IncidentEvent} event @param {IncidentEvent[]} events */
export const isFinalHold = (event, events) => event.kind === HELD && after(event, events).length === 0;

/** The receivers that have a failed page which no sent page follows. @param {IncidentEvent[]} events */
export function receiversWithFailedPage(events) {
  const failures = events
    .filter((event) => event.kind === FAILED && event.pages)
    .filter((failed) => !after(failed, events).some((event) => event.kind === SENT && event.pages))
    .filter((failed) => !mayLackRecordOfRetry(failed, events));
  return [...new Set(failures.map(({ subject = '' }) => subject))];
}

/** @param {IncidentEvent} failed @param {IncidentEvent[]} events */
const mayLackRecordOfRetry = (failed, events) =>
  ofSameReceiver(failed, events).some((event) => event.kind === SENT && event.recorded_once && event.status === failed.status);

/** @param {IncidentEvent} event @param {IncidentEvent[]} events oldest first */
const after = (event, events) => ofSameReceiver(event, events.slice(events.indexOf(event) + 1));

/** @param {IncidentEvent} event @param {IncidentEvent[]} events */
const ofSameReceiver = (event, events) => events.filter(({ kind, subject }) => [SENT, HELD, FAILED].includes(kind) && subject === event.subject);
