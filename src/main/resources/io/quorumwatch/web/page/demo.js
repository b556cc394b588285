// @ts-check
// Fault injection for the simulated cluster of `quorumwatch demo`.

/** @import { Fault } from './types.js' */
import { html, nothing } from './lit-html.js';
import { ApiError, clearCache, messageOf, request } from './api.js';
import { names } from './format.js';
import { redraw } from './routes.js';

const FAULTS = 'api/v1/demo/faults';

/** The faults that need no knowledge of zipnet. The others open on request. */
const BASIC = ['kill', 'restart', 'pause', 'partition'];

let outcome = '';

/** @param {Promise<string>} action */
async function report(action) {
  outcome = await action.catch((failure) => {
    // The next refresh that succeeds shows that the agent is back.
    addEventListener('loaded', () => (outcome = outcome === messageOf(failure) && !(failure instanceof ApiError) ? '' : outcome), { once: true });
    return messageOf(failure);
  });
  clearCache();
  redraw();
  dispatchEvent(new Event('refresh'));
}

/** @param {Fault} fault */
const inject = ({ fault, label, expectation }) =>
  report(request(`${FAULTS}/${fault}`, 'POST').then(({ members }) => `${label}${members.length ? ` (${names(members)})` : ''}. ${expectation}.`));

const repair = () => report(request(FAULTS, 'DELETE').then(() => 'The faults are repaired. An incident closes once the committee has been stable.'));

const clear = () => report(request(`${FAULTS}?reset=true`, 'DELETE').then(() => 'The demo has started again with a healthy committee.'));

/** The second click of a double click would hit another server. @param {() => unknown} action */
const oncePerClick = (action) => (/** @type {MouseEvent} */ event) => event.detail > 1 || action();

/** @param {Fault} fault */
const faultButton = (fault) =>
  html`<button name=${fault.fault} class=${fault.active.length ? 'active' : ''} @click=${oncePerClick(() => inject(fault))}>
    ${fault.label}${fault.active.length ? ' (active)' : ''}
  </button>`;

/** @param {Fault[] | null} faults */
export function demoControls(faults) {
  if (!faults) {
    return nothing;
  }
  return html`<section class="demo" aria-label="Demo">
    <p>This demo simulates <b>zipnet</b>, an anonymous broadcast network that needs every server to finish a round of messages.</p>
    <div class="buttons">
      ${faults.filter(({ fault }) => BASIC.includes(fault)).map(faultButton)}
      <button name="repair" @click=${repair}>Repair the faults</button>
    </div>
    <p role="status">${outcome}</p>
    <details>
      <summary>More faults, and a new start</summary>
      <div class="buttons">
        ${faults.filter(({ fault }) => !BASIC.includes(fault)).map(faultButton)}
        <button name="clear" @click=${oncePerClick(clear)}>Clear all, with the history</button>
      </div>
    </details>
  </section>`;
}
