// @ts-check
// The page of one incident, open or resolved. Notifications link here.

/** @import { Common, Incident, Page } from './types.js' */
import { html, nothing } from './lit-html.js';
import { acknowledgeButton, acknowledgedNotice } from './acknowledgement.js';
import { fetchIncident, fetchLogin } from './api.js';
import { possibleCauses } from './cause.js';
import { chartGrid } from './charts.js';
import { loadDetails } from './cluster.js';
import { causeNotices, dependentsNotice } from './explanations.js';
import { duration } from './format.js';
import { headline, incidentHeadline } from './headline.js';
import { clusterUrl, incidentUrl, runbookUrl } from './routes.js';
import { timeline } from './timeline.js';
import { topology } from './topology.js';
import { incidentBadge, isRecovering, messagePage, notice, time } from './widgets.js';

/** @param {Common} common @param {string} id @returns {Promise<Page>} */
export async function incidentPage(common, id) {
  const { overview, maintenance, faults } = common;
  const [incident, login] = await Promise.all([fetchIncident(id), fetchLogin()]);
  if (!incident) {
    return messagePage('Incident not found', `There is no incident ${id} among the open and the last 100 resolved incidents.`);
  }
  const { watched, resolved_at: resolvedAt } = incident;
  const summary = overview.clusters.find(({ name }) => name === watched);
  const [cluster, charts] = await loadDetails(summary);
  const newer = resolvedAt && summary?.incident?.id !== incident.id && summary?.incident;
  /** @param {number} now */
  const footer = (now) => html`${acknowledgedNotice(incident.acknowledgement, now)}
    <p class="toolbar">
      ${incidentBadge(incident, summary)} <small>${age(incident, now)}</small>
      ${summary ? html`<a href=${clusterUrl(watched)}>Cluster ${watched}</a> <a href=${runbookUrl(incident)}>Runbook</a>` : nothing}
      ${resolvedAt || isRecovering(incident, summary) ? nothing : acknowledgeButton(incident, maintenance.writable, login, Boolean(faults))}
    </p>`;
  return {
    title: incident.message.title,
    render: (now) => html`
      ${newer ? notice('warning', html`This cluster has an open incident: <a href=${incidentUrl(newer.id)}>${newer.title}</a>`) : nothing}
      ${summary && !resolvedAt ? causeNotices(common, summary) : nothing}
      ${headline(incidentHeadline(incident, summary), now, footer(now))}
      ${resolvedAt ? nothing : dependentsNotice(common, watched)}
      <div class="pair">${timeline(incident, summary, now)} ${cluster && !resolvedAt ? topology(cluster, 'Current topology') : nothing}</div>
      ${possibleCauses(incident, now)}
      ${charts && (!resolvedAt || resolvedAt > charts.from) ? chartGrid(charts, incident) : nothing}
    `,
  };
}

/** An incident opens later than its outage begins, so its age would look like a second length. @param {Incident} incident @param {number} now */
const age = ({ opened_at: opened, resolved_at: resolved }, now) =>
  resolved ? `Was open for ${duration(Date.parse(resolved) - Date.parse(opened))}` : html`Opened at ${time(opened, now)}`;
