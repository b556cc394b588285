// @ts-check
// Links between a store or a lost host and the incidents that the agent says it explains.

/** @import { ClusterBase, Common, Host } from './types.js' */
/** @import { Headline } from './headline.js' */
import { html, nothing } from './lit-html.js';
import { names } from './format.js';
import { hostUrl } from './routes.js';
import { clusterLink, clusterLinks, notice } from './widgets.js';

/** @param {ClusterBase[]} clusters @param {string} store */
export const dependentsOf = (clusters, store) => clusters.filter(({ incident }) => incident?.explained_by === store).map(({ name }) => name);

/** @param {Host[]} hosts @param {string} cluster */
export const lostHostsOf = (hosts, cluster) => hosts.filter(({ lost }) => lost?.clusters.includes(cluster));

/** @param {Host[]} hosts */
export const clustersOn = (hosts) => [...new Set(hosts.flatMap(({ lost }) => lost?.clusters ?? []))];

/** @param {string[]} dependents */
export const dependentsText = (dependents) => html`This outage explains the incidents of ${clusterLinks(dependents)}`;

/** One phrase for each cause of the cluster's open incident. @param {ClusterBase} cluster @param {Host[]} lostHosts */
export function causeTexts({ name, incident }, lostHosts) {
  const hosts = lostHostsOf(lostHosts, name).map(({ host }) => html`Its host <a href=${hostUrl(host)}>${host}</a> is lost.`);
  return incident?.explained_by ? [...hosts, html`Explained by the outage of its store ${clusterLink(incident.explained_by)}.`] : hosts;
}

/** @param {Common} common @param {ClusterBase} cluster */
export const causeNotices = ({ lostHosts }, cluster) =>
  causeTexts(cluster, lostHosts).map((text) => html`<div class="explained-by">${notice('bad', html`<b>${text}</b>`)}</div>`);

/** @param {Common} common @param {string} store */
export function dependentsNotice({ overview }, store) {
  const dependents = dependentsOf(overview.clusters, store);
  return dependents.length ? html`<div class="explains">${notice('info', dependentsText(dependents))}</div>` : nothing;
}

/** @param {Host[]} hosts those that are lost @param {ClusterBase[]} clusters @returns {Headline} */
export function lostHeadline(hosts, clusters) {
  const affected = clustersOn(hosts);
  const subject = names(hosts.map(({ host }) => host), 3);
  return {
    tone: 'bad',
    title: hosts.length === 1 ? `The host ${subject} is lost` : `The hosts ${subject} are lost`,
    links: html`This explains the silent members of ${clusterLinks(affected)}`,
    paging: clusters.some(({ name, incident }) => incident?.pages && affected.includes(name)),
  };
}

/**
 * Moves each store before the first cluster that it explains.
 * @template {ClusterBase} T
 * @param {T[]} clusters @returns {T[]}
 */
export function causesFirst(clusters) {
  const unplaced = new Map(clusters.map((cluster) => [cluster.name, cluster]));
  /** @param {string} name @returns {T[]} */
  const place = (name) => {
    const cluster = unplaced.get(name);
    if (!cluster) {
      return [];
    }
    unplaced.delete(name);
    const store = cluster.incident?.explained_by;
    return [...(store ? place(store) : []), cluster];
  };
  return clusters.flatMap(({ name }) => place(name));
}
