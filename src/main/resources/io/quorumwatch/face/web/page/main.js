// The page: asks the agent each second and draws what it says, the worst at the top.

import { html, nothing, render } from './lit-html.js';
import { Agent } from './agent.js';
import { clusterList, worstFirst } from './clusters.js';
import { committee } from './committee.js';
import { faults } from './faults.js';
import { openIncidents, pastIncidents } from './incidents.js';
import { drawRounds, rounds } from './rounds.js';
import { moment, names, since, span, statusBadge, together, tone } from './words.js';

/** The cluster in the address bar, or that of the first incident on the page, or the worst. */
function choose(clusters, incidents) {
  const asked = clusters.find((cluster) => `#${encodeURIComponent(cluster.name)}` === location.hash);
  const first = incidents.find((incident) => incident.state !== 'resolved');
  return (asked ?? clusters.find((cluster) => cluster.name === first?.watched) ?? worstFirst(clusters)[0])?.name;
}

const agent = new Agent(choose, draw);

function draw() {
  const { picture, failure } = agent;
  if (!picture) {
    render(html`<main><p class="lost">Cannot reach the agent: ${failure}</p></main>`, document.body);
    return;
  }
  const now = agent.now();
  const { overview, itself, incidents, blindSpots, cluster } = picture;
  // What was ready when the agent fell silent need not be so any more.
  const status = failure ? 'unreachable' : overview.status;
  render(
    html`
      ${header(status, itself, incidents, now)}
      ${failure
        ? html`<p class="lost" role="alert">
            <b>No response from the agent for ${span(now - Date.parse(overview.generated_at))}</b> (${failure}).
            The data below is stale.
          </p>`
        : nothing}
      <main class=${failure ? 'old' : ''}>
        ${openIncidents(incidents, now)} ${clusterList(overview.clusters, cluster?.name, draw)}
        ${cluster ? committee(cluster, now, draw) : html`<p class="card">No clusters are configured.</p>`}
        ${cluster ? rounds(cluster, picture.rounds, now) : nothing} ${faults(picture.faults, () => agent.look())}
        ${pastIncidents(incidents, now)} ${blind(blindSpots)}
      </main>
      <footer>
        Quorumwatch ${itself.details.version} · <a href="health?pretty">health</a> · <a href="metrics">metrics</a> ·
        <a href="openapi.yaml">API</a>
      </footer>
    `,
    document.body,
  );
  drawRounds(picture.rounds, now);
  announce(status);
}

/** What the agent says of itself, unless it is about the members: an incident says that better. */
const troubles = ({ components }, incidents) =>
  Object.values(components).filter(
    ({ status, reason }) =>
      status !== 'ready' && !(reason === 'most-looks-fail' && incidents.some(({ state }) => state !== 'resolved')),
  );

const trouble = ({ reason, details: { error, lost } = {}, since: begun }, now) =>
  html`<p class="itself">Agent: <b>${reason}</b> ${error ?? lost?.join(', ')} ${since(begun, now)}</p>`;

const header = (status, itself, incidents, now) =>
  html`<header>
    <h1>Quorumwatch <span role="status">${statusBadge(status)}</span></h1>
    <span>${itself.details.agent}</span>
    ${moment(new Date(now).toISOString(), now)} UTC
    ${troubles(itself, incidents).map((component) => trouble(component, now))}
  </header>`;

const blind = (spots) =>
  spots.length
    ? html`<details class="card">
        <summary>Blind spots</summary>
        <div class="wide"><table>
          <tbody>${together(spots, ({ watched, conditions, reason, remedy }) => [watched, conditions, reason, remedy]).map(
            (same) => html`<tr>
              <td><b>${same[0].conditions.join(', ')}</b></td>
              <td>${same[0].watched}<br><small>${names(same.map((spot) => spot.member))}</small></td>
              <td>${same[0].reason}<br><small>${same[0].remedy}</small></td>
            </tr>`,
          )}</tbody>
        </table></div>
      </details>`
    : nothing;

const COLOURS = { good: '%232e9e5b', warning: '%23d99a00', bad: '%23d83a3a' };

/** The tab tells it too, for those who look at something else. */
function announce(status) {
  document.title = `${status.replaceAll('_', ' ')} · Quorumwatch`;
  document.getElementById('icon').href =
    `data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 8 8'><circle cx='4' cy='4' r='4' fill='${COLOURS[tone(status)]}'/></svg>`;
}

// Who chooses a cluster wants to see it, however much stands above it.
addEventListener('hashchange', async () => {
  await agent.look();
  document.getElementById('committee')?.scrollIntoView();
});
agent.look();
