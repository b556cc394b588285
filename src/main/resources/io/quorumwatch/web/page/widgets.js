// @ts-check
// Templates that several pages share. Every status has a symbol and a word as well as a colour.

/** @import { ClusterBase, Incident, Page, Tone, Urgency } from './types.js' */
import { html, nothing } from './lit-html.js';
import { isLocalTime, label, moment } from './format.js';
import { clusterUrl } from './routes.js';

const MAX_LINKS = 8;

export const SYMBOLS = { good: '✓', warning: '▲', bad: '✕', unknown: '?', info: '◆' };

/** @param {Tone} tone @param {string} text */
export const badge = (tone, text) => html`<span class="badge ${tone}"><span aria-hidden="true">${SYMBOLS[tone]}</span> ${text}</span>`;

/** @param {string} status @returns {Tone} */
export const statusTone = (status) => (status === 'ready' ? 'good' : status === 'affected' ? 'warning' : 'bad');

/** The UI uses the terms of the agent's messages. @param {string} status */
export const statusText = (status) => (status === 'ready' ? 'Serving' : label(status));

/** @param {string} status */
export const statusBadge = (status) => badge(statusTone(status), statusText(status));

/** A check without its first result is no fault. @param {ClusterBase} cluster */
export const isStarting = ({ stale, looked, starting, incident }) => !stale && !incident && (!looked || starting);

/** @param {ClusterBase} cluster @returns {Tone} */
export const clusterTone = (cluster) => (cluster.stale || isStarting(cluster) ? 'unknown' : cluster.down ? 'bad' : statusTone(cluster.status));

/** @param {ClusterBase} cluster */
export function clusterBadge(cluster) {
  if (clusterTone(cluster) === 'unknown') {
    return badge('unknown', isStarting(cluster) ? 'Starting' : 'Unknown');
  }
  return cluster.down ? badge('bad', 'Down') : statusBadge(cluster.status);
}

/** Higher is worse. @param {string | undefined} severity */
export const severityRank = (severity) => ['info', 'warning', 'page', 'critical'].indexOf(severity ?? '');

/** @param {string} severity @returns {Tone} */
export const severityTone = (severity) => (severity === 'info' || severity === 'warning' ? severity : 'bad');

/** @param {string} severity */
export const severityBadge = (severity) => badge(severityTone(severity), label(severity));

/**
 * Whether the incident only waits for its recovery period. While health is 503, it still needs attention.
 * @param {{recovering?: boolean} | null} incident @param {ClusterBase | undefined} cluster
 */
export const isRecovering = (incident, cluster) => Boolean(incident?.recovering && cluster && !cluster.stale && cluster.status !== 'not_ready');

/** The name of its severity would claim a page. @param {Urgency} incident */
export function inhibitedBadge({ silenced, folded_into: cause }) {
  if (cause) {
    return html`<span class="folded">${badge('info', `Folded into ${cause}`)}</span>`;
  }
  return silenced ? badge('info', 'Silenced') : null;
}

/** @param {Urgency} incident @param {ClusterBase | undefined} cluster */
export function openBadge(incident, cluster) {
  if (isRecovering(incident, cluster)) {
    return badge('good', 'Recovering');
  }
  return severityTone(incident.severity) === 'bad' && !incident.pages ? (inhibitedBadge(incident) ?? badge('info', 'Does not page')) : severityBadge(incident.severity);
}

/** @param {Incident} incident @param {ClusterBase | undefined} cluster */
export const incidentBadge = (incident, cluster) =>
  incident.resolved_at ? html`${badge('good', 'Resolved')} ${inhibitedBadge(incident) ?? nothing}` : openBadge(incident, cluster);

/** @param {string} name */
export const clusterLink = (name) => html`<a href=${clusterUrl(name)}>${name}</a>`;

/** Links clusters, and folds away those beyond the first few. @param {string[]} clusters */
export function clusterLinks(clusters) {
  /** @param {string[]} some */
  const links = (some) => some.map((name, index) => html`${index ? ', ' : ''}${clusterLink(name)}`);
  const more = clusters.slice(MAX_LINKS);
  return html`${links(clusters.slice(0, MAX_LINKS))}${more.length ? html` <details class="more"><summary>and ${more.length} more</summary>${links(more)}</details>` : nothing}`;
}

/** A time, with its date unless that is today. @param {string} iso @param {number} now */
export const time = (iso, now) =>
  Number.isNaN(Date.parse(iso)) ? iso : html`<time datetime=${iso} title=${isLocalTime() ? iso : new Date(iso).toString()}>${moment(Date.parse(iso), now)}</time>`;

/** @param {Tone} tone @param {unknown} content */
export const notice = (tone, content) =>
  html`<div class="notice ${tone}"><span aria-hidden="true">${SYMBOLS[tone]}</span><div>${content}</div></div>`;

/** A table whose rows become labelled blocks on a narrow screen. @param {string[]} headings @param {unknown[][]} rows */
export const table = (headings, rows) =>
  html`<table class="data">
    <thead><tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}</tr></thead>
    <tbody>${rows.map((cells) => html`<tr>${cells.map((cell, index) => html`<td data-label=${headings[index]}>${cell}</td>`)}</tr>`)}</tbody>
  </table>`;

/** @param {string} title @param {string} text @returns {Page} */
export const messagePage = (title, text) => ({
  title,
  render: () => html`<section class="card empty">
    <h1>${title}</h1>
    <p>${text}</p>
    <p><a href="#/">Clusters</a> · <a href="#/incidents">Incidents</a></p>
  </section>`,
});
