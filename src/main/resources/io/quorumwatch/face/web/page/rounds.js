// How the rounds of the last hour went: how long each took, and how many took part.

import { html, nothing } from './lit-html.js';
import uPlot from './uplot.js';
import { figure, span } from './words.js';

const HEIGHT = 180;
const BUCKET_MS = 10_000;

/** The figures of the last round, and a place for the curves that `drawRounds` fills. */
export function rounds(cluster, history, now) {
  const { finalized, last_finalized_at: last, participants } = cluster.rounds;
  if (finalized === null && !history.length) {
    return nothing; // The profile has no rounds.
  }
  return html`<section class="card">
    <h2>Rounds</h2>
    <p>
      ${last ? `Last round finalized ${span(now - Date.parse(last))} ago` : 'No round finalized since the agent started'}${
        participants === null ? nothing : `, with ${figure(participants)} participant${participants === 1 ? '' : 's'}`}.
    </p>
    <div>
      <div id="seconds"></div>
      <div id="participants"></div>
    </div>
  </section>`;
}

const curves = new Map();

/** Where the curves end: now, so that a gap at the end is seen while no round is finalized. */
let end = 0;

/** Draws the curves where `rounds` has made place for them. */
export function drawRounds(history, now) {
  end = now / 1000;
  const points = withGaps(history);
  const times = points.map((round) => Date.parse(round.at) / 1000);
  draw('seconds', 'Round interval (s)', times, points.map((round) => round.interval_seconds));
  draw('participants', 'Participants', times, points.map((round) => round.participants));
}

/**
 * Breaks the line where rounds stalled, so that an outage is not drawn as a ramp.
 * @param {{at: string, interval_seconds: ?number, participants: ?number}[]} history
 */
function withGaps(history) {
  const steps = history.map((round, i) => (i ? Date.parse(round.at) - Date.parse(history[i - 1].at) : 0));
  const usual = Math.max(BUCKET_MS, [...steps].sort((a, b) => a - b)[Math.floor(steps.length / 2)]);
  const gapBefore = ({ at }) => ({ at: new Date(Date.parse(at) - 1).toISOString(), interval_seconds: null, participants: null });
  return history.flatMap((round, i) => (steps[i] > 2.5 * usual ? [gapBefore(round), round] : [round]));
}

function draw(id, label, times, values) {
  const place = document.getElementById(id);
  let curve = curves.get(id);
  if (curve && curve.root.parentElement !== place) {
    curve.destroy();
    curves.delete(id);
    curve = undefined;
  }
  if (!place || times.length < 2 || values.every((value) => value === null)) {
    curve?.destroy();
    curves.delete(id);
    return;
  }
  if (!curve) {
    curve = new uPlot(options(label, place), [times, values], place);
    curves.set(id, curve);
  } else {
    curve.setData([times, values]);
  }
  if (curve.width !== place.clientWidth) {
    curve.setSize({ width: place.clientWidth, height: HEIGHT });
  }
}

/** As all times on this page: UTC, whatever the browser's own zone is. */
const clock = (seconds) => new Date(seconds * 1000).toISOString().slice(11, 19);

function options(label, place) {
  const colours = getComputedStyle(place);
  const axis = { stroke: colours.getPropertyValue('--quiet'), grid: { stroke: colours.getPropertyValue('--line'), width: 1 } };
  return {
    width: place.clientWidth,
    height: HEIGHT,
    title: label,
    scales: {
      x: { range: (_, first, last) => [first, Math.max(last, end)] },
      y: { range: (_, lowest, highest) => [0, Math.max(1, highest * 1.1)] },
    },
    axes: [{ ...axis, space: 90, values: (_, times) => times.map(clock) }, axis],
    series: [
      { label: 'UTC', value: (_, time) => (time === null ? '—' : clock(time)) },
      { label, stroke: colours.getPropertyValue('--accent'), width: 2, value: (_, value) => (value === null ? '—' : figure(value)) },
    ],
  };
}
