// @ts-check
// What happened in an incident: its outages, each member's stops and returns, its messages, and who responded.

/** @import { Deliveries, Incident, TimelineEvent, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { byAuthor } from './acknowledgement.js';
import { groupBy, names, seconds } from './format.js';
import { isFinalHold, isSupersededHold, reasonText } from './message-outcomes.js';
import { downtimeLength, downtimeNotes } from './outages.js';
import { time } from './widgets.js';

/** @typedef {{tone: Tone, title: string, note?: string}} Row */

/** Only the return of service is green, so that no row suggests a recovery during an outage. @type {Record<string, (event: TimelineEvent, incident: Incident) => Row>} */
const ROWS = {
  down: (event) => ({
    tone: 'bad',
    title: `Down for ${downtimeLength(event)}${event.ongoing ? ' so far' : ''}`,
    note: downtimeNotes(event),
  }),
  serving: (event) => ({ tone: 'good', title: `Serving again after ${downtimeLength(event)}` }),
  unseen: (event) => ({ tone: 'unknown', title: `Unseen for ${seconds(event.unseen_seconds)}`, note: 'No agent could tell whether the cluster served.' }),
  'member-stopped': ({ subject }) => ({ tone: 'warning', title: `${subject} stopped` }),
  'member-unreachable': ({ subject }) => ({ tone: 'warning', title: `${subject} stopped responding` }),
  'member-returned': ({ subject }) => ({ tone: 'unknown', title: `${subject} responded again` }),
  'member-restarted': ({ subject }) => ({ tone: 'unknown', title: `${subject} restarted` }),
  'leader-changed': ({ subject }) => ({ tone: 'unknown', title: `${subject} became the leader` }),
  'incident-opened': (_, { id }) => ({ tone: 'info', title: 'Incident opened', note: id }),
  'incident-resolved': ({ detail }) =>
    detail === 'removed' ? { tone: 'info', title: 'Incident closed: the cluster was removed' } : { tone: 'good', title: 'Incident resolved' },
  notified: ({ subject, detail }) => ({ tone: 'info', title: `Notified ${subject}`, note: detail }),
  'notification-held': ({ subject, detail }) => ({ tone: 'unknown', title: `Held for ${subject}`, note: detail }),
  'notification-unsent': (event) => ({ tone: 'unknown', title: `Held for ${event.subject}`, note: `${event.status}, not sent by this agent` }),
  'notification-failed': ({ subject, detail }) => ({ tone: 'bad', title: `Could not notify ${subject}`, note: detail }),
  silenced: () => ({ tone: 'info', title: 'Silenced', note: 'A maintenance window or a reservation covers the page.' }),
  folded: ({ subject }) => ({
    tone: 'info',
    title: `Folded into ${subject}`,
    note: 'Its page stands for this one. Alertmanager still gets this alert, but no pager does.',
  }),
  'inhibition-ended': () => ({ tone: 'warning', title: 'No longer silenced or folded' }),
  acknowledged: ({ subject = '', detail }) => ({ tone: 'info', title: byAuthor('Acknowledged', subject), note: detail }),
  unacknowledged: ({ subject = '', detail }) => ({ tone: 'info', title: byAuthor('Acknowledgement undone', subject), note: detail }),
  'acknowledgement-expired': () => ({ tone: 'info', title: 'Acknowledgement expired' }),
  'acknowledgement-lapsed': ({ detail }) => ({ tone: 'info', title: 'Acknowledgement lapsed', note: detail }),
};

/** @param {Incident} incident @param {Deliveries | undefined} cluster absent if it was removed @param {number} now */
export function timeline(incident, cluster, now) {
  const settled = Boolean(incident.resolved_at) && !cluster?.waiting?.length;
  const events = mergeReceivers(withOutcomes(incident.timeline ?? [], settled)).filter(({ kind }) => Object.hasOwn(ROWS, kind));
  return html`<section class="card">
    <h2>Timeline</h2>
    <ol class="timeline">
      ${events.map((event) => {
        const { tone, title, note } = ROWS[event.kind](event, incident);
        return html`<li class=${tone}>${time(event.at, now)}<div><b>${title}</b>${line(note)}${line(reasonText(event))}</div></li>`;
      })}
    </ol>
    ${waitingList(incident, now)}
    ${incident.notifier && !incident.waiting ? line(`The agent ${incident.notifier} sends this cluster's messages, and shows what waits.`) : nothing}
  </section>`;
}

/** What waits for a cluster that has no incident, and so no timeline. @param {Deliveries} cluster @param {number} now */
export const waitingCard = (cluster, now) => (cluster.waiting?.length ? html`<section class="card">${waitingList(cluster, now)}</section>` : nothing);

/** @param {Deliveries} deliveries @param {number} now */
function waitingList({ waiting = [] }, now) {
  const rows = waiting.map(({ receiver, condition, subject, status, until, reason, explanation }) => {
    const what = receiver ?? (subject ? `${condition} on ${subject}` : condition);
    return html`<p><b>${what}</b>: ${status}${until ? html`, until ${time(until, now)}` : nothing}${line(reasonText({ reason, explanation }))}</p>`;
  });
  return rows.length ? html`<h2 class="waiting">Waiting now</h2>${rows}` : nothing;
}

/** @param {string | undefined} text */
const line = (text) => (text ? html`<small class="line">${text}</small>` : nothing);

/** @param {TimelineEvent[]} events @param {boolean} settled whether the incident is resolved and nothing waits @returns {TimelineEvent[]} */
const withOutcomes = (events, settled) =>
  events
    .filter((event) => !isSupersededHold(event, events))
    .map((event) => (settled && isFinalHold(event, events) ? { ...event, kind: 'notification-unsent' } : event));

/** Receivers that got the same message in the same second share a row. No other events do. @param {TimelineEvent[]} events @returns {TimelineEvent[]} */
const mergeReceivers = (events) =>
  groupBy(events, (event) => (event.kind === 'notified' ? [event.detail, event.reason, event.at.slice(0, 19)] : events.indexOf(event))).map((group) =>
    group.length > 1 ? { ...group[0], subject: names(group.map(({ subject }) => subject ?? null)) } : group[0],
  );
