// @ts-check
// Lists of open and resolved incidents.

/** @import { Incident, Page } from './types.js' */
import { html } from './lit-html.js';
import { acknowledgedBadge } from './acknowledgement.js';
import { request } from './api.js';
import { duration } from './format.js';
import { incidentUrl } from './routes.js';
import { severityBadge, table, time } from './widgets.js';

/** @returns {Promise<Page>} */
export async function incidentListPage() {
  /** @type {{incidents: Incident[]}} */
  const { incidents } = await request('api/v1/incidents');
  return {
    title: 'Incidents',
    render: (now) => html`<div class="heading"><h1>Incidents</h1></div>
      ${incidentTable('Open', incidents.filter((incident) => !incident.resolved_at), now)}
      ${incidentTable('Resolved', incidents.filter((incident) => incident.resolved_at), now)}`,
  };
}

/** @param {string} title @param {Incident[]} incidents @param {number} now */
export function incidentTable(title, incidents, now) {
  const rows = incidents.map(({ id, watched, severity, message, acknowledgement, opened_at: opened, resolved_at: resolved }) => [
    html`<a href=${incidentUrl(id)}><b>${message.title}</b></a> ${acknowledgedBadge(acknowledgement)}
      <small class="line">${message.facts.join(' ')}</small>`,
    watched,
    severityBadge(severity),
    time(opened, now),
    duration((resolved ? Date.parse(resolved) : now) - Date.parse(opened)),
  ]);
  return html`<section class="card incidents">
    <h2>${title}</h2>
    ${rows.length ? table(['Incident', 'Cluster', 'Severity', 'Opened', 'Duration'], rows) : html`<p>None.</p>`}
  </section>`;
}
