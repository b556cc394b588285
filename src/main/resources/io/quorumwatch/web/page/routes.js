// @ts-check
// Page addresses. They are URL fragments, so a proxy needs no rewrite rules for them.

/** @param {string} name */
export const clusterUrl = (name) => `#/clusters/${encodeURIComponent(name)}`;

/** @param {string} name */
export const hostUrl = (name) => `#/hosts/${encodeURIComponent(name)}`;

/** @param {string} id */
export const incidentUrl = (id) => `#/incidents/${encodeURIComponent(id)}`;

/** The section with the incident's step. @param {import('./types.js').Incident} incident */
export const runbookUrl = ({ watched, step, causes }) => `runbook/${encodeURIComponent(watched)}#cause-${encodeURIComponent(step?.cause ?? causes[0].cause)}`;

/** The current address. `#NAME` is short for `#/clusters/NAME`. */
export function currentRoute() {
  const [path, query] = location.hash.slice(1).split('?');
  const [, section, ...rest] = (path.startsWith('/') ? path : `/clusters/${path}`).replace(/\/$/, '').split('/');
  return { section: section || 'clusters', id: decode(rest.join('/')), query: new URLSearchParams(query) };
}

/** @param {string} text */
function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Renders the page again from the data it has. */
export const redraw = () => dispatchEvent(new Event('redraw'));

/** Loads the page's data again at once. */
export const refresh = () => dispatchEvent(new Event('refresh'));

/** Stores a filter in the address, so that Back undoes it. @param {string} key @param {string[]} values */
export function setQuery(key, ...values) {
  history.pushState(null, '', addressWith(key, values));
  redraw();
}

/** Only starting or clearing a search adds a history entry, so that Back skips each letter typed. @param {string} text */
export function setSearch(text) {
  const continues = text && currentRoute().query.has('q');
  history[continues ? 'replaceState' : 'pushState'](null, '', addressWith('q', [text]));
  redraw();
}

/** @param {string} key @param {string[]} values */
function addressWith(key, values) {
  const { section, id, query } = currentRoute();
  query.delete(key);
  values.filter(Boolean).forEach((value) => query.append(key, value));
  return `#/${section}${id && `/${encodeURIComponent(id)}`}?${query}`.replace(/\?$/, '');
}
