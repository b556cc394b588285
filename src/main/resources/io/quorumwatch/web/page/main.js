// @ts-check
// Polls the agent for the current page and renders it. After a failure the last data stays visible, marked as stale.

/** @import { Common, Page } from './types.js' */
import { render } from './lit-html.js';
import { cached, messageOf, request } from './api.js';
import { clusterPage } from './cluster.js';
import { fleetPage } from './fleet.js';
import { keepingFocus } from './focus.js';
import { headline } from './headline.js';
import { fetchLostHosts, hostsPage } from './hosts.js';
import { incidentPage } from './incident.js';
import { incidentListPage } from './incident-list.js';
import { layout, updateTab } from './layout.js';
import { maintenancePage } from './maintenance.js';
import { overviewPage } from './overview.js';
import { currentRoute } from './routes.js';
import { messagePage } from './widgets.js';

const STALE_AFTER_MS = 15_000;
const MANY_CLUSTERS = 50;

/** @type {import('./layout.js').State} */
const state = { common: null, page: null, failure: null, receivedAt: 0 };
let latestPoll = 0;
let timer = 0;
/** @type {number | null} */
let scrollTarget = null;

/** @type {Page} */
const startingPage = {
  title: 'Starting',
  render: (now) => headline({ tone: 'unknown', title: 'The agent is starting', facts: 'This page updates by itself once the agent has loaded its clusters.' }, now),
};

/** @returns {Promise<Common>} */
async function loadCommon() {
  const [overview, agent, maintenance, fleet, features] = await Promise.all([
    request('api/v1/clusters'),
    request('health/agent'),
    request('api/v1/maintenance'),
    request('api/v1/fleet'),
    cached('page/features.json', 60_000),
  ]);
  const lostHosts = await fetchLostHosts(overview.clusters);
  return { overview, agent, maintenance, fleet, lostHosts, faults: features.demo ? (await request('api/v1/demo/faults')).faults : null };
}

/** @param {Common} common @returns {Page | Promise<Page>} */
function loadPage(common) {
  const { section, id } = currentRoute();
  const { clusters, starting } = common.overview;
  if (starting) {
    return startingPage;
  }
  switch (section) {
    case 'clusters':
      return id || clusters.length === 1 ? clusterPage(common, id || clusters[0].name) : overviewPage(clusters, common.lostHosts);
    case 'incidents':
      return id ? incidentPage(common, id) : incidentListPage(clusters);
    case 'hosts':
      return hostsPage(clusters, id);
    case 'maintenance':
      return maintenancePage(common);
    case 'fleet':
      return fleetPage(common.fleet);
    default:
      return messagePage('Page not found', 'Check the address.');
  }
}

async function load() {
  const receivedAt = Date.now();
  const common = await loadCommon();
  return { common, page: await loadPage(common), failure: null, receivedAt };
}

async function poll() {
  clearTimeout(timer);
  const thisPoll = ++latestPoll;
  const update = await load().catch((failure) => ({ failure: messageOf(failure) }));
  if (thisPoll === latestPoll) {
    Object.assign(state, update);
    timer = setTimeout(poll, document.hidden || (state.common?.overview.clusters.length ?? 0) > MANY_CLUSTERS ? 5_000 : 2_000);
    if (!update.failure) {
      dispatchEvent(new Event('loaded'));
    }
    draw();
    restoreScroll();
  }
}

/** A page is empty while it loads, so the browser cannot restore its position after Back. */
function restoreScroll() {
  if (scrollTarget !== null && state.page) {
    scrollTo(0, scrollTarget);
    scrollTarget = null;
  }
}

function draw() {
  keepingFocus(() => render(layout(state), document.body));
  updateTab(state);
}

/** Data also ages without a failed request, for example while a laptop sleeps. */
function checkAge() {
  if (!document.hidden && state.common && Date.now() - state.receivedAt > STALE_AFTER_MS) {
    state.failure ??= 'waiting for a response';
    draw();
  }
}

addEventListener('redraw', draw);
addEventListener('refresh', poll);
history.scrollRestoration = 'manual';
addEventListener('click', () => history.replaceState({ scrollY }, ''), { capture: true });
addEventListener('hashchange', () => {
  scrollTarget = history.state?.scrollY ?? 0;
  state.page = null;
  draw();
  document.querySelector('main')?.focus({ preventScroll: true });
  poll();
});
document.addEventListener('visibilitychange', () => document.hidden || poll());
setInterval(checkAge, 1_000);
draw();
poll();
