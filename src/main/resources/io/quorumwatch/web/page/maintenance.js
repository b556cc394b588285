// @ts-check
// Maintenance windows and reservations. Active windows appear on every page, because a forgotten window hides real faults.

/** @import { Common, MaintenanceWindow, Page, Reservation } from './types.js' */
import { html, nothing } from './lit-html.js';
import { capitalise, count, duration, groupBy, label, names } from './format.js';
import { endButton, startButton } from './maintenance-dialog.js';
import { withTimes } from './step.js';
import { badge, clusterLink, notice, table, time } from './widgets.js';

const MAX_NOTICES = 2;

/** @param {MaintenanceWindow} window @param {number} limit */
const scope = ({ clusters, members }, limit) => `${members.length ? `${names(members, limit)} in ` : ''}${names(clusters, limit) || 'all clusters'}`;

/** Whether the window silences anything in the cluster now. @param {MaintenanceWindow} window @param {string} cluster */
export const appliesTo = ({ state, suspended_in: suspended = [] }, cluster) => state === 'active' && !suspended.includes(cluster);

/** @param {MaintenanceWindow} window */
const suspension = ({ suspended_in: suspended = [] }) => `by the unplanned outage of ${names(suspended, 3)}`;

/** @param {Common['maintenance']} maintenance @param {number} now */
export function maintenanceNotices({ windows, problems }, now) {
  const active = windows.filter(({ state }) => state === 'active');
  const lines = active.slice(0, MAX_NOTICES).map(
    (each) => html`<p>
      <a href="#/maintenance"><b>Maintenance</b></a> on ${scope(each, 3)} until ${time(each.until, now)}
      (${duration(Date.parse(each.until) - now)} left)${each.suspended_in && html`, <b>suspended ${suspension(each)}</b>`}${each.reason && `: ${each.reason}`}
    </p>`,
  );
  if (active.length > MAX_NOTICES) {
    lines.push(html`<a href="#/maintenance">${count(active.length - MAX_NOTICES, 'more active window')}</a>`);
  }
  return [lines.length ? notice('info', lines) : nothing, problems.map((problem) => notice('warning', problem))];
}

/** @param {Reservation[]} reservations @param {number} now */
export const reservationNotices = (reservations, now) =>
  reservations.map(({ message }) => html`<div class="reservation">${notice('info', withTimes(message, now))}</div>`);

/** @param {Reservation[]} reservations */
export const reservedBadge = (reservations) =>
  reservations.length ? html`<span class="reserved">${badge('info', `Reserved by ${names(reservations.map(({ holder }) => holder))}`)}</span>` : nothing;

/** The parts of a host's reservation share a row. @param {Reservation[]} reservations @param {number} now */
function reservationTable(reservations, now) {
  const rows = groupBy(reservations, ({ host, cluster, member, holder, until }) => [host ?? [cluster, member], holder, until]).map((parts) => {
    const { host, member, holder, until } = parts[0];
    return [html`<b>${host ? `Host ${host}` : member}</b>`, parts.map(({ cluster }) => html`${clusterLink(cluster)} `), holder, time(until, now)];
  });
  return html`<section class="card reservations">
    <h2>Reservations</h2>
    ${rows.length ? table(['Restart of', 'Clusters', 'Holder', 'Until'], rows) : html`<p>No restart is reserved.</p>`}
  </section>`;
}

/** @param {Common} common @returns {Page} */
export function maintenancePage({ overview, faults, maintenance: { windows, reservations, writable } }) {
  const scopes = overview.clusters.map(({ name }) => ({ text: name, cluster: name, members: [] }));
  return {
    title: 'Maintenance',
    render: (now) => html`<div class="heading"><h1>Maintenance</h1>${scopes.length ? startButton(scopes, writable) : nothing}</div>
      <section class="card">
        ${windows.length
          ? table(['Scope', 'State', 'From', 'Until', 'Reason', 'Source', 'Action'], windows.map((each) => row(each, writable, now)))
          : html`<p>No window is active or scheduled.</p>`}
        <small>A window silences notifications.
          ${writable ? "For one member, start it on the cluster's page." : howToEnable(faults)}</small>
      </section>
      ${reservationTable(reservations, now)}`,
  };
}

/** @param {Common['faults']} faults null unless this is the demo */
const howToEnable = (faults) => (faults ? 'The demo has none.' : html`To start one here, set <code>http.write-token-file</code> and reload the agent.`);

/** @param {MaintenanceWindow} window */
const activeBadge = (window) => (window.suspended_in ? html`${badge('warning', 'Suspended')}<small class="line">${capitalise(suspension(window))}</small>` : badge('info', 'Active'));

/** @param {MaintenanceWindow} entry @param {boolean} writable @param {number} now */
const row = (entry, writable, now) => [
  html`<b>${scope(entry, Infinity)}</b><small class="line">${entry.outage ? 'An outage is expected' : ''}</small>`,
  entry.state === 'active' ? activeBadge(entry) : label(entry.state),
  entry.from ? time(entry.from, now) : '–',
  time(entry.until, now),
  html`${entry.reason ?? '–'}<small class="line">${entry.author}</small>`,
  html`${{ api: 'API', config: 'Configuration', reservation: 'Reservation' }[entry.source]}<small class="line">${entry.id}</small>`,
  entry.source === 'api' ? endButton(entry, scope(entry, 3), writable) : html`<small>${entry.source === 'config' ? 'Remove it from the file' : 'Ends with the restart'}</small>`,
];
