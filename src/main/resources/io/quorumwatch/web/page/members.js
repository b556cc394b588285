// @ts-check
// The members of a cluster, each with the restart advice that came in the same response.

/** @import { Cluster, Member, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { adviceBadge, adviceDetails, whileCurrent } from './advice.js';
import { byName, capitalise, duration, label, quantity } from './format.js';
import { appliesTo } from './maintenance.js';
import { badge, table, time } from './widgets.js';

/** @param {Cluster} cluster @param {Member} member @returns {[Tone, string]} */
export function memberStatus(cluster, { name, up, failure, state, serving }) {
  if (!up) {
    return failure ? ['bad', failure === 'refused' ? 'Down' : 'Scrape failed'] : ['unknown', 'Not scraped'];
  }
  const text = state === 'unknown' ? 'Up' : label(cluster.terms[state] ?? state);
  if (state === 'hung' || (cluster.leaders.length > 1 && cluster.leaders.includes(name))) {
    return ['bad', text];
  }
  const firing = cluster.findings.some((finding) => finding.state === 'firing' && finding.subject === name);
  return [firing || serving?.state === 'not-serving' || !['leader', 'follower', 'unknown'].includes(state) ? 'warning' : 'good', text];
}

/** @param {Cluster} cluster @param {number} now */
export function memberTable(cluster, now) {
  const { terms } = cluster;
  const members = [...cluster.members].sort((a, b) => Number(b.in_group) - Number(a.in_group) || byName(a.name, b.name));
  const severalRoles = members.some(({ role }) => role !== members[0].role);
  /** @param {Member} member @param {number | null | undefined} value */
  const current = (member, value) => (member.up && typeof value === 'number' ? quantity(value) : null);
  /** @type {[string, (member: Member) => unknown][]} */
  const columns = [
    ['Name', (member) => html`<b>${member.name}</b> <small class="address">${member.address}</small>`],
    ['State', (member) => stateCell(cluster, member, now)],
    ['Service', ({ serving }) => serving && servingCell(serving, now)],
    ['Role', (member) => (severalRoles ? member.role : null)],
    [terms.index, (member) => current(member, member.signals['commit-index'])],
    ['Lag', (member) => current(member, cluster.lag[member.name]?.entries)],
    [terms.links, (member) => current(member, member.signals.bonds)],
    ['Safe to restart', (member) => restartCell(cluster, member, now)],
  ];
  const used = columns.filter(([, cell]) => members.some(cell));
  return html`<section class="card members">
    <div class="heading">
      <h2>${capitalise(terms.members)}</h2>
      <small class="aside">Each answer is for one restart, as of the latest scrape. Run <code>quorumwatch safe-to-restart</code> just before it.</small>
    </div>
    ${members.length
      ? table(used.map(([heading]) => capitalise(heading)), members.map((member) => used.map(([, cell]) => cell(member) ?? '–')))
      : html`<p>No ${terms.members} were discovered.</p>`}
  </section>`;
}

/** @param {Cluster} cluster @param {Member} member @param {number} now */
function stateCell(cluster, member, now) {
  const { name, failure, error, last_seen_at: seen } = member;
  const silenced = cluster.maintenance.find((window) => appliesTo(window, cluster.name) && (!window.members.length || window.members.includes(name)));
  const lastSeen = seen ? `last seen ${duration(now - Date.parse(seen))} ago` : 'not reached since the agent started';
  return html`${badge(...memberStatus(cluster, member))} ${silenced ? badge('info', silenced.source === 'reservation' ? 'Planned restart' : 'Maintenance') : nothing}
    ${failure ? html`<small class="line">${label(failure)}${error && ` (${error})`}, ${lastSeen}</small>` : nothing}`;
}

/** @param {NonNullable<Member['serving']>} serving @param {number} now */
function servingCell({ state, reason, since }, now) {
  if (state === 'not-serving' && reason === 'down') {
    return html`${badge('bad', 'Down')} ${since ? html`<small class="line">Since ${time(since, now)}</small>` : nothing}`;
  }
  const status = state === 'serving' ? badge('good', 'Serving') : state === 'not-serving' ? badge('bad', 'Not serving') : badge('unknown', 'Unknown');
  return html`${status}
    ${reason ? html`<small class="line">${label(reason)}${since ? html` since ${time(since, now)}` : nothing}</small>` : nothing}`;
}

/** @param {Cluster} cluster @param {Member} member @param {number} now */
function restartCell(cluster, { name }, now) {
  const advice = cluster.advice?.[name];
  if (!advice) {
    return html`${badge('unknown', 'Unknown')} <small>An older agent watches this cluster.</small>`;
  }
  const reserved = advice.reason === 'reserved' && advice.blocking.includes(name);
  return html`<div class="advice">${whileCurrent(html`${adviceBadge(advice.safe, reserved)} ${adviceDetails(advice, now)}`)}</div>`;
}
