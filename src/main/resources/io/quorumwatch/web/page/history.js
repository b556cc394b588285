// @ts-check
// The history of a cluster's service. It starts at the first observation, so that it is full from the first minutes.

/** @import { Period, ServiceRecord, Strip } from './types.js' */
import { html, nothing } from './lit-html.js';
import { availabilityTable } from './availability.js';
import { moment, seconds } from './format.js';
import { DAY_MS, currentRange, rangeButtons, strip, stripLegend } from './strip.js';

const BARS = 90;

/** Every restart of the agent leaves a few unseen seconds, which should not mark a bar. */
const MIN_UNSEEN_MS = 10_000;

const LEGEND = { r: 'Serving', n: 'Down', m: 'Down for maintenance', p: 'Partly unseen', u: 'Unseen' };

/** @param {ServiceRecord | null} record @param {Strip | undefined} status @param {number} now */
export function historyCard(record, status, now) {
  const periods = record?.periods ?? [];
  const until = record ? endOf(record) : now;
  const earliest = until - currentRange().days * DAY_MS;
  const from = periods.length ? Math.max(earliest, Date.parse(periods[0].from)) : earliest;
  const stepMs = Math.max(1, (until - from) / BARS);
  return html`<section class="card history">
    <div class="toolbar"><h2>History</h2>${rangeButtons()}${stripLegend(LEGEND)}</div>
    ${strip({ codes: codes(periods, from, stepMs), from, stepMs }, LEGEND, `Service since ${moment(from, now)}`)}
    <div class="axis"><small>${moment(from, now)}${from > earliest ? ', first observed' : ''}</small><small>Now</small></div>
    ${availabilityTable(record?.availability)}
    ${status?.affected_seconds ? html`<small>In the last 24 hours, it was affected for ${seconds(status.affected_seconds)}.</small>` : nothing}
  </section>`;
}

/** The time since the latest scrape is always unseen, and is left out. @param {ServiceRecord} record */
function endOf({ periods, until }) {
  const seenUntil = Date.parse(periods.filter(({ state }) => state !== 'unseen').at(-1)?.until ?? until);
  return Date.parse(until) - seenUntil < MIN_UNSEEN_MS ? seenUntil : Date.parse(until);
}

/** Any downtime marks its bar, however short it was. @param {Period[]} periods @param {number} from @param {number} stepMs */
function codes(periods, from, stepMs) {
  const totals = Array.from({ length: BARS }, () => ({ serving: 0, down: 0, planned: 0, unseen: 0 }));
  for (const period of periods) {
    const [start, end] = [Date.parse(period.from) - from, Date.parse(period.until) - from];
    for (let bar = Math.max(0, Math.floor(start / stepMs)); bar < BARS && bar * stepMs < end; bar++) {
      totals[bar][period.state] += Math.min(end, (bar + 1) * stepMs) - Math.max(start, bar * stepMs);
    }
  }
  return totals
    .map(({ serving, down, planned }) => {
      if (down || planned) return down ? 'n' : 'm';
      if (!serving) return 'u';
      return stepMs - serving < MIN_UNSEEN_MS ? 'r' : 'p';
    })
    .join('');
}
