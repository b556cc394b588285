// @ts-check
// Maintenance windows. Active ones appear on every page, because a forgotten window hides real faults.

/** @import { ClusterSummary, Common, MaintenanceWindow, Page } from './types.js' */
import { html, nothing } from './lit-html.js';
import { count, duration, label, names } from './format.js';
import { endButton, startButton } from './maintenance-dialog.js';
import { badge, isDown, isPaging, notice, table, time } from './widgets.js';

const MAX_NOTICES = 2;

/** @param {MaintenanceWindow} window @param {number} limit */
const scope = ({ clusters, members }, limit) => `${members.length ? `${names(members, limit)} in ` : ''}${names(clusters, limit) || 'all clusters'}`;

/** @param {Common['maintenance']} maintenance @param {number} now */
export function maintenanceNotices({ windows, problems }, now) {
  const active = windows.filter(({ state }) => state === 'active');
  const lines = active.slice(0, MAX_NOTICES).map(
    (each) => html`<p>
      <a href="#/maintenance"><b>Maintenance</b></a> on ${scope(each, 3)} until ${time(each.until, now)}
      (${duration(Date.parse(each.until) - now)} left)${each.reason && `: ${each.reason}`}
    </p>`,
  );
  if (active.length > MAX_NOTICES) {
    lines.push(html`<a href="#/maintenance">${count(active.length - MAX_NOTICES, 'more active window')}</a>`);
  }
  return [lines.length ? notice('info', lines) : nothing, problems.map((problem) => notice('warning', problem))];
}

/** @param {Common} common @returns {Page} */
export function maintenancePage({ overview, faults, maintenance: { windows, writable } }) {
  const scopes = overview.clusters.map(({ name }) => ({ text: name, cluster: name, members: [] }));
  return {
    title: 'Maintenance',
    render: (now) => html`<div class="heading"><h1>Maintenance</h1>${scopes.length ? startButton(scopes, writable) : nothing}</div>
      <section class="card">
        ${windows.length
          ? table(['Scope', 'State', 'From', 'Until', 'Reason', 'Source', 'Action'], windows.map((each) => row(each, overview.clusters, writable, now)))
          : html`<p>No window is active or scheduled.</p>`}
        <small>A window silences notifications.
          ${writable ? "For one member, start it on the cluster's page." : howToEnable(faults)}</small>
      </section>`,
  };
}

/** @param {Common['faults']} faults null unless this is the demo */
const howToEnable = (faults) => (faults ? 'The demo has none.' : html`To start one here, set <code>http.write-token-file</code> and reload the agent.`);

/** An outage that no window expects suspends the windows of its cluster. @param {MaintenanceWindow} entry @param {ClusterSummary[]} clusters */
function activeBadge(entry, clusters) {
  const suspended = clusters
    .filter(({ name }) => !entry.clusters.length || entry.clusters.includes(name))
    .filter((cluster) => isDown(cluster) && isPaging(cluster.incident, cluster))
    .filter(({ maintenance }) => !maintenance.some(({ state, outage }) => state === 'active' && outage));
  return suspended.length
    ? html`${badge('warning', 'Suspended')}<small class="line">By the unplanned outage of ${names(suspended.map(({ name }) => name), 3)}</small>`
    : badge('info', 'Active');
}

/** @param {MaintenanceWindow} entry @param {ClusterSummary[]} clusters @param {boolean} writable @param {number} now */
const row = (entry, clusters, writable, now) => [
  html`<b>${scope(entry, Infinity)}</b><small class="line">${entry.outage ? 'An outage is expected' : ''}</small>`,
  entry.state === 'active' ? activeBadge(entry, clusters) : label(entry.state),
  entry.from ? time(entry.from, now) : '–',
  time(entry.until, now),
  html`${entry.reason ?? '–'}<small class="line">${entry.author}</small>`,
  html`${{ api: 'API', config: 'Configuration', reservation: 'Reservation' }[entry.source]}<small class="line">${entry.id}</small>`,
  entry.source === 'api' ? endButton(entry, scope(entry, 3), writable) : html`<small>${entry.source === 'config' ? 'Remove it from the file' : 'Ends with the restart'}</small>`,
];
