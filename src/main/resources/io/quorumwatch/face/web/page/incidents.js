// What is wrong as a whole, why, and what to do next.

import { html, nothing } from './lit-html.js';
import { conditions } from './conditions.js';
import { moment, names, ofWhom, since, span, timed, together } from './words.js';

const IN_FULL = 3; // incidents; of more, the others are a line or two each until they are unfolded

/** The open incidents, the loudest first, as the agent orders them. */
export function openIncidents(incidents, now) {
  const open = incidents.filter((incident) => incident.state !== 'resolved');
  return html`<section aria-label="Open incidents">
    ${open.slice(0, IN_FULL).map((incident) => html`<article class="card incident ${incident.severity}">${headline(incident, now)} ${causes(incident, now)}</article>`)}
    ${open.length > IN_FULL ? html`<h2>And ${open.length - IN_FULL} more</h2>` : nothing}
    ${open.slice(IN_FULL).map((incident) =>
      folding(incident.id, `card incident ${incident.severity}`, headline(incident, now), () => causes(incident, now)),
    )}
  </section>`;
}

/** What somebody has unfolded. It stays with its incident when others come and go above it. */
const unfolded = new Set();

const folding = (key, kind, summary, content) =>
  html`<details
    class=${kind}
    ?open=${unfolded.has(key)}
    @toggle=${({ target }) => (target.open ? unfolded.add(key) : unfolded.delete(key))}
  >
    <summary>${summary}</summary>
    ${content()}
  </details>`;

/** What is over. */
export function pastIncidents(incidents, now) {
  const past = incidents.filter((incident) => incident.state === 'resolved');
  return past.length
    ? html`<details class="card">
        <summary>Resolved incidents (${past.length})</summary>
        ${past.map((incident) => pastIncident(incident, now))}
      </details>`
    : nothing;
}

/** Who has what, since when. An incident is opened a little after what it is about has begun. */
const headline = (incident, now) =>
  html`<h2>
      <span class="severity">${incident.severity}</span>
      <a href="#${encodeURIComponent(incident.watched)}">${incident.watched}</a>
      <small>${since(begun(incident), now)}</small>
    </h2>
    <ul class="findings">
      ${together(incident.findings, ({ condition, firing, held_back_by: by }) => [condition, firing, by]).map((findings) => finding(findings, now))}
    </ul>`;

const begun = ({ findings, opened_at: openedAt }) =>
  findings.filter((each) => each.firing).map((each) => each.since).sort()[0] ?? openedAt;

const causes = ({ id, causes: [first, ...others] }, now) =>
  html`${cause(first, now)}
  ${others.length
    ? folding(`${id} others`, '', `Other causes (${others.length})`, () => others.map((other) => cause(other, now)))
    : nothing}`;

/** Why nobody is told of a condition by itself. */
const HELD_BACK = {
  'planned-work': ', silenced by a maintenance window',
  'universe-incident': ', inhibited by universe-incident',
};

function finding(findings, now) {
  const [{ condition, firing, held_back_by: heldBackBy }] = findings;
  const earliest = findings.map((each) => each.since).sort()[0];
  return html`<li class=${firing ? 'firing' : 'calm'}>
    <b>${condition}</b>${ofWhom(findings.map((each) => each.subject))}
    <small>${firing ? since(earliest, now) : 'resolved'}${HELD_BACK[heldBackBy]}</small>
    <span class="meaning">${[...new Set(findings.map((each) => each.summary ?? conditions[condition]))].join('; ')}</span>
  </li>`;
}

/** No cause fits; its subjects are then where to look. */
const UNKNOWN = 'unknown';

const called = (name, subjects) =>
  name === UNKNOWN && subjects.length ? `unknown, check ${names(subjects)} first` : `${name}${ofWhom(subjects)}`;

const cause = ({ cause: name, subjects, likelihood, for: speaksFor, against, unknown, next, recovered }, now) =>
  html`<div class="cause">
    <h3><small>Cause</small> ${called(name, subjects)} <small>${name === UNKNOWN ? nothing : likelihood.replaceAll('_', ' ')}${recovered ? ', recovered' : nothing}</small></h3>
    ${facts('evidence', speaksFor, now)} ${facts('against', against, now)} ${facts('unknown', unknown, now)}
    ${next ? html`<p class="next"><b>Next</b> <span>${step(next)}</span></p>` : nothing}
  </div>`;

const facts = (kind, list, now) =>
  list.length ? html`<dl><dt>${kind}</dt>${list.map((fact) => html`<dd>${timed(fact, now)}</dd>`)}</dl>` : nothing;

/** Runbooks put commands in backticks. */
const COMMAND = /`([^`]+)`/;

/** A next step, each of whose commands can be copied by itself. */
const step = (next) =>
  next.split(COMMAND).map((part, index) =>
    index % 2 ? html`<code>${part}</code> <button aria-label="Copy ${part}" @click=${({ target }) => copy(target, part)}>Copy</button>` : part,
  );

async function copy(button, text) {
  try {
    await navigator.clipboard.writeText(text);
    button.textContent = 'Copied';
    setTimeout(() => (button.textContent = 'Copy'), 2_000);
  } catch {
    // Browsers allow it on https and on this machine only. What is selected can be copied by key.
    getSelection().selectAllChildren(button.previousElementSibling);
  }
}

const pastIncident = (incident, now) =>
  html`<article class="past">
    <b>${incident.watched}</b> ${moment(incident.opened_at, now)} for
    ${span(Date.parse(incident.resolved_at) - Date.parse(incident.opened_at))}:
    ${called(incident.causes[0].cause, incident.causes[0].subjects)}
    <small>${incident.conditions.join(', ')}</small>
  </article>`;
