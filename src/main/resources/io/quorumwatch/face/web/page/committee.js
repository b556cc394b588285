// One cluster: its members, who is linked to whom, and what its judges find.

import { html, nothing } from './lit-html.js';
import { restartAdvice } from './agent.js';
import { byName, figure, moment, ofWhom, span, statusBadge, timed, together } from './words.js';

/** What was answered about restarts, by cluster and member; an advice is good for the moment in which it was given. */
const advices = new Map();
const ADVICE_SHOWN = 15_000;

/** Everything about a cluster but its rounds. */
export const committee = (cluster, now, changed) =>
  html`<section class="card" id="committee">
    <h2>${cluster.name} ${statusBadge(cluster.status)} <small>${cluster.profile}</small></h2>
    <p>${margin(cluster)}</p>
    <ul class="members">${[...cluster.members].sort(inOrder).map((member) => tile(cluster, member, now, changed))}</ul>
    ${links(cluster)} ${findings(cluster, now)}
  </section>`;

const inOrder = (one, other) => byName(one.name, other.name);

function margin({ looked, votes, quorum_lost: lost, failure_tolerance: tolerance }) {
  if (!looked) {
    return 'Waiting for the first scrape.';
  }
  if (votes === 0) {
    return nothing;
  }
  if (lost) {
    return html`<b>Quorum is lost.</b>`;
  }
  if (tolerance === null) {
    return 'Failure tolerance is unknown.';
  }
  return tolerance === 0 ? html`<b>One more failure will lose quorum.</b>` : `Tolerates ${tolerance} failure${tolerance === 1 ? '' : 's'}.`;
}

function tile(cluster, member, now, changed) {
  const lag = cluster.lag[member.name];
  const part = member.state === 'unknown' ? 'up' : member.state; // Not everybody has a part in a committee.
  const state = member.up ? part : (member.failure ?? 'not scraped yet');
  const affected =
    cluster.findings.some((finding) => finding.state === 'firing' && finding.subject === member.name) ||
    (cluster.leaders.length > 1 && cluster.leaders.includes(member.name));
  return html`<li class="member ${member.up ? part : 'down'} ${affected ? 'affected' : ''}">
    <b>${member.name}</b> <span class="state">${state.replaceAll('_', ' ')}</span>
    <dl>
      ${entry('role', member.role)} ${entry('commit', member.signals['commit-index'])}
      ${lag?.entries ? entry('behind', `${figure(lag.entries)} entries`) : nothing} ${member.up ? entry('peers', member.signals.bonds) : nothing}
      ${member.up ? nothing : entry('last seen', member.last_seen_at ? `${span(now - Date.parse(member.last_seen_at))} ago` : 'never')}
    </dl>
    ${member.error ? html`<p class="error">${member.error}</p>` : nothing}
    ${member.up ? restart(cluster.name, member.name, now, changed) : nothing}
  </li>`;
}

const entry = (name, value) => (value === undefined ? nothing : html`<dt>${name}</dt><dd>${figure(value)}</dd>`);

function restart(cluster, member, now, changed) {
  const key = JSON.stringify([cluster, member]);
  const advice = advices.get(key);
  const question = async () => {
    let text;
    try {
      text = inWords(await restartAdvice(cluster, member));
    } catch (failure) {
      text = failure.message;
    }
    advices.set(key, { text, at: now });
    changed();
  };
  // The button stays: whoever pressed it by key goes on from there.
  return html`<button aria-label="Safe to restart? ${member}" @click=${question}>Safe to restart?</button>
    <p role="status">${advice && now - advice.at < ADVICE_SHOWN ? advice.text : nothing}</p>`;
}

const inWords = (advice) => `${advice.safe ? 'Yes' : 'No'}. ${advice.message}`;

/** Each row is what a member says of its links; a link may be up on one side only. */
function links(cluster) {
  const linked = ({ name }) => cluster.links[name] || Object.values(cluster.links).some((peers) => name in peers);
  // Select by role, so that a member that was never reached still gets a row.
  const roles = new Set(cluster.members.filter(linked).map((member) => member.role));
  const names = cluster.members
    .filter((member) => roles.has(member.role))
    .map((member) => member.name)
    .sort(byName);
  return names.length > 1
    ? html`<details open>
        <summary>Peer connections</summary>
        <div class="wide">
          <table class="links">
            <thead><tr><td></td>${names.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
            <tbody>${names.map((name) => html`<tr><th scope="row">${name}</th>${names.map((peer) => link(cluster, name, peer))}</tr>`)}</tbody>
          </table>
        </div>
      </details>`
    : nothing;
}

function link(cluster, name, peer) {
  if (name === peer) {
    return html`<td class="self"></td>`;
  }
  const up = cluster.links[name]?.[peer];
  const [kind, sign, words] =
    up === undefined ? ['unknown', '?', 'has no data on its connection to'] : up ? ['good', '✓', 'is connected to'] : ['bad', '✕', 'is not connected to'];
  return html`<td class=${kind} title="${name} ${words} ${peer}">${sign}</td>`;
}

function findings(cluster, now) {
  if (!cluster.findings.length) {
    return html`<p>All available checks pass.</p>`;
  }
  const wrong = cluster.findings.filter((finding) => finding.state !== 'unknown');
  const unknown = cluster.findings.filter((finding) => finding.state === 'unknown');
  return html`
    ${wrong.length ? html`<h3>Active conditions</h3>${wide(wrong.sort(firingFirst).map((finding) => found(finding, now)))}` : nothing}
    ${unknown.length
      ? html`<details>
          <summary>Not evaluated (${unknown.length})</summary>
          ${wide(together(unknown, ({ condition, reason }) => [condition, reason]).map(notJudged))}
        </details>`
      : nothing}
  `;
}

const firingFirst = (one, other) => one.state.localeCompare(other.state); // Before "pending" in the alphabet, too.

const wide = (rows) => html`<div class="wide"><table><tbody>${rows}</tbody></table></div>`;

const found = (finding, now) =>
  html`<tr class=${finding.state}>
    <td>${finding.state}</td>
    <td><b>${finding.condition}</b>${ofWhom([finding.subject])}</td>
    <td>${moment(finding.since, now)}</td>
    <td><small>${timed(evidence(finding.evidence), now)}</small></td>
  </tr>`;

const notJudged = (findings) =>
  html`<tr>
    <td><b>${findings[0].condition}</b>${ofWhom(findings.map((finding) => finding.subject))}</td>
    <td>${findings[0].reason.replaceAll('-', ' ')}</td>
  </tr>`;

const evidence = (figures) =>
  Object.entries(figures)
    .map(([name, value]) => `${name.replaceAll('_', ' ')}: ${figure(value)}`)
    .join(' · ');
