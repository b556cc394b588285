// @ts-check
// Requests to the agent. Paths are relative, so that the UI works behind a path prefix.

const TIMEOUT_MS = 8_000;

/** An error response from the agent itself, as opposed to a failure to reach it. */
export class ApiError extends Error {
  /** @param {number} status @param {string} message @param {string} remedy */
  constructor(status, message, remedy) {
    super(message);
    this.status = status;
    this.remedy = remedy;
  }
}

/** @param {string} path @param {string} method @param {{token?: string, body?: object, key?: string}} write @returns {Promise<any>} */
export async function request(path, method = 'GET', { token, body: json, key } = {}) {
  // Resolving against the origin drops credentials in the page's URL, which fetch rejects.
  const url = new URL(path, location.origin + location.pathname);
  // The browser needs the Authorization header for the login.
  const headers = {
    ...(token && { 'X-Quorumwatch-Token': token }),
    ...(json && { 'Content-Type': 'application/json' }),
    ...(key && { 'Idempotency-Key': key }),
  };
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  // Following a redirect to another origin would look like a failed connection.
  const response = await fetch(url, { method, headers, body: JSON.stringify(json), signal, redirect: 'manual' }).catch((failure) => {
    throw new Error(failure.name === 'TimeoutError' ? `no response within ${TIMEOUT_MS / 1000} s` : 'connection failed');
  });
  if (response.type === 'opaqueredirect') {
    throw new Error('a proxy redirected the request; reload the page and log in');
  }
  const body = await response.json().catch(() => null);
  if (body?.error && body.remedy) {
    throw new ApiError(response.status, body.error, body.remedy);
  }
  if (response.status === 401) {
    throw new Error('a proxy rejected the login in the Authorization header (HTTP status 401); reload the page and log in');
  }
  // A health report is valid with status 503, and a host's refusal with 409.
  if (!body || !(response.ok || body.components || body.safe === false)) {
    throw new Error(`unexpected response with HTTP status ${response.status}`);
  }
  return body;
}

/** @type {Map<string, {expires: number, body: unknown}>} */
const cache = new Map();

export const clearCache = () => cache.clear();

/** Requests data that changes slowly. @param {string} path @param {number} maxAgeMs @returns {Promise<any>} */
export async function cached(path, maxAgeMs) {
  cache.forEach(({ expires }, key) => expires < Date.now() && cache.delete(key));
  const entry = cache.get(path) ?? { body: await request(path), expires: Date.now() + maxAgeMs };
  cache.set(path, entry);
  return entry.body;
}

/** A rejection handler that turns the given statuses into null. @param {number[]} statuses */
export const nullOn = (...statuses) => (/** @type {unknown} */ failure) => {
  if (failure instanceof ApiError && statuses.includes(failure.status)) {
    return null;
  }
  throw failure;
};

/** @param {unknown} failure */
export const messageOf = (failure) => (failure instanceof Error ? failure.message : String(failure));

/** @param {string} name */
export const clusterPath = (name) => `api/v1/clusters/${encodeURIComponent(name)}`;

/** @param {string} id @returns {Promise<import('./types.js').Incident | null>} */
export const fetchIncident = (id) => request(`api/v1/incidents/${encodeURIComponent(id)}`).catch(nullOn(404));

/** @returns {Promise<import('./types.js').Login>} */
export const fetchLogin = () => cached('api/v1/login', 10_000);

/** @returns {Promise<import('./types.js').StatusHistory>} */
export const fetchHistory = () => cached('api/v1/history', 10_000);
