// @ts-check
// The page of one cluster: its answers, cause and next step first, then symptoms and details.

/** @import { BlindSpot, Charts, Cluster, ClusterBase, ClusterSummary, Common, Incident, Page } from './types.js' */
import { html, nothing } from './lit-html.js';
import { acknowledgeButton, acknowledgedNotice } from './acknowledgement.js';
import { answerCard } from './answers.js';
import { cached, clusterPath, fetchHistory, fetchIncident, fetchLogin, nullOn, request } from './api.js';
import { availabilityTable } from './availability.js';
import { causeCard, incidentBadge } from './cause.js';
import { chartGrid } from './charts.js';
import { blindSpots, conditions } from './conditions.js';
import { count, duration, names } from './format.js';
import { incidentTable } from './incident-list.js';
import { startButton } from './maintenance-dialog.js';
import { memberTable } from './members.js';
import { incidentUrl } from './routes.js';
import { strip, stripLegend, stripSummary } from './strip.js';
import { topology } from './topology.js';
import { clusterBadge, messagePage, notice } from './widgets.js';

/** @param {ClusterBase} cluster */
export const labelsOf = ({ labels = {} }) => Object.entries(labels).map(([name, value]) => `${name}=${value}`);

/** @param {ClusterBase} cluster */
export function quorumText({ stale, looked, votes, leaders, quorum_lost: lost, failure_tolerance: tolerance, service_needs: needs = 'majority' }) {
  if (stale || !looked) {
    return stale ? 'No current data' : 'Not scraped yet';
  }
  if (lost && needs === 'primary') {
    return 'Failover is impossible';
  }
  if (lost || leaders.length > 1) {
    return lost ? 'Quorum is lost' : 'Split brain';
  }
  if (tolerance === null) {
    return votes > 1 ? 'Failure tolerance is unknown' : '';
  }
  if (tolerance === 0 && needs !== 'majority') {
    return 'Tolerates no failure';
  }
  return tolerance === 0 ? 'One more failure will lose quorum' : `Tolerates ${count(tolerance, 'failure')}`;
}

/**
 * Loads members and charts. In a fleet they come from another agent, and the rest of the page must work without it.
 * @param {ClusterSummary | undefined} summary @returns {Promise<[Cluster | null, Charts | null]>}
 */
export async function loadDetails(summary) {
  if (!summary || summary.stale) {
    return [null, null];
  }
  const path = clusterPath(summary.name);
  return Promise.all([request(path).catch(nullOn(404, 503)), cached(`${path}/charts`, 4_000).catch(nullOn(404, 503))]);
}

/** @param {Common} common @param {string} name @returns {Promise<Page>} */
export async function clusterPage({ overview, maintenance }, name) {
  const summary = overview.clusters.find((cluster) => cluster.name === name);
  if (!summary) {
    return messagePage('Cluster not found', `No cluster is named ${name}.`);
  }
  const [[cluster, charts], incident, login, history, { incidents }, { blind_spots: spots }] = await Promise.all([
    loadDetails(summary),
    summary.incident && fetchIncident(summary.incident.id),
    fetchLogin(),
    fetchHistory(),
    /** @type {Promise<{incidents: Incident[]}>} */ (cached('api/v1/incidents', 10_000)),
    /** @type {Promise<{blind_spots: BlindSpot[]}>} */ (cached('api/v1/blind-spots', 30_000)),
  ]);
  const day = history.clusters.find((each) => each.name === name);
  const resolved = incidents.filter((each) => each.watched === name && each.resolved_at);
  const facts = [summary.profile, ...labelsOf(summary), quorumText(summary), summary.agents.length && `Watched by ${names(summary.agents)}`];
  const scopes = [
    { text: `All of ${name}`, cluster: name, members: [] },
    ...(cluster?.members ?? []).map((member) => ({ text: member.name, cluster: name, members: [member.name] })),
  ];
  return {
    title: name,
    render: (now) => html`
      <div class="heading">
        <h1>${name}</h1>${clusterBadge(summary)}<p>${facts.filter(Boolean).join(' · ')}</p>
        ${startButton(scopes, maintenance.writable)}
        ${incident && !incident.resolved_at ? acknowledgeButton(incident, maintenance.writable, login) : nothing}
      </div>
      ${acknowledgedNotice(incident?.acknowledgement, now)}
      ${answerCard(cluster?.answers)}
      ${incident ? html`<p class="summary">${incident.summary}</p>` : nothing}
      ${incident ? causeCard(incident, now, incidentLink(incident, now)) : nothing}
      ${cluster
        ? html`<div class="pair">${topology(cluster)} ${conditions(cluster, now)}</div>`
        : notice('unknown', 'Details are unavailable: no agent that watches this cluster responds.')}
      <section class="card">
        <div class="toolbar"><h2>Status history</h2><small>${stripSummary(day)}</small>${stripLegend()}</div>
        ${strip(history, day)}
        <div class="axis"><small>24 h ago</small><small>12 h ago</small><small>Now</small></div>
        ${availabilityTable(day)}
      </section>
      ${cluster ? memberTable(cluster, now) : nothing} ${chartGrid(charts, incident)}
      ${resolved.length ? incidentTable('Resolved incidents', resolved.slice(0, 10), now) : nothing}
      ${blindSpots(spots.filter((spot) => spot.watched === name))}
    `,
  };
}

/** @param {Incident} incident @param {number} now */
const incidentLink = (incident, now) =>
  html`<p class="toolbar">
    ${incidentBadge(incident)} <small>Opened ${duration(now - Date.parse(incident.opened_at))} ago</small>
    <a href=${incidentUrl(incident.id)}>Evidence and timeline</a>
  </p>`;
