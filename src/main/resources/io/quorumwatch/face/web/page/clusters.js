// All clusters, the worst first.

import { html, nothing } from './lit-html.js';
import { byName, statusBadge, worseFirst } from './words.js';

const SHOWN = 100;
const FILTER_FROM = 8; // clusters

let filter = '';

/** In the order in which somebody should look at them. */
export const worstFirst = (clusters) =>
  [...clusters].sort((one, other) => worseFirst(one.status, other.status) || byName(one.name, other.name));

/** The list to choose from; there is nothing to choose from a single one. */
export function clusterList(clusters, chosen, changed) {
  if (clusters.length < 2) {
    return nothing;
  }
  const found = worstFirst(clusters.filter((cluster) => cluster.name.toLowerCase().includes(filter.toLowerCase())));
  const type = (input) => {
    filter = input.target.value;
    changed();
  };
  return html`<section class="card">
    <h2>${clusters.length} clusters</h2>
    ${clusters.length >= FILTER_FROM
      ? html`<input type="search" placeholder="Find a cluster" aria-label="Find a cluster" @input=${type}>`
      : nothing}
    <div class="wide"><table class="clusters">
      <thead><tr><th>cluster<th>status<th>members<th>leader<th>failure tolerance</tr></thead>
      <tbody>${found.slice(0, SHOWN).map((cluster) => row(cluster, cluster.name === chosen))}</tbody>
    </table></div>
    ${found.length > SHOWN ? html`<p>${found.length - SHOWN} more are not shown.</p>` : nothing}
    ${found.length ? nothing : html`<p>No matching clusters.</p>`}
  </section>`;
}

const row = (cluster, chosen) =>
  html`<tr class=${chosen ? 'chosen' : ''}>
    <td><a href="#${encodeURIComponent(cluster.name)}" aria-current=${chosen}>${cluster.name}</a></td>
    <td>${statusBadge(cluster.status)}</td>
    <td>${cluster.members.up} of ${cluster.members.total}</td>
    <td>${cluster.leaders.join(', ') || '—'}</td>
    <td>${cluster.failure_tolerance ?? '—'}</td>
  </tr>`;
