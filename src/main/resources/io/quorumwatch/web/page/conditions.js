// @ts-check
// The conditions of a cluster that are active, unknown or inactive, and the client checks that pass.

/** @import { BlindSpot, Cluster, Finding, Verdict } from './types.js' */
import { html, nothing } from './lit-html.js';
import { capitalise, groupBy, label, names, quantity } from './format.js';
import { badge, openBadge, severityRank, table, time } from './widgets.js';

/** Describes findings that share a summary. @param {Finding[]} findings */
export function findingText(findings) {
  const summary = findings[0].summary ?? label(findings[0].condition);
  const subjects = names(findings.map(({ subject }) => subject));
  if (summary.startsWith(`${subjects} `)) return summary;
  return capitalise(!subjects || summary.split(' ').includes(subjects) ? summary : `${summary}: ${subjects}`);
}

/** @param {Finding} a @param {Finding} b */
const worstFirst = (a, b) => severityRank(b.severity) - severityRank(a.severity) || a.since.localeCompare(b.since);

/** A condition pages only if its incident does. @param {Finding} finding @param {Cluster} cluster */
const conditionBadge = ({ severity }, cluster) => openBadge({ pages: true, ...cluster.incident, severity, recovering: false }, cluster);

/** @param {Cluster} cluster @param {number} now */
export function conditions(cluster, now) {
  // During its recovery period, this warning would contradict the outage that it warned of.
  const findings = cluster.findings.filter(({ condition }) => condition !== 'quorum-margin' || !(cluster.down || cluster.quorum_lost));
  /** @param {Verdict['state']} state */
  const groups = (state) =>
    groupBy(
      findings.filter((finding) => finding.state === state).sort(worstFirst),
      ({ summary, severity, reason }) => [summary, severity, reason],
    );
  const active = [...groups('firing'), ...groups('pending')];
  const unknown = groups('unknown');
  return html`<section class="card findings">
    <h2>Conditions</h2>
    ${active.length ? nothing : html`<p>None is firing.</p>`}
    <ul class="conditions">
      ${active.map(
        (group) => html`<li>
          <span>${group[0].state === 'firing' ? conditionBadge(group[0], cluster) : badge('unknown', 'Pending')}</span>
          <span title=${group[0].condition}>${findingText(group)} <small>since ${time(group[0].since, now)}</small></span>
        </li>`,
      )}
    </ul>
    ${unknown.length
      ? html`<details>
          <summary>Unknown conditions (${unknown.length})</summary>
          ${table(['Condition', 'Reason'], unknown.map((group) => [findingText(group), unknownReason(group[0].reason, cluster.terms)]))}
        </details>`
      : nothing}
    ${passingChecks(cluster)}
  </section>`;
}

/** @param {Cluster} cluster */
function passingChecks({ passing_conditions: ruledOut = [], passing_client_checks: checks = [] }) {
  return html`<ul class="passing">
      ${groupBy(checks, ({ kind }) => kind).map(
        (group) => html`<li>
          ${badge('good', `${label(group[0].kind)} check`)} ${names(group.map(({ member }) => member))}
          <small>within ${quantity(Math.max(...group.map(({ seconds }) => seconds)), 'seconds')}</small>
        </li>`,
      )}
    </ul>
    ${ruledOut.length
      ? html`<details class="passing">
          <summary>Inactive conditions (${ruledOut.length})</summary>
          <p>None of these conditions is true:</p>
          <p>${ruledOut.map((key) => html`${badge('good', key)} `)}</p>
        </details>`
      : nothing}`;
}

/** @param {string} reason @param {Cluster['terms']} terms */
const unknownReason = (reason, terms) =>
  ({
    'not-looked-yet': 'Not scraped yet',
    'needs-time': 'Needs more samples',
    'member-unseen': `The ${terms.member} is down`,
    'member-hidden': `The ${terms.member} does not respond`,
    'majority-unseen': 'No majority is reachable',
    'leader-unknown': `The ${terms.leader} is unknown`,
    'no-signal': 'The metric is not exported',
    'no-single-leader': `No single ${terms.leader}`,
  })[reason] ?? label(reason);

/** @param {BlindSpot[]} spots */
export function blindSpots(spots) {
  const rows = groupBy(spots, ({ reason, remedy }) => [reason, remedy]).map((group) => [
    html`${group[0].reason} <small>${names(group.map(({ member }) => member))}</small>`,
    group[0].remedy,
  ]);
  return rows.length
    ? html`<details class="card"><summary>Blind spots (${rows.length})</summary>${table(['Missing input', 'Remedy'], rows)}</details>`
    : nothing;
}
