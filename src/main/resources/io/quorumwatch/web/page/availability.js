// @ts-check
// Availability: the share of the observed time in which a cluster served. Unseen time counts for neither side.

/** @import { Availability, Uptime } from './types.js' */
import { html, nothing } from './lit-html.js';
import { seconds } from './format.js';
import { table } from './widgets.js';

/** The time since the latest scrape is always unseen, and not worth a note. */
const MIN_UNSEEN_SECONDS = 30;

/** Rounds down, so that 100% means no downtime. @param {Uptime} uptime */
const percent = ({ serving_seconds: serving, down_seconds: down }) =>
  serving + down ? `${Math.floor((serving * 10_000) / (serving + down)) / 100}%` : '–';

/** States the shorter of the seen and the unseen time. @param {Uptime} uptime */
function coverage({ serving_seconds: serving, down_seconds: down, unseen_seconds: unseen }) {
  if (unseen < MIN_UNSEEN_SECONDS) {
    return '';
  }
  /** @param {number} amount */
  const roughly = (amount) => seconds(amount).split(' ')[0];
  return unseen > serving + down ? `seen ${roughly(serving + down)}` : `unseen ${roughly(unseen)}`;
}

/** @param {Uptime | undefined} uptime @param {string} period */
export const availabilityCell = (uptime, period) =>
  html`<div class="uptime" title="Availability over ${period}">
    ${uptime ? html`${percent(uptime)} <small>${coverage(uptime)}</small>` : '–'}
  </div>`;

/** @param {Availability | undefined} availability */
export function availabilityTable(availability) {
  /** @param {string} period @param {Uptime} uptime */
  const row = (period, uptime) => {
    const { down_seconds: down, planned_down_seconds: planned, unseen_seconds: unseen } = uptime;
    return [period, percent(uptime), seconds(down), seconds(planned), seconds(unseen)];
  };
  return availability
    ? table(['Period', 'Availability', 'Down', 'Down as planned', 'Unseen'], [row('24 hours', availability['24h']), row('30 days', availability['30d'])])
    : nothing;
}
