// @ts-check
// The page of one cluster: its state and the next step first, then answers and members, then history and charts.

/** @import { BlindSpot, Charts, Cluster, ClusterBase, ClusterSummary, Common, Incident, Page, ServiceRecord } from './types.js' */
import { html, nothing } from './lit-html.js';
import { acknowledgeButton, acknowledgedNotice } from './acknowledgement.js';
import { answerCard } from './answers.js';
import { cached, clusterPath, fetchHistory, fetchIncident, fetchLogin, nullOn, request } from './api.js';
import { possibleCauses } from './cause.js';
import { chartGrid } from './charts.js';
import { blindSpots, conditions } from './conditions.js';
import { demoControls } from './demo.js';
import { causeNotices, dependentsNotice } from './explanations.js';
import { count, names } from './format.js';
import { clusterHeadline, headline, incidentHeadline } from './headline.js';
import { historyCard } from './history.js';
import { incidentTable } from './incident-list.js';
import { startButton } from './maintenance-dialog.js';
import { reservationNotices } from './maintenance.js';
import { memberTable } from './members.js';
import { outageTable } from './outages.js';
import { incidentUrl, runbookUrl } from './routes.js';
import { waitingCard } from './timeline.js';
import { topology } from './topology.js';
import { incidentBadge, isRecovering, messagePage, notice, time } from './widgets.js';

/** @param {ClusterBase} cluster */
export const labelsOf = ({ labels = {} }) => Object.entries(labels).map(([name, value]) => `${name}=${value}`);

/** @param {ClusterBase} cluster */
export function quorumText({ stale, status, down, looked, votes, leaders, quorum_lost: lost, failure_tolerance: tolerance, service_needs: needs = 'majority' }) {
  if (stale || !looked) {
    return stale ? 'No current data' : 'Not scraped yet';
  }
  if (lost && needs === 'primary') {
    return 'Failover is impossible';
  }
  if (lost || leaders.length > 1) {
    return lost ? 'Quorum is lost' : 'Split brain';
  }
  if (down || status === 'not_ready') {
    return '';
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
 * @param {ClusterSummary | undefined} summary @param {string} query @returns {Promise<[Cluster | null, Charts | null]>}
 */
export async function loadDetails(summary, query = '') {
  if (!summary || summary.stale) {
    return [null, null];
  }
  const path = clusterPath(summary.name);
  const [cluster, charts] = await Promise.all([request(path + query).catch(nullOn(404, 503)), cached(`${path}/charts`, 4_000).catch(nullOn(404, 503))]);
  // An older agent of the fleet does not say whether the cluster is down or pages, or its window is suspended.
  return [cluster && { ...cluster, down: summary.down, incident: summary.incident, maintenance: summary.maintenance }, charts];
}

/** @param {Common} common @param {string} name @returns {Promise<Page>} */
export async function clusterPage(common, name) {
  const { overview, maintenance, faults } = common;
  const summary = overview.clusters.find((cluster) => cluster.name === name);
  if (!summary) {
    return messagePage('Cluster not found', `No cluster is named ${name}.`);
  }
  const [incident, login, history, record, { incidents }, { blind_spots: spots }] = await Promise.all([
    summary.incident && fetchIncident(summary.incident.id),
    fetchLogin(),
    fetchHistory(),
    /** @type {Promise<ServiceRecord | null>} */ (cached(`${clusterPath(name)}/outages`, 4_000).catch(nullOn(404, 503))),
    /** @type {Promise<{incidents: Incident[]}>} */ (cached(`api/v1/incidents?cluster=${encodeURIComponent(name)}`, 10_000)),
    /** @type {Promise<{blind_spots: BlindSpot[]}>} */ (cached('api/v1/blind-spots', 30_000)),
  ]);
  // The restart advice is requested last, so that nothing on the page is newer.
  const [cluster, charts] = await loadDetails(summary, '?advice');
  const day = history.clusters.find((each) => each.name === name);
  const resolved = incidents.filter((each) => each.resolved_at);
  // An incident's message states the quorum itself, whereas its conditions stay for a recovery period.
  const quorum = incident && !summary.stale ? '' : quorumText(summary);
  const facts = [summary.profile, ...labelsOf(summary), quorum, summary.agents.length && `Watched by ${names(summary.agents)}`];
  const scopes = [
    { text: `All of ${name}`, cluster: name, members: [] },
    ...(cluster?.members ?? []).map((member) => ({ text: member.name, cluster: name, members: [member.name] })),
  ];
  const content = incident && !summary.stale ? incidentHeadline(incident, summary) : clusterHeadline(summary);
  /** @param {Incident} open @param {number} now */
  const footer = (open, now) => html`${acknowledgedNotice(open.acknowledgement, now)}
    <p class="toolbar">
      ${incidentBadge(open, summary)} <small>Opened at ${time(open.opened_at, now)}</small>
      <a href=${incidentUrl(open.id)}>Timeline</a> <a href=${runbookUrl(open)}>Runbook</a>
      ${open.resolved_at || isRecovering(open, summary) ? nothing : acknowledgeButton(open, maintenance.writable, login, Boolean(faults))}
    </p>`;
  return {
    title: incident?.message.title ?? name,
    render: (now) => html`
      <div class="heading">
        <b>${name}</b><p>${facts.filter(Boolean).join(' · ')}</p>
        ${startButton(scopes, maintenance.writable)}
      </div>
      ${causeNotices(common, summary)}
      ${headline(content, now, incident ? footer(incident, now) : nothing)} ${demoControls(faults)}
      ${dependentsNotice(common, name)}
      ${reservationNotices(summary.reservations, now)}
      ${incident ? nothing : waitingCard(summary, now)}
      ${cluster
        ? html`<div class="present">${answerCard(cluster.answers)} ${memberTable(cluster, now)} ${topology(cluster)}</div>
            ${conditions(cluster, now)}`
        : notice('unknown', 'Details are unavailable: no agent that watches this cluster responds.')}
      ${incident ? possibleCauses(incident, now) : nothing} ${historyCard(record, day, now)}
      ${record ? outageTable(record.outages, incidents, now) : nothing} ${chartGrid(charts, incident)}
      ${resolved.length ? incidentTable('Resolved incidents', resolved.slice(0, 10), now) : nothing}
      ${blindSpots(spots.filter((spot) => spot.watched === name))}
    `,
  };
}
