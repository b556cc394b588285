// @ts-check
// The agents of a fleet, their disagreements and their assignments.

/** @import { Fleet, Page } from './types.js' */
import { html, nothing } from './lit-html.js';
import { count, duration, label, names } from './format.js';
import { badge, clusterLink, messagePage, notice, statusBadge, table } from './widgets.js';

/** @param {Fleet} fleet @returns {Page} */
export function fleetPage(fleet) {
  if (!fleet.enabled) {
    return messagePage('No fleet', 'This agent runs alone. Configure fleet: to share clusters between agents.');
  }
  const live = fleet.agents.filter(({ state }) => state === 'live');
  const disagreements = fleet.disagreements.flatMap(({ cluster, statuses }) =>
    Object.entries(statuses).map(([agent, status]) => [clusterLink(cluster), agent, statusBadge(status)]),
  );
  const assignments = [...fleet.assignments]
    .sort((a, b) => a.agents.length - b.agents.length)
    .map(({ cluster, agents }) => [clusterLink(cluster), names(agents) || badge('bad', 'Not watched')]);
  return {
    title: 'Fleet',
    render: (now) => html`
      <div class="heading"><h1>Fleet</h1><p>${count(live.length, 'live agent')} · ${count(fleet.replicas, 'replica')} per cluster</p></div>
      ${fleet.problems.map((problem) => notice('warning', problem))}
      <section class="card">
        <h2>Agents</h2>
        ${table(['Agent', 'State', 'Clusters', 'Version', 'Last seen'], fleet.agents.map((agent) => agentRow(fleet, agent, now)))}
      </section>
      ${disagreements.length
        ? html`<section class="card"><h2>Disagreements</h2>${table(['Cluster', 'Agent', 'Reported status'], disagreements)}</section>`
        : nothing}
      <section class="card"><h2>Assignments</h2>${table(['Cluster', 'Watched by'], assignments)}</section>
    `,
  };
}

/** @param {Fleet} fleet @param {Fleet['agents'][number]} agent @param {number} now */
function agentRow(fleet, agent, now) {
  const cutOff = fleet.cut_off.filter((each) => each.agent === agent.id).map(({ cluster }) => cluster);
  return [
    html`<b>${agent.id}</b> <small>${agent.self ? 'this agent' : ''}</small>`,
    html`${badge(agent.state === 'live' ? 'good' : 'warning', label(agent.state))}
      ${agent.config_differs ? html`${badge('warning', 'Configuration differs')} <small>${names(agent.config_differences, 3)}</small>` : nothing}
      ${cutOff.length ? html`${badge('warning', 'Cut off')} <small>from ${names(cutOff, 3)}</small>` : nothing}`,
    html`<a href="#/clusters?q=${encodeURIComponent(agent.id)}">${count(agent.clusters, 'cluster')}</a>`,
    agent.version,
    `${duration(now - Date.parse(agent.last_seen_at))} ago`,
  ];
}
