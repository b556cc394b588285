// @ts-check
// What became of an incident's messages, read from its events. The command "explain" has the same rules in MessageOutcomes.java.

/** @import { IncidentEvent } from './types.js' */

const SENT = 'notified';
const HELD = 'notification-held';
const FAILED = 'notification-failed';

/** A stored event has its message's severity only in the status that begins its detail. */
const PAGE_STATUS = /^\w+ \((page|critical)\)$/;

/** The kinds of receivers whose messages may be recorded only once for each status. */
const RECORDED_ONCE = /\((alertmanager|webhook)\b/;

/** The detail without its error or the end of its hold. @param {IncidentEvent} event */
export const statusOf = ({ detail = '' }) => detail.split(/[,:]/)[0];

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
    .filter((event) => event.kind === FAILED && isPage(event))
    .filter((failed) => !after(failed, events).some((event) => event.kind === SENT && isPage(event)))
    .filter((failed) => !mayLackRecordOfRetry(failed, events));
  return [...new Set(failures.map(({ subject = '' }) => subject))];
}

/** @param {IncidentEvent} failed @param {IncidentEvent[]} events */
const mayLackRecordOfRetry = (failed, events) =>
  RECORDED_ONCE.test(failed.subject ?? '') && ofSameReceiver(failed, events).some((event) => event.kind === SENT && statusOf(event) === statusOf(failed));

/** @param {IncidentEvent} event */
const isPage = (event) => PAGE_STATUS.test(statusOf(event));

/** @param {IncidentEvent} event @param {IncidentEvent[]} events oldest first */
const after = (event, events) => ofSameReceiver(event, events.slice(events.indexOf(event) + 1));

/** @param {IncidentEvent} event @param {IncidentEvent[]} events */
const ofSameReceiver = (event, events) => events.filter(({ kind, subject }) => [SENT, HELD, FAILED].includes(kind) && subject === event.subject);
