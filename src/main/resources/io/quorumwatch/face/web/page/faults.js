// Only in the demonstration: what can be done to the committee.

import { html, nothing } from './lit-html.js';
import { ask } from './agent.js';

let said = '';

/** A button for each fault; the agent picks whom it is done to. */
export function faults(demo, changed) {
  if (!demo) {
    return nothing;
  }
  const say = (question, words) => async () => {
    try {
      said = words(await question());
    } catch (failure) {
      said = failure.message;
    }
    changed();
  };
  const active = demo.faults.filter((fault) => fault.active.length);
  return html`<section class="card">
    <h2>Inject a fault <small>this cluster is simulated</small></h2>
    <p class="buttons">
      ${demo.faults.map(
        (fault) => html`<button
          title="${fault.description}. Expected: ${fault.expectation}"
          @click=${say(
            () => ask(`api/v1/demo/faults/${fault.fault}`, 'POST'),
            (done) => `${done.fault} ${done.members.join(', ')}. Expected: ${done.expectation}.`,
          )}
        >${fault.fault.replaceAll('-', ' ')}</button>`,
      )}
      <button class="heal" @click=${say(() => ask('api/v1/demo/faults', 'DELETE'), () => 'All faults cleared.')}>Clear all faults</button>
    </p>
    <p role="status">${said}</p>
    ${active.length
      ? html`<p>Active faults: ${active
          .map((fault) => `${fault.fault} ${fault.active.map((place) => place.members.join(', ')).join('; ')}`)
          .join(' · ')}</p>`
      : nothing}
  </section>`;
}
