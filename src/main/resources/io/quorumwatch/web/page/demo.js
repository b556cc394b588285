// @ts-check
// Fault injection for the simulated cluster of `quorumwatch demo`.

import { html, nothing } from './lit-html.js';
import { messageOf, request } from './api.js';
import { label, names } from './format.js';
import { redraw } from './routes.js';

let outcome = '';

/** @param {Promise<string>} action */
async function report(action) {
  outcome = await action.catch(messageOf);
  redraw();
}

/** @param {string} fault */
const inject = (fault) => report(request(`api/v1/demo/faults/${fault}`, 'POST').then(({ expectation }) => `Expected: ${expectation}.`));

const clear = () => report(request('api/v1/demo/faults', 'DELETE').then(() => 'All faults cleared.'));

/** @param {import('./types.js').Fault[] | null} faults */
export function demoControls(faults) {
  if (!faults) {
    return nothing;
  }
  const active = faults.flatMap((each) => each.active.map(({ members }) => `${each.fault} ${names(members)}`.trim()));
  return html`<section class="demo" aria-label="Demo">
    <b>Simulate a fault</b>
    ${faults.map(({ fault, description }) => html`<button name=${fault} title=${description} @click=${() => inject(fault)}>${label(fault)}</button>`)}
    <button name="clear" @click=${clear}><b>Clear all</b></button>
    <small role="status">${active.length ? `Active: ${active.join('; ')}. ` : ''}${outcome}</small>
  </section>`;
}
