// @ts-check
// The first and largest thing on a page: what a chat message would say about a cluster now.

/** @import { ClusterBase, Incident, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { keepUnits } from './format.js';
import { stepText } from './step.js';
import { SYMBOLS, clusterTone, isRecovering, severityTone } from './widgets.js';

/** @typedef {{tone: Tone, title: unknown, facts?: string, links?: unknown, step?: string, paging?: boolean}} Headline */

/** @param {Headline} content @param {number} now @param {unknown} footer */
export const headline = ({ tone, title, facts, links, step, paging }, now, footer = nothing) =>
  html`<section class="card headline ${tone} ${paging ? 'paging' : ''}">
    <header><span aria-hidden="true">${SYMBOLS[tone]}</span><h1>${typeof title === 'string' ? keepUnits(title) : title}</h1></header>
    ${links ? html`<div class="explains">${links}</div>` : nothing}
    ${facts ? html`<p class="facts">${keepUnits(facts)}</p>` : nothing}
    ${step ? html`<div class="next"><h2>Next step</h2><p>${stepText(step, now)}</p></div>` : nothing} ${footer}
  </section>`;

const RECOVERING = 'There is nothing to do. The incident closes by itself after its recovery period.';

/** An outage is a warning for its first seconds. @param {string} severity @param {ClusterBase | undefined} cluster @returns {Tone} */
const openTone = (severity, cluster) => (cluster?.down ? 'bad' : severityTone(severity));

/** @param {Incident} incident @param {ClusterBase | undefined} cluster @returns {Headline} */
export function incidentHeadline(incident, cluster) {
  const { message, severity, resolved_at: resolved, resolution } = incident;
  if (isRecovering(incident, cluster)) {
    return { tone: 'good', title: message.title, facts: [...message.facts, RECOVERING].join(' ') };
  }
  const ended = resolution === 'removed' ? 'info' : 'good';
  return {
    tone: resolved ? ended : openTone(severity, cluster),
    title: message.title,
    facts: message.facts.join(' '),
    step: message.step,
    paging: incident.pages,
  };
}

/** Without an incident, it claims only what the cluster's status says. @param {ClusterBase} cluster @returns {Headline} */
export function clusterHeadline(cluster) {
  const { name, incident, stale } = cluster;
  if (stale) {
    return { tone: 'unknown', title: `No current data for ${name}` };
  }
  if (incident) {
    const tone = isRecovering(incident, cluster) ? 'good' : openTone(incident.severity, cluster);
    return { tone, title: incident.title, paging: incident.pages };
  }
  const tone = clusterTone(cluster);
  return { tone, title: tone === 'unknown' ? `Checking ${name}` : `${name} is ${stateText(cluster)}` };
}

/** A cluster that is not critical is affected at worst, so that status does not show that it serves. @param {ClusterBase} cluster */
function stateText({ down, status, critical }) {
  if (down || status === 'not_ready') {
    return down ? 'down' : 'not ready';
  }
  return status === 'affected' && !critical ? 'affected' : 'serving';
}
