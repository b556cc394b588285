// @ts-check
// The 24-hour status strip. A worse status is a taller bar, so the strip is readable without colour.

/** @import { StatusHistory, Strip } from './types.js' */
import { html, svg } from './lit-html.js';
import { clock, duration } from './format.js';

const HEIGHT = 24;

/** @type {Record<string, {kind: string, height: number, text: string}>} */
const BARS = {
  r: { kind: 'good', height: 12, text: 'Ready' },
  a: { kind: 'warning', height: 18, text: 'Affected' },
  n: { kind: 'bad', height: 24, text: 'Not ready' },
  p: { kind: 'partial', height: 8, text: 'Partly observed' },
  u: { kind: 'unobserved', height: 4, text: 'Not observed' },
};

/** One dashed line draws a run of equal intervals, which keeps hundreds of strips cheap. @param {string} code @param {string} title */
function bars(code, title, start = 0, length = 1) {
  const { kind, height } = BARS[code];
  return svg`<path class=${kind} d="M${start} ${HEIGHT - height / 2}h${length}" stroke-width=${height}><title>${title}</title></path>`;
}

/** @param {StatusHistory} history @param {Strip | undefined} data */
export function strip(history, data) {
  const intervals = data?.intervals ?? 'u'.repeat(96);
  /** @param {number} index */
  const at = (index) => clock(Date.parse(history.from) + index * history.step_seconds * 1000, false);
  return html`<svg class="strip" viewBox="0 0 ${intervals.length} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label=${stripSummary(data)}>
    ${[...intervals.matchAll(/(.)\1*/g)].map(({ 0: { length }, 1: code, index }) =>
      bars(code, `${at(index)} to ${at(index + length)} UTC: ${BARS[code].text}`, index, length),
    )}
  </svg>`;
}

/** @param {Strip | undefined} data */
export function stripSummary(data) {
  const parts = Object.entries({ 'not ready': data?.not_ready_seconds, affected: data?.affected_seconds, ready: data?.ready_seconds })
    .flatMap(([status, seconds]) => (seconds ? `${status} for ${duration(seconds * 1000)}` : []));
  return `Last 24 hours: ${parts.join(', ') || 'not observed'}`;
}

export const stripLegend = () =>
  html`<ul class="legend">
    ${Object.entries(BARS).map(
      ([code, { text }]) =>
        html`<li><svg class="strip" viewBox="0 0 1 ${HEIGHT}" preserveAspectRatio="none" aria-hidden="true">${bars(code, text)}</svg>${text}</li>`,
    )}
  </ul>`;
