// @ts-check
// Lists of open and resolved incidents.

/** @import { ClusterBase, Incident, Page } from './types.js' */
import { html, nothing } from './lit-html.js';
import { acknowledgedBadge } from './acknowledgement.js';
import { request } from './api.js';
import { duration, keepUnits } from './format.js';
import { receiversWithFailedPage } from './message-outcomes.js';
import { incidentUrl } from './routes.js';
import { badge, inhibitedBadge, openBadge, severityBadge, table, time } from './widgets.js';

/** @param {ClusterBase[]} clusters @returns {Promise<Page>} */
export async function incidentListPage(clusters) {
  /** @type {{incidents: Incident[]}} */
  const { incidents } = await request('api/v1/incidents');
  return {
    title: 'Incidents',
    render: (now) => html`<div class="heading"><h1>Incidents</h1></div>
      ${incidentTable('Open', incidents.filter((incident) => !incident.resolved_at), now, clusters)}
      ${incidentTable('Resolved', incidents.filter((incident) => incident.resolved_at), now)}`,
  };
}

/** A removed cluster may be monitored again by now, which the message's title would deny. @param {Incident} incident */
const titleOf = ({ watched, message, resolution }) => (resolution === 'removed' ? `Closed when ${watched} left the agent's configuration` : message.title);

/** @param {Incident} incident */
function failedPageBadge({ events = [] }) {
  const receivers = receiversWithFailedPage(events);
  return receivers.length ? html`<span title=${receivers.join(', ')}>${badge('bad', 'Page failed')}</span>` : nothing;
}

/** @param {string} title @param {Incident[]} incidents @param {number} now @param {ClusterBase[]} clusters those of the open incidents */
export function incidentTable(title, incidents, now, clusters = []) {
  const rows = incidents.map((incident) => {
    const { id, watched, message, acknowledgement, opened_at: opened, resolved_at: resolved } = incident;
    return [
      html`<a href=${incidentUrl(id)}><b>${titleOf(incident)}</b></a> ${acknowledgedBadge(acknowledgement)} ${failedPageBadge(incident)}
        <small class="line">${keepUnits(message.facts.join(' '))}</small>`,
      watched,
      resolved ? (inhibitedBadge(incident) ?? severityBadge(incident.severity)) : openBadge(incident, clusters.find(({ name }) => name === watched)),
      time(opened, now),
      duration((resolved ? Date.parse(resolved) : now) - Date.parse(opened)),
    ];
  });
  return html`<section class="card incidents">
    <h2>${title}</h2>
    ${rows.length ? table(['Incident', 'Cluster', 'Severity', 'Opened', 'Open for'], rows) : html`<p>None.</p>`}
  </section>`;
}
