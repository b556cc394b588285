// @ts-check
// The members of a cluster, with restart advice on request.

/** @import { Cluster, Member, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { clusterPath, messageOf, request } from './api.js';
import { byName, capitalise, duration, label, quantity } from './format.js';
import { appliesTo } from './maintenance.js';
import { redraw } from './routes.js';
import { badge, notice, table, time } from './widgets.js';

/** Advice holds only for the moment it was given, so it disappears. */
const ADVICE_SHOWN_MS = 15_000;

/** @type {{cluster: string, member: string, content: unknown, at: number} | null} */
let advice = null;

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
    ['Restart', (member) => (member.up ? restartCell(cluster.name, member.name) : null)],
  ];
  const used = columns.filter(([, cell]) => members.some(cell));
  return html`<section class="card members">
    <h2>${capitalise(terms.members)}</h2>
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

/** @param {string} cluster @param {string} member */
function restartCell(cluster, member) {
  const check = async () => {
    const content = await request(`${clusterPath(cluster)}/safe-to-restart?member=${encodeURIComponent(member)}`).then(
      adviceText,
      (failure) => `Unknown: ${messageOf(failure)}.`,
    );
    advice = { cluster, member, content, at: Date.now() };
    redraw();
  };
  const shown = advice?.cluster === cluster && advice.member === member && Date.now() - advice.at < ADVICE_SHOWN_MS;
  return html`<button aria-label="Safe to restart? ${member}" @click=${check}>Safe to restart?</button>
    <div class="advice" role="status">${shown ? advice?.content : nothing}</div>`;
}

/** The message ends with the warnings. @param {{safe: boolean, message: string, warnings: string[]}} advice */
const adviceText = ({ safe, message, warnings }) => [
  `${safe ? 'Yes' : 'No'}. ${message.replace(warnings.join(' '), '')}`,
  warnings.map((warning) => notice('warning', warning)),
];
