// @ts-check
// The charts that a cluster's profile declares. Lines break where there is no data, and the time axis always ends now.

/** @import { Chart, Charts, Incident } from './types.js' */
import { html, nothing, render } from './lit-html.js';
import uPlot from './uplot.js';
import { byName, clock, quantity } from './format.js';

const HEIGHT = 160;
const MIN_STEPS = 18;
const COLOURS = 6;
const DASHES = [[], [8, 4], [2, 3], [10, 3, 2, 3]];
const BYTE_STEPS = Array.from({ length: 50 }, (_, power) => 2 ** power);
const darkMode = matchMedia('(prefers-color-scheme: dark)');

/** @typedef {{chart: Chart, times: number[], seriesNames: string[], incident: Incident | null}} Model */

/** @param {Charts | null} data @param {Incident | null} incident the incident whose time is shaded */
export function chartGrid(data, incident) {
  if (!data?.charts.length) {
    return nothing;
  }
  const series = data.charts.flatMap((chart) => chart.series);
  const length = series[0]?.values.length ?? MIN_STEPS;
  // Leave out the time before the first sample, so that a recently started agent has readable charts.
  const starts = series.map(({ values }) => values.findIndex((value) => value !== null)).filter((index) => index >= 0);
  const first = Math.min(length - MIN_STEPS, ...starts);
  const times = Array.from({ length }, (_, index) => Date.parse(data.from) / 1000 + index * data.step_seconds).slice(first);
  const seriesNames = [...new Set(series.map(({ name }) => name))].sort(byName);
  return html`<section class="charts" aria-label="Charts">
    ${data.charts.map(
      (chart) => html`<figure class="card" data-chart=${chart.key}>
        <figcaption>${chart.title}</figcaption>
        ${chart.series.length
          ? html`<time-chart .model=${{ chart, times, seriesNames, incident }}></time-chart>`
          : html`<p class="empty">No data yet</p>`}
      </figure>`,
    )}
  </section>`;
}

/** Owns a uPlot instance, and a legend with the latest values or those under the cursor. */
class TimeChart extends HTMLElement {
  /** @type {Model | undefined} */
  #model;
  /** @type {uPlot | undefined} */
  #plot;
  #optionsKey = '';
  #legend = document.createElement('div');
  #resizes = new ResizeObserver(() => this.#plot?.setSize({ width: this.clientWidth, height: HEIGHT }));

  /** @param {Model} model */
  set model(model) {
    this.#model = model;
    this.#update();
  }

  connectedCallback() {
    this.#resizes.observe(this);
    this.#update();
  }

  disconnectedCallback() {
    this.#resizes.disconnect();
    this.#plot?.destroy();
    this.#plot = undefined;
  }

  #update() {
    if (!this.isConnected || !this.#model) {
      return;
    }
    const { chart, times, seriesNames } = this.#model;
    /** @type {uPlot.AlignedData} */
    const data = [times, ...chart.series.map(({ values }) => values.slice(-times.length))];
    const optionsKey = JSON.stringify([chart.unit, chart.series.map(({ name }) => name), seriesNames, darkMode.matches]);
    if (this.#plot && optionsKey === this.#optionsKey) {
      this.#plot.setData(data);
    } else {
      /** @type {uPlot.Hooks.Arrays} */
      const hooks = { drawClear: [(plot) => shade(plot, this.#model?.incident)], setCursor: [() => this.#drawLegend()] };
      this.#plot?.destroy();
      this.#plot = new uPlot({ ...options(this.#model, this.clientWidth), hooks }, data, this);
      this.#optionsKey = optionsKey;
      this.append(this.#legend);
    }
    this.#drawLegend();
  }

  #drawLegend() {
    render(this.#model && legend(this.#model, this.#plot?.cursor.idx), this.#legend);
  }
}

customElements.define('time-chart', TimeChart);

/** @param {string} name */
const colour = (name) => getComputedStyle(document.body).getPropertyValue(`--${name}`);

/** A member has the same line in every chart. @param {Model} model @param {string} name */
function lineStyle({ seriesNames }, name) {
  const index = seriesNames.indexOf(name);
  return { stroke: colour(`series-${index % COLOURS}`), dash: DASHES[index % DASHES.length] };
}

/** @param {Model} model @param {number} width @returns {uPlot.Options} */
function options(model, width) {
  const { unit, series } = model.chart;
  const axis = { stroke: colour('muted'), font: '11px Inter, system-ui, sans-serif', grid: { stroke: colour('border'), width: 1 }, ticks: { show: false } };
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, sync: { key: 'charts' } },
    scales: { x: { time: false }, y: { range: (_, min, max) => [Math.min(0, min), max > 0 ? max * 1.15 : 1] } },
    axes: [
      { ...axis, size: 26, space: 60, incrs: [60, 120, 300, 600, 1800], values: (_, ticks) => ticks.map((tick) => clock(tick * 1000, false)) },
      { ...axis, size: 60, ...(unit === 'bytes' && { incrs: BYTE_STEPS }), values: (_, ticks) => ticks.map((tick) => quantity(tick, unit)) },
    ],
    series: [
      {},
      ...series.map(({ name }) => {
        const { stroke, dash } = lineStyle(model, name);
        const points = { show: false, size: 5, fill: stroke, filter: isolatedPoints };
        return { stroke, dash: dash.map((length) => length * devicePixelRatio), width: 2, points };
      }),
    ],
  };
}

/** A sample between two gaps has no line, so it gets a dot. @param {uPlot} plot @param {number} series */
function isolatedPoints(plot, series) {
  const present = Array.from(plot.data[series], (value) => value !== null);
  return present.flatMap((here, index) => (here && !present[index - 1] && !present[index + 1] ? index : []));
}

/** @param {uPlot} plot @param {Incident | null | undefined} incident */
function shade(plot, incident) {
  if (incident) {
    const { left, top, width, height } = plot.bbox;
    /** @param {string} iso */
    const position = (iso) => Math.min(left + width, Math.max(left, plot.valToPos(Date.parse(iso) / 1000, 'x', true)));
    const start = position(incident.opened_at);
    plot.ctx.save();
    plot.ctx.fillStyle = colour('bad-soft');
    plot.ctx.fillRect(start, top, (incident.resolved_at ? position(incident.resolved_at) : left + width) - start, height);
    plot.ctx.restore();
  }
}

/** @param {Model} model @param {number | null | undefined} cursor */
function legend(model, cursor) {
  const { chart, times, incident } = model;
  const index = Math.min(cursor ?? Infinity, times.length - 1);
  return html`<ul class="legend">
    <li>${clock(times[index] * 1000)}</li>
    ${chart.series.map(({ name, values }) => {
      const { stroke, dash } = lineStyle(model, name);
      const value = values.at(index - times.length) ?? null;
      return html`<li>
        <svg width="20" height="8" aria-hidden="true"><path d="M0 4h20" stroke=${stroke} stroke-width="2" stroke-dasharray=${dash.join(' ')} /></svg>
        <span>${name} <b>${value === null ? 'no data' : quantity(value, chart.unit)}</b></span>
      </li>`;
    })}
    ${chart.omitted ? html`<li>${chart.omitted} more not shown</li>` : nothing}
    ${incident ? html`<li><span class="shaded"></span>Incident</li>` : nothing}
  </ul>`;
}
