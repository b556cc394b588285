// @ts-check
// A row of bars over time. A worse state is a taller bar, so the strip is readable without colour.

/** @import { StatusHistory, Strip } from './types.js' */
import { html, svg } from './lit-html.js';
import { dateTime, duration, zoneName } from './format.js';
import { currentRoute, setQuery } from './routes.js';

/** @typedef {{codes: string, from: number, stepMs: number}} Series one character for each interval */
/** @typedef {Record<string, string>} Legend the name of each code */

export const DAY_MS = 86_400_000;
const HEIGHT = 24;
const MIN_BARS = 30;

/** @type {Record<string, {kind: string, height: number}>} */
const SHAPES = {
  r: { kind: 'good', height: 14 },
  a: { kind: 'warning', height: 19 },
  m: { kind: 'info', height: 19 },
  n: { kind: 'bad', height: 24 },
  p: { kind: 'partial', height: 11 },
  u: { kind: 'unobserved', height: 4 },
};

export const STATUS_LEGEND = { r: 'Serving', a: 'Affected', n: 'Down or not ready', p: 'Partly unseen', u: 'Unseen' };

const RANGES = [
  { key: '', days: 1, text: '24 hours' },
  { key: '30d', days: 30, text: '30 days' },
];

export const currentRange = () => RANGES.find(({ key }) => key === currentRoute().query.get('range')) ?? RANGES[0];

export const rangeButtons = () =>
  html`<div class="choices" role="group" aria-label="Period">
    ${RANGES.map((range) => html`<button name="range" value=${range.key} aria-pressed=${range === currentRange()} @click=${() => setQuery('range', range.key)}>${range.text}</button>`)}
  </div>`;

/** One dashed line draws a run of equal intervals, which keeps hundreds of strips cheap. @param {string} code @param {string} title */
function bars(code, title, start = 0, length = 1) {
  const { kind, height } = SHAPES[code];
  return svg`<path class=${kind} d="M${start} ${HEIGHT - height / 2}h${length}" stroke-width=${height}><title>${title}</title></path>`;
}

/** One bar for each interval. A short series leaves room on the left. @param {Series} series @param {Legend} legend @param {string} description */
export function strip({ codes, from, stepMs }, legend, description) {
  const offset = Math.max(0, MIN_BARS - codes.length);
  /** @param {number} index */
  const at = (index) => dateTime(from + index * stepMs).slice(0, 16);
  return html`<svg class="strip" viewBox="0 0 ${offset + codes.length} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label=${description}>
    ${[...codes.matchAll(/(.)\1*/g)].map(({ 0: { length }, 1: code, index }) =>
      bars(code, `${at(index)} to ${at(index + length)} ${zoneName(from)}: ${legend[code]}`, offset + index, length),
    )}
  </svg>`;
}

/**
 * The clusters' status in the chosen range. The time before the first observation of any cluster is left out.
 * @param {StatusHistory} history @returns {{from: number, of: (name: string) => Series}}
 */
export function statusSeries(history) {
  const daily = currentRange().days > 1;
  const stepMs = daily ? DAY_MS : history.step_seconds * 1000;
  const byCluster = new Map(history.clusters.map(({ name, intervals, days }) => [name, daily ? days : intervals]));
  const unobserved = 'u'.repeat(daily ? 30 : DAY_MS / stepMs);
  const starts = [...byCluster.values()].map((codes) => codes.search(/[^u]/)).filter((index) => index >= 0);
  const first = Math.min(unobserved.length - 1, ...starts);
  const from = Date.parse(daily ? history.days_from : history.from) + first * stepMs;
  return { from, of: (name) => ({ codes: (byCluster.get(name) ?? unobserved).slice(first), from, stepMs }) };
}

/** @param {Strip | undefined} data */
export function stripSummary(data) {
  const parts = Object.entries({ 'down or not ready': data?.not_ready_seconds, affected: data?.affected_seconds, serving: data?.ready_seconds })
    .flatMap(([status, seconds]) => (seconds ? `${status} for ${duration(seconds * 1000)}` : []));
  return `Status in the last 24 hours: ${parts.join(', ') || 'unseen'}`;
}

/** @param {Legend} legend */
export const stripLegend = (legend) =>
  html`<ul class="legend">
    ${Object.entries(legend).map(
      ([code, text]) => html`<li><svg class="strip" viewBox="0 0 1 ${HEIGHT}" preserveAspectRatio="none" aria-hidden="true">${bars(code, text)}</svg>${text}</li>`,
    )}
  </ul>`;
