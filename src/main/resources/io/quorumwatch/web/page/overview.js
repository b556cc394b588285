// @ts-check
// All clusters, worst first. The number of requests does not depend on the number of clusters.

/** @import { ClusterSummary, Host, Page, StatusHistory, Strip, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { acknowledgedBadge } from './acknowledgement.js';
import { fetchHistory } from './api.js';
import { availabilityCell } from './availability.js';
import { labelsOf, quorumText } from './cluster.js';
import { causeTexts, causesFirst, clustersOn, dependentsOf, dependentsText, lostHeadline, lostHostsOf } from './explanations.js';
import { byName, count, duration, groupBy, keepUnits, moment, names } from './format.js';
import { clusterHeadline, headline } from './headline.js';
import { appliesTo, reservedBadge } from './maintenance.js';
import { clusterUrl, currentRoute, hostUrl, incidentUrl, setQuery, setSearch } from './routes.js';
import { STATUS_LEGEND, rangeButtons, statusSeries, strip, stripLegend, stripSummary } from './strip.js';
import { SYMBOLS, badge, clusterBadge, clusterLink, clusterTone, isRecovering, isStarting, messagePage, openBadge, severityRank, severityTone, time } from './widgets.js';

const MAX_ROWS = 500;
const MAX_LABELS = 12;

/** Worst first. @type {{key: string, tone: Tone, text: string}[]} */
const STATUSES = [
  { key: 'not_ready', tone: 'bad', text: 'Down or not ready' },
  { key: 'unknown', tone: 'unknown', text: 'Unknown' },
  { key: 'affected', tone: 'warning', text: 'Affected' },
  { key: 'ready', tone: 'good', text: 'Serving' },
];

/** @param {ClusterSummary} cluster */
const rank = (cluster) => STATUSES.findIndex(({ tone }) => tone === clusterTone(cluster));

/** @param {ClusterSummary} cluster */
const severity = (cluster) => (isRecovering(cluster.incident, cluster) ? 0 : severityRank(cluster.incident?.severity));

/** @param {ClusterSummary} cluster */
const pages = ({ incident }) => Boolean(incident?.pages);

/** @param {ClusterSummary} a @param {ClusterSummary} b */
const worstFirst = (a, b) =>
  Number(pages(b)) - Number(pages(a))
  || rank(a) - rank(b)
  || Number(b.down) - Number(a.down)
  || severity(b) - severity(a)
  || byName(a.name, b.name);

/** @param {ClusterSummary} cluster */
const inMaintenance = (cluster) => cluster.maintenance.some((window) => appliesTo(window, cluster.name));

/** @param {ClusterSummary[]} clusters @param {Host[]} lostHosts @returns {Promise<Page>} */
export async function overviewPage(clusters, lostHosts) {
  if (!clusters.length) {
    return messagePage('No clusters', 'The agent is not watching any cluster yet.');
  }
  const history = await fetchHistory();
  const sorted = causesFirst([...clusters].sort(worstFirst));
  return { title: 'Clusters', render: (now) => overview(sorted, lostHosts, history, now) };
}

/** @param {ClusterSummary[]} clusters @param {Host[]} lostHosts @param {StatusHistory} history @param {number} now */
function overview(clusters, lostHosts, history, now) {
  const { query } = currentRoute();
  const status = query.get('status');
  const filter = query.get('q') ?? '';
  const selected = query.getAll('label');
  const labelled = clusters.filter((cluster) => selected.every((label) => labelsOf(cluster).includes(label)));
  const matching = labelled.filter((cluster) => (!status || STATUSES[rank(cluster)].key === status) && matches(cluster, filter));
  const strips = new Map(history.clusters.map((each) => [each.name, each]));
  const series = statusSeries(history);
  return html`
    ${headline(overallHeadline(matching, lostHosts, matching.length < clusters.length), now)}
    <div class="totals" role="group" aria-label="Filter by status">
      ${STATUSES.map(({ key, tone, text }) => {
        const total = labelled.filter((cluster) => clusterTone(cluster) === tone).length;
        return html`<button class=${total ? tone : 'unknown'} aria-pressed=${key === status} @click=${() => setQuery('status', key === status ? '' : key)}>
          <b>${total}</b> <span aria-hidden="true">${SYMBOLS[tone]}</span> ${text}
        </button>`;
      })}
    </div>
    <section class="card">
      <div class="toolbar">
        <input type="search" aria-label="Filter clusters" placeholder="Name, label, profile, cause or agent" .value=${filter}
          @input=${(/** @type {{target: HTMLInputElement}} */ event) => setSearch(event.target.value)}>
        <small role="status">${Math.min(matching.length, MAX_ROWS)} of ${count(clusters.length, 'cluster')}</small>
        ${rangeButtons()} ${stripLegend(STATUS_LEGEND)}
      </div>
      ${labelFilter(labelled, selected)}
      <div class="cluster-row columns" aria-hidden="true">
        <span class="state">Status</span><span class="identity">Cluster</span><span class="leaders">Leader</span><span class="gist">Summary</span>
        <span class="uptime">24 hours</span><span class="uptime">30 days</span><span class="day">Since ${moment(series.from, now).slice(0, -3)}</span>
      </div>
      <ul class="clusters">
        ${matching.slice(0, MAX_ROWS).map((cluster) => row(cluster, lostHosts, series.of(cluster.name), strips.get(cluster.name), now))}
      </ul>
    </section>
  `;
}

/** @param {ClusterSummary[]} clusters those shown, worst first @param {Host[]} lostHosts @param {boolean} filtered @returns {import('./headline.js').Headline} */
function overallHeadline(clusters, lostHosts, filtered) {
  if (!clusters.length) {
    return { tone: 'unknown', title: 'No cluster matches the filter' };
  }
  const [worst, ...others] = clusters.filter((cluster) => cluster.incident || !(isStarting(cluster) || clusterTone(cluster) === 'good'));
  if (worst) {
    return faultHeadline(worst, others, lostHostsOf(lostHosts, worst.name));
  }
  const starting = clusters.filter(isStarting).length;
  if (starting) {
    return { tone: 'unknown', title: `Checking ${count(starting, 'cluster')}` };
  }
  const all = `All ${clusters.length} ${filtered ? 'matching ' : ''}clusters are serving`;
  return { tone: 'good', title: clusters.length === 1 ? `${clusters[0].name} is serving` : all };
}

/**
 * A lost host takes the headline from its cluster, whose title then follows.
 * @param {ClusterSummary} worst @param {ClusterSummary[]} others @param {Host[]} hosts those that the worst has lost
 * @returns {import('./headline.js').Headline}
 */
function faultHeadline(worst, others, hosts) {
  const own = clusterHeadline(worst);
  const dependents = dependentsOf(others, worst.name);
  const explained = hosts.length ? clustersOn(hosts) : dependents;
  const rest = others.map(({ name }) => name).filter((name) => !explained.includes(name));
  const more = rest.length ? `${count(rest.length, 'more cluster')} to check: ${names(rest, 5)}.` : '';
  if (hosts.length) {
    const lost = lostHeadline(hosts, [worst, ...others]);
    return { ...lost, title: html`<a href=${hosts.length === 1 ? hostUrl(hosts[0].host) : '#/hosts'}>${lost.title}</a>`, facts: `${own.title}. ${more}` };
  }
  return { ...own, title: html`<a href=${clusterUrl(worst.name)}>${own.title}</a>`, links: dependents.length && dependentsText(dependents), facts: more };
}

/** Offers the most common labels; the text filter finds the others. @param {ClusterSummary[]} clusters @param {string[]} selected */
function labelFilter(clusters, selected) {
  const common = groupBy(clusters.flatMap(labelsOf).sort(byName), (label) => label).sort((a, b) => b.length - a.length).slice(0, MAX_LABELS);
  const offered = [...new Set([...selected, ...common.map(([label]) => label)])].sort(byName);
  /** @param {string} label */
  const toggle = (label) => setQuery('label', ...(selected.includes(label) ? selected.filter((each) => each !== label) : [...selected, label]));
  return offered.length
    ? html`<div class="labels" role="group" aria-label="Filter by label">
        ${offered.map((label) => html`<button value=${label} aria-pressed=${selected.includes(label)} @click=${() => toggle(label)}>${label}</button>`)}
      </div>`
    : nothing;
}

/** @param {ClusterSummary} cluster @param {string} filter */
function matches(cluster, filter) {
  const { name, profile, agents, incident } = cluster;
  const text = [name, profile, ...labelsOf(cluster), ...agents, incident?.title, incident?.cause, inMaintenance(cluster) ? 'maintenance' : ''].join(' ').toLowerCase();
  return filter.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}

/**
 * An outage's length leaves out the time that no agent saw, so it does not follow from its start.
 * @param {NonNullable<ClusterSummary['incident']>} incident @param {number} now
 */
const incidentAge = ({ down_since: down, opened_at: opened }, now) =>
  down ? html`down since ${time(down, now)}` : `open for ${duration(now - Date.parse(opened))}`;

/** @param {ClusterSummary} cluster @param {Host[]} lostHosts @param {import('./strip.js').Series} series @param {Strip | undefined} own @param {number} now */
function row(cluster, lostHosts, series, own, now) {
  const { incident, members } = cluster;
  const facts = [cluster.profile, !cluster.stale && `${members.up}/${members.total} up`, ...labelsOf(cluster)];
  const quiet = clusterTone(cluster) === 'good' && !incident && !inMaintenance(cluster) && !cluster.reservations.length;
  return html`<li class="cluster-row ${quiet ? 'quiet' : ''} ${pages(cluster) ? 'paging' : ''}">
    <div class="state">${clusterBadge(cluster)}</div>
    <div class="identity"><b>${clusterLink(cluster.name)}</b> <small>${facts.filter(Boolean).join(' · ')}</small></div>
    <div class="leaders" title="Leader">${names(cluster.leaders) || '–'}</div>
    <div class="gist">
      ${incident
        ? html`${severityTone(incident.severity) === 'bad' ? openBadge(incident, cluster) : nothing} <a href=${incidentUrl(incident.id)}>${keepUnits(incident.title)}</a>
            <small>${incidentAge(incident, now)}</small>`
        : html`<small>${quorumText(cluster)}</small>`}
      ${causeTexts(cluster, lostHosts).map((text) => html`<div><small>${text}</small></div>`)}
      ${acknowledgedBadge(incident?.acknowledgement)}
      ${inMaintenance(cluster) ? badge('info', 'Maintenance') : nothing} ${reservedBadge(cluster.reservations)}
    </div>
    ${availabilityCell(own?.availability['24h'], '24 hours')} ${availabilityCell(own?.availability['30d'], '30 days')}
    <div class="day">${strip(series, STATUS_LEGEND, stripSummary(own))}</div>
  </li>`;
}
