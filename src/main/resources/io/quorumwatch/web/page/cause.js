// @ts-check
// The ranked causes of an incident, with their procedures and evidence. They are further reading, and never the headline.

/** @import { Cause, Incident } from './types.js' */
import { html, nothing } from './lit-html.js';
import { label, names } from './format.js';
import { stepText, withTimes } from './step.js';

/** The API starts the step of a resolved incident with this, which the headline already says. */
const RESOLVED = /^The incident is resolved\.\s*/;

/** @param {Incident} incident @param {number} now */
export const possibleCauses = (incident, now) =>
  html`<section class="card causes">
    <h2>Possible causes</h2>
    ${incident.causes.map(
      (cause) => html`<details>
        <summary>${causeTitle(cause)} <small>${likelihood(cause)}</small></summary>
        <p>${cause.summary}</p>
        ${procedure(incident, cause, now)} ${evidence(cause, now)}
      </details>`,
    )}
  </section>`;

/** @param {Cause} cause */
function causeTitle({ cause, subjects }) {
  const where = names(subjects, 3);
  return cause === 'unknown' ? `Cause unknown${where && `: check ${where} first`}` : `${label(cause)}${where && `: ${where}`}`;
}

/** @param {Cause} cause */
const likelihood = ({ cause, proven, likelihood: degree, recovered }) =>
  cause === 'unknown' ? '' : `${proven ? 'Proven' : `${label(degree)}, not proven`}${recovered ? ', recovered' : ''}`;

/** @param {Incident} incident @param {Cause} cause @param {number} now */
function procedure(incident, cause, now) {
  const next = cause.next.replace(RESOLVED, '');
  return next ? html`<div class="procedure"><h3>${incident.resolved_at ? 'Follow-up' : 'Procedure'}</h3><p>${stepText(next, now)}</p></div>` : nothing;
}

/** @param {Cause} cause @param {number} now */
const evidence = (cause, now) =>
  html`<div class="evidence">
    ${Object.entries({ Evidence: cause.for, 'Evidence against': cause.against, 'Not known': cause.unknown })
      .filter(([, facts]) => facts.length)
      .map(([heading, facts]) => html`<div><h3>${heading}</h3><ul>${facts.map((fact) => html`<li>${withTimes(fact, now)}</li>`)}</ul></div>`)}
  </div>`;
