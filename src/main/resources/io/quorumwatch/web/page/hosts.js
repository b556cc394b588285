// @ts-check
// The hosts with their members, and the advice for one of them on request.

/** @import { ClusterSummary, Host, HostAdvice, HostList, HostMember, Page } from './types.js' */
import { html, nothing } from './lit-html.js';
import { adviceBadge, whileCurrent } from './advice.js';
import { messageOf, nullOn, request } from './api.js';
import { lostHeadline } from './explanations.js';
import { byName, capitalise, count, names } from './format.js';
import { headline } from './headline.js';
import { currentRoute, hostUrl, redraw, setSearch } from './routes.js';
import { stepText } from './step.js';
import { badge, clusterLink, clusterLinks, messagePage, notice, table, time } from './widgets.js';

const MAX_ROWS = 500;

/** The page cannot see every change that would alter an answer. */
const ANSWER_SHOWN_MS = 15_000;

/**
 * `states` are those of all clusters when the host was asked for.
 * @typedef {{states: Map<string, string>, advice?: HostAdvice, receivedAt?: number, failure?: string, outdated?: boolean}} Check
 */

/** By host. @type {Map<string, Check>} */
const checks = new Map();

// Other views do not notice what outdates an answer.
addEventListener('hashchange', () => checks.clear());

/** Only an open incident can show a lost host. @param {ClusterSummary[]} clusters @returns {Promise<Host[]>} */
export async function fetchLostHosts(clusters) {
  /** @type {HostList | null} */
  const list = clusters.some(({ incident }) => incident) ? await request('api/v1/hosts?lost').catch(nullOn(503)) : null;
  return list?.hosts ?? [];
}

/** @param {ClusterSummary[]} clusters @param {string} selected a host, or empty for all @returns {Promise<Page>} */
export async function hostsPage(clusters, selected) {
  /** @type {HostList | null} */
  const list = await request('api/v1/hosts').catch(nullOn(503));
  if (!list) {
    return messagePage('The hosts are not known yet', 'The agent is starting, busy, or has not joined its fleet.');
  }
  const hosts = list.hosts.filter(({ host, names: all }) => !selected || host === selected || all.includes(selected)).sort(urgentFirst);
  if (selected && !hosts.length) {
    return messagePage('Host not found', `No member is known to run on ${selected}.`);
  }
  const states = statesOf(clusters, list.hosts);
  return {
    title: selected || 'Hosts',
    render(now) {
      hosts.forEach((host) => markIfOutdated(host, states));
      const filter = currentRoute().query.get('q') ?? '';
      const matching = hosts.filter((host) => matches(host, filter));
      const lost = matching.filter((host) => host.lost);
      const rows = matching.slice(0, MAX_ROWS).map((host) => [
        html`<b><a href=${hostUrl(host.host)}>${host.host}</a></b> <small class="line">${names(host.names.filter((name) => name !== host.host))}</small>`,
        html`<ul>${host.members.map((member) => memberItem(member))}</ul>`,
        stateCell(host, now),
        adviceCell(host.host, states, now),
      ]);
      return html`${lost.length ? headline(lostHeadline(lost, clusters), now) : html`<div class="heading"><h1>${selected || 'Hosts'}</h1></div>`}
        <section class="card hosts">
          ${selected ? html`<a href="#/hosts">All hosts</a>` : searchBar(filter, rows.length, hosts.length)}
          ${rows.length ? table(['Host', 'Members', 'State', 'Safe to restart'], rows) : html`<p>No host was found.</p>`}
        </section>
        ${selected ? nothing : unplaced(list)}`;
    },
  };
}

/** @param {Host} a @param {Host} b */
const urgentFirst = (a, b) => Number(!a.lost) - Number(!b.lost) || Number(!a.reservation) - Number(!b.reservation) || byName(a.host, b.host);

/** @param {Host} host @param {string} filter */
function matches({ host, names: all, members, reservation }, filter) {
  const text = [host, ...all, ...members.flatMap(({ cluster, member }) => [cluster, member]), reservation?.holder].join(' ').toLowerCase();
  return filter.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}

/** @param {string} filter @param {number} shown @param {number} total */
const searchBar = (filter, shown, total) =>
  html`<div class="toolbar">
    <input type="search" aria-label="Filter hosts" placeholder="Host, cluster, member or holder" .value=${filter}
      @input=${(/** @type {{target: HTMLInputElement}} */ event) => setSearch(event.target.value)}>
    <small role="status">${shown} of ${count(total, 'host')}</small>
  </div>`;

/** @param {HostMember} member */
const memberItem = ({ cluster, member, leads, serving }) =>
  html`<li>${clusterLink(cluster)} ${member} ${leads ? badge('info', 'Leader') : nothing} ${serving ? nothing : badge('warning', 'Not seen serving')}</li>`;

/** @param {Host} host @param {number} now */
function stateCell({ lost, reservation, members }, now) {
  if (!lost && !reservation) {
    return members.every(({ serving }) => serving) ? badge('good', 'Serving') : badge('warning', 'Affected');
  }
  const held = reservation?.state === 'held';
  return html`${lost ? html`${badge('bad', 'Lost')} <small class="line">since ${time(lost.since, now)}</small>` : nothing}
    ${reservation
      ? html`${badge('info', held ? 'Reserved' : 'Released')}
          <small class="line">by ${reservation.holder}${held ? '' : ', and reserved until it serves, at most'} until ${time(reservation.until, now)}</small>`
      : nothing}`;
}

/** @param {HostList} list */
const unplaced = ({ members_without_host: members, unknown_clusters: unknown }) => [
  members.length ? notice('unknown', `The host of ${names(members.map(({ cluster, member }) => `${member} in ${cluster}`))} is not known.`) : nothing,
  unknown.length ? notice('unknown', html`The members of ${clusterLinks(unknown)} are not known.`) : nothing,
];

/** What the agent has reported of each cluster, as a text to compare. @param {ClusterSummary[]} clusters @param {Host[]} hosts */
function statesOf(clusters, hosts) {
  const states = new Map(
    clusters.map(({ name, status, stale, leaders, members, findings, failure_tolerance: tolerance, reservations, incident }) => [
      name,
      JSON.stringify([status, stale, leaders, members, findings.firing, tolerance, reservations, incident?.title]),
    ]),
  );
  for (const { members, reservation } of hosts) {
    members.forEach((member) => states.set(member.cluster, states.get(member.cluster) + JSON.stringify([member, reservation])));
  }
  return states;
}

/** Withdraws an answer for good once a cluster that it rests on has changed. @param {Host} host @param {Map<string, string>} states */
function markIfOutdated({ host, members }, states) {
  const check = checks.get(host);
  if (check?.advice) {
    const clusters = [...members.flatMap(({ cluster, store }) => [cluster, store ?? cluster]), ...check.advice.unplaced.map(({ cluster }) => cluster)];
    check.outdated ||= Date.now() - (check.receivedAt ?? 0) > ANSWER_SHOWN_MS || clusters.some((name) => states.get(name) !== check.states.get(name));
  }
}

/** @param {string} host @param {Map<string, string>} states */
async function ask(host, states) {
  const running = checks.get(host);
  if (running && !running.advice && !running.failure) {
    return;
  }
  /** @type {Check} */
  const check = { states };
  checks.set(host, check);
  redraw();
  try {
    check.advice = await request(`api/v1/hosts/${encodeURIComponent(host)}/safe-to-restart`);
    check.receivedAt = Date.now();
  } catch (failure) {
    check.failure = messageOf(failure);
  }
  redraw();
}

/** @param {string} host @param {Map<string, string>} states @param {number} now */
function adviceCell(host, states, now) {
  const check = checks.get(host);
  return html`<button aria-label="Check whether ${host} is safe to restart" @click=${() => ask(host, states)}>Check</button>
    <div class="advice" role="status">${check ? answer(check, now) : nothing}</div>`;
}

/** @param {Check} check @param {number} now */
function answer({ advice, failure, outdated }, now) {
  if (!advice) {
    return failure ? html`${badge('unknown', 'Unknown')} <small>${capitalise(failure)}.</small>` : html`<small>Checking…</small>`;
  }
  if (outdated) {
    return html`<small>The answer is out of date. Check again.</small>`;
  }
  return whileCurrent(html`${adviceBadge(advice.safe, advice.safe && Boolean(advice.reservation))} <small>at ${time(advice.generated_at, now)}</small>
    ${advice.message.split('\n').map((line) => html`<small class="line">${stepText(line, now)}</small>`)}`);
}
