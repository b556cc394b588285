// @ts-check
// The first and largest thing on a page: what a chat message would say about a cluster now.

/** @import { ClusterBase, Incident, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { stepText } from './step.js';
import { SYMBOLS, clusterTone, isPaging, severityTone } from './widgets.js';

/** @typedef {{tone: Tone, title: unknown, facts?: unknown, step?: string, paging?: boolean}} Headline */

/** @param {Headline} content @param {number} now @param {unknown} footer */
export const headline = ({ tone, title, facts, step, paging }, now, footer = nothing) =>
  html`<section class="card headline ${tone} ${paging ? 'paging' : ''}">
    <header><span aria-hidden="true">${SYMBOLS[tone]}</span><h1>${title}</h1></header>
    ${facts ? html`<p class="facts">${facts}</p>` : nothing}
    ${step ? html`<div class="next"><h2>Next step</h2><p>${stepText(step, now)}</p></div>` : nothing} ${footer}
  </section>`;

/** @param {Incident} incident @returns {Headline} */
export function incidentHeadline(incident) {
  const { message, severity, resolved_at: resolved, resolution } = incident;
  const ended = resolution === 'removed' ? 'info' : 'good';
  return {
    tone: resolved ? ended : severityTone(severity),
    title: message.title,
    facts: message.facts.join(' '),
    step: message.step,
    paging: !resolved && isPaging(incident),
  };
}

/** Without an incident, it claims only what the cluster's status says. @param {ClusterBase} cluster @returns {Headline} */
export function clusterHeadline(cluster) {
  const { name, incident, stale } = cluster;
  if (stale) {
    return { tone: 'unknown', title: `No current data for ${name}` };
  }
  if (incident) {
    return { tone: severityTone(incident.severity), title: incident.title, paging: isPaging(incident) };
  }
  const tone = clusterTone(cluster);
  return { tone, title: tone === 'unknown' ? `Checking ${name}` : `${name} is ${tone === 'bad' ? 'not ready' : 'serving'}` };
}
