// @ts-check
// The page of one incident, open or resolved. Notifications link here.

/** @import { ClusterSummary, Incident, IncidentEvent, Page, Symptom, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { acknowledgeButton, acknowledgedNotice, byAuthor } from './acknowledgement.js';
import { fetchIncident, fetchLogin } from './api.js';
import { causeCard, causeTitle, evidence, incidentBadge, otherCauses } from './cause.js';
import { chartGrid } from './charts.js';
import { loadDetails, quorumText } from './cluster.js';
import { findingText } from './conditions.js';
import { duration, groupBy } from './format.js';
import { incidentUrl } from './routes.js';
import { topology } from './topology.js';
import { badge, clusterLink, messagePage, notice, severityBadge, severityTone, time } from './widgets.js';

/** @typedef {{at: string, tone: Tone, content: unknown}} TimelineEvent */

/** @param {ClusterSummary[]} clusters @param {string} id @param {boolean} writable @returns {Promise<Page>} */
export async function incidentPage(clusters, id, writable) {
  const [incident, login] = await Promise.all([fetchIncident(id), fetchLogin()]);
  if (!incident) {
    return messagePage('Incident not found', `There is no incident ${id} among the open and the last 100 resolved incidents.`);
  }
  const { watched, resolved_at: resolvedAt, causes: [cause] } = incident;
  const summary = clusters.find(({ name }) => name === watched);
  const [cluster, charts] = await loadDetails(summary);
  const newer = resolvedAt && summary?.incident?.id !== incident.id && summary?.incident;
  const runbook = `runbook/${encodeURIComponent(watched)}#cause-${encodeURIComponent(cause.cause)}`;
  return {
    title: `${causeTitle(cause)} · ${watched}`,
    render: (now) => html`
      ${newer ? notice('warning', html`This cluster has an open incident: <a href=${incidentUrl(newer.id)}>${causeTitle(newer)}</a>`) : nothing}
      <div class="heading">
        <h1>Incident in ${summary ? clusterLink(watched) : watched}</h1>
        ${incidentBadge(incident)}
        <p>${[age(incident, now), !resolvedAt && summary && quorumText(summary)].filter(Boolean).join(' · ')}</p>
        ${summary ? html`<a class="aside" href=${runbook}>Runbook</a>` : nothing}
        ${resolvedAt ? nothing : acknowledgeButton(incident, writable, login)}
      </div>
      ${acknowledgedNotice(incident.acknowledgement, now)}
      <p class="summary">${incident.summary}</p>
      ${causeCard(incident, now, evidence(cause, now))} ${otherCauses(incident, now)}
      <div class="pair">${timeline(incident, now)} ${cluster && !resolvedAt ? topology(cluster, 'Current topology') : nothing}</div>
      ${charts && (!resolvedAt || resolvedAt > charts.from) ? chartGrid(charts, incident) : nothing}
    `,
  };
}

/** @param {Incident} incident @param {number} now */
const age = ({ opened_at: opened, resolved_at: resolved }, now) =>
  resolved ? `Was open for ${duration(Date.parse(resolved) - Date.parse(opened))}` : `Open for ${duration(now - Date.parse(opened))}`;

/** @param {Incident} incident @param {number} now */
function timeline(incident, now) {
  const symptoms = [...incident.findings].sort((a, b) => a.since.localeCompare(b.since));
  /** @type {TimelineEvent[]} */
  const events = [
    ...groupBy(symptoms, (each) => [each.condition, each.summary, each.severity, each.firing, each.flapping, each.held_back_by, each.since.slice(0, 16)]).map(symptomEvent),
    { at: incident.opened_at, tone: 'info', content: html`<b>Incident opened</b><small class="line">${incident.id}</small>` },
    ...groupBy(incident.events ?? [], (each) => [each.kind, each.kind === 'ended' ? each.subject : each.detail, each.at.slice(0, 19)])
      .flatMap((group) => activityEvents(group, symptoms)),
  ];
  if (incident.resolved_at) {
    const removed = incident.resolution === 'removed';
    const text = removed ? 'Incident closed: the cluster was removed' : 'Incident resolved';
    events.push({ at: incident.resolved_at, tone: removed ? 'info' : 'good', content: html`<b>${text}</b>` });
  }
  events.sort((a, b) => a.at.localeCompare(b.at));
  return html`<section class="card">
    <h2>Timeline</h2>
    <ol class="timeline">${events.map(({ at, tone, content }) => html`<li class=${tone}>${time(at, now)}<div>${content}</div></li>`)}</ol>
  </section>`;
}

/** @param {IncidentEvent[]} group @param {Symptom[]} symptoms @returns {TimelineEvent[]} */
function activityEvents(group, symptoms) {
  const [{ at, kind, subject, detail }] = group;
  switch (kind) {
    case 'ended': {
      const ended = symptoms.filter((each) => each.condition === subject && group.some((event) => event.detail === (each.subject ?? '')));
      return [{ at, tone: 'good', content: html`<b>Ended:</b> ${ended.length ? findingText(ended) : subject}` }];
    }
    case 'notified': {
      const receivers = [...new Set(group.map((each) => each.subject))].join(', ');
      return [{ at, tone: 'info', content: html`<b>Notified:</b> ${detail}<small class="line">${receivers}</small>` }];
    }
    case 'acknowledged':
      return [{ at, tone: 'info', content: html`<b>${byAuthor('Acknowledged', subject)}</b><small class="line">${detail}</small>` }];
    case 'unacknowledged':
      return [{ at, tone: 'info', content: html`<b>${byAuthor('Acknowledgement undone', subject)}</b><small class="line">${detail}</small>` }];
    case 'acknowledgement-expired':
      return [{ at, tone: 'info', content: html`<b>Acknowledgement expired</b>` }];
    default:
      return [];
  }
}

/** @param {Symptom[]} group @returns {TimelineEvent} */
function symptomEvent(group) {
  const [{ condition, since, severity, firing, flapping, description, held_back_by: suppressedBy }] = group;
  return {
    at: since,
    tone: firing ? severityTone(severity) : 'unknown',
    content: html`<b title=${condition}>${findingText(group)}</b> ${firing ? severityBadge(severity) : badge('good', 'No longer firing')}
      ${flapping ? badge('info', 'Flapping: fires until stable') : nothing}
      ${suppressedBy ? badge('info', suppressedBy === 'planned-work' ? 'Silenced by maintenance' : 'Inhibited') : nothing}
      <small class="line">${description}</small>`,
  };
}
