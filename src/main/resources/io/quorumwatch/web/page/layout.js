// @ts-check
// The frame of every page: navigation, banners, footer and the browser tab.

/** @import { Common, Page, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { clock, duration, isLocalTime, label, names, toggleLocalTime, zoneName } from './format.js';
import { maintenanceNotices } from './maintenance.js';
import { currentRoute, redraw } from './routes.js';
import { SYMBOLS, badge, clusterTone, isStarting, notice, statusText, statusTone } from './widgets.js';

/** @typedef {{common: Common | null, page: Page | null, failure: string | null, receivedAt: number}} State */

/** @type {Record<string, string>} */
const AGENT_PROBLEMS = {
  lagging: 'Short of CPU, so results may be delayed',
  paused: 'It was not running for a while, so it checks every cluster again',
  'clock-jumped': 'Its clock jumped, so it checks every cluster again',
  joining: 'Joining the fleet',
  'cut-off': 'An agent cannot reach a cluster that another one can',
  'config-differs': 'The agents have different configurations',
  'most-looks-fail': 'Most scrapes fail',
  'not-looked-yet': 'Starting',
  'notifier-failing': 'Notification delivery is failing',
  'journal-unwritable': 'Cannot write the journal',
  'internal-error': 'A rule, diagnosis or message has an internal error',
};

const STARTUP = ['joining', 'not-looked-yet'];

/** @param {State} state */
export function layout(state) {
  const { common, page, failure } = state;
  const now = common ? Date.parse(common.overview.generated_at) : 0;
  return html`
    <header class="top">
      <a class="brand" href="#/">
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d="M12 5 4 19h16z" /><circle cx="12" cy="5" r="3.5" /><circle cx="4" cy="19" r="3.5" /><circle cx="20" cy="19" r="3.5" />
        </svg>
        Quorumwatch
      </a>
      ${navigation(common)}
      <span class="overall">
        ${common ? html`<small>Updated ${clock(now)} ${zoneName(now)}</small>` : nothing}
        <button name="local-time" aria-pressed=${isLocalTime()} @click=${switchZone}>Local time</button>
        <span role="status">${badge(...overall(state))}</span>
      </span>
    </header>
    ${isStale(state) ? staleBanner(state, now) : nothing}
    <main tabindex="-1" class=${isStale(state) ? 'stale' : ''}>
      ${common ? [agentNotices(common), maintenanceNotices(common.maintenance, now)] : nothing}
      ${page ? page.render(now) : html`<p class="empty">${failure ? 'This page could not be loaded.' : 'Loading…'}</p>`}
    </main>
    <footer>
      Quorumwatch ${common?.agent.details.version} · ${common?.agent.details.agent} · Times are ${zoneName(now)} ·
      <a href="health?pretty">Health</a> · <a href="metrics">Metrics</a> · <a href="openapi.yaml">API</a>
    </footer>
  `;
}

function switchZone() {
  toggleLocalTime();
  redraw();
}

/** @param {State} state */
const isStale = ({ common, failure }) => failure !== null || common?.agent.details.reason === 'stale';

/** @param {State} state @returns {[Tone, string]} */
function overall(state) {
  if (!state.common || isStale(state)) {
    return ['unknown', 'Unknown'];
  }
  const { status, starting, clusters } = state.common.overview;
  const checking = clusters.some(isStarting) && clusters.every((cluster) => isStarting(cluster) || clusterTone(cluster) === 'good');
  const down = clusters.filter((cluster) => cluster.down).length;
  if (down) {
    return ['bad', clusters.length > 1 ? `${down} down` : 'Down'];
  }
  return starting || checking ? ['unknown', 'Starting'] : [statusTone(status), statusText(status)];
}

/** @param {Common | null} common */
function navigation(common) {
  const current = currentRoute().section;
  /** @param {string} section */
  const link = (section, amount = 0) =>
    html`<a href="#/${section}" aria-current=${section === current ? 'page' : nothing}>
      ${label(section)} ${amount ? html`<span class="count">${amount}</span>` : nothing}
    </a>`;
  return html`<nav aria-label="Main">
    ${link('clusters')} ${link('hosts')} ${link('incidents', common?.overview.clusters.filter((cluster) => cluster.incident).length)}
    ${link('maintenance', common?.maintenance.windows.length)}
    ${common?.fleet.enabled ? link('fleet', common.fleet.problems.length) : nothing}
  </nav>`;
}

/** The age is outside the alert, so that a screen reader announces the banner once. @param {State} state @param {number} now */
const staleBanner = ({ common, failure, receivedAt }, now) =>
  html`<div class="stale-banner">
    <span role="alert">
      <b>${common ? 'This data is stale.' : 'No data.'}</b>
      ${failure ? `Cannot get an update from the agent: ${failure}.` : 'The agent has stopped evaluating health.'}
    </span>
    ${common && failure ? `Last update at ${clock(now)} ${zoneName(now)}, ${duration(Date.now() - receivedAt)} ago. Retrying.` : nothing}
  </div>`;

/** @param {Common} common */
function agentNotices({ agent, overview }) {
  const explained = overview.clusters.some((cluster) => cluster.incident) ? 'most-looks-fail' : null;
  const stale = overview.clusters.filter((cluster) => cluster.stale).map((cluster) => cluster.name);
  return [
    stale.length ? notice('unknown', html`<b>No current data</b> for ${names(stale, 3)}.`) : nothing,
    Object.values(agent.components)
      .filter(({ status, reason }) => status !== 'ready' && reason !== explained && reason !== 'stale')
      .map(({ status, reason = status, details }) =>
        notice(STARTUP.includes(reason) ? 'unknown' : 'warning', html`<b>Agent: ${AGENT_PROBLEMS[reason] ?? label(reason)}.</b> ${details?.error ?? details?.lost?.join(', ')}`),
      ),
  ];
}

/** Shows the overall status in the tab's title and icon. @param {State} state */
export function updateTab(state) {
  const [tone] = overall(state);
  document.title = `${SYMBOLS[tone]} ${isStale(state) ? 'Stale' : (state.page?.title ?? 'Loading')} · Quorumwatch`;
  const colour = getComputedStyle(document.body).getPropertyValue(`--${tone}`);
  const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="4" fill="${colour}"/></svg>`;
  document.getElementById('icon')?.setAttribute('href', `data:image/svg+xml,${encodeURIComponent(icon)}`);
}
