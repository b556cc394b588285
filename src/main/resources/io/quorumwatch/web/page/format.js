// @ts-check
// Plain-text formatting. Times are in UTC, as in the agent's logs and alerts, unless the reader chooses local time.

/** Words whose case a key loses. */
const NAMES = new Map(['API', 'CPU', 'DB', 'DNS', 'gRPC', 'HTTP', 'HTTPS', 'ID', 'RPC', 'TLS', 'URL'].map((name) => [name.toLowerCase(), name]));

/** Leaves text unchanged that starts with a name, such as `gRPC`, `etcd` or `node-1`. @param {string} text */
export const capitalise = (text) => (/^(?!etcd\b)[a-z-]+([ ,:]|$)/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text);

/** Turns a key such as `member-stopped` into words. @param {string} key */
export const label = (key) => capitalise(key.split(/[-_]/).map((word) => NAMES.get(word) ?? word).join(' '));

/** @param {number} amount @param {string} noun */
export const count = (amount, noun) => `${amount} ${noun}${amount === 1 ? '' : 's'}`;

/** Sorts m2 before m10. */
export const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Lists names, and counts those beyond the limit. @param {(string | null)[]} subjects */
export function names(subjects, limit = 8) {
  const all = [...new Set(subjects)].filter((name) => name !== null).sort(byName);
  return all.slice(0, limit).join(', ').replaceAll('->', ' → ') + (all.length > limit ? ` and ${all.length - limit} more` : '');
}

/** Keeps each number of a duration on one line with its unit. @param {string} text */
export const keepUnits = (text) => text.replace(/(?<=\d) (?=(?:ms|s|min|h|d)\b)/g, '\u00a0');

/** A duration in its two largest units, such as `4 min 10 s`. @param {number} milliseconds */
export function duration(milliseconds) {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  const amounts = [seconds / 86400, (seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60].map(Math.floor);
  const first = amounts.findIndex(Boolean);
  const parts = ['d', 'h', 'min', 's'].map((unit, index) => amounts[index] && `${amounts[index]} ${unit}`);
  return keepUnits(first < 0 ? '0 s' : parts.slice(first, first + 2).filter(Boolean).join(' '));
}

/** @param {number | undefined} amount */
export const seconds = (amount) => duration((amount ?? 0) * 1000);

const LOCAL_TIME_KEY = 'quorumwatch.local-time';
let localTime = withStorage((storage) => storage.getItem(LOCAL_TIME_KEY)) === 'true';

/** A browser can deny storage. The choice then lasts until the page is closed. @param {(storage: Storage) => unknown} use */
function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

export const isLocalTime = () => localTime;

export function toggleLocalTime() {
  localTime = !localTime;
  withStorage((storage) => storage.setItem(LOCAL_TIME_KEY, String(localTime)));
}

/** @param {number} milliseconds */
const offsetMinutes = (milliseconds) => (localTime ? -new Date(milliseconds).getTimezoneOffset() : 0);

/** Such as `UTC` or `UTC+05:30`. @param {number} milliseconds */
export function zoneName(milliseconds) {
  const offset = offsetMinutes(milliseconds);
  return offset ? `UTC${offset > 0 ? '+' : '-'}${new Date(Math.abs(offset) * 60_000).toISOString().slice(11, 16)}` : 'UTC';
}

/** Such as `2026-05-01 12:00:00`. @param {number} milliseconds */
export const dateTime = (milliseconds) => new Date(milliseconds + offsetMinutes(milliseconds) * 60_000).toISOString().slice(0, 19).replace('T', ' ');

/** The time of day. @param {number} milliseconds */
export const clock = (milliseconds, withSeconds = true) => dateTime(milliseconds).slice(11, withSeconds ? 19 : 16);

/** A time, with its date unless that is today. @param {number} milliseconds @param {number} now */
export const moment = (milliseconds, now) => dateTime(milliseconds).replace(dateTime(now).slice(0, 11), '');

/** @param {number} value @param {string} unit @returns {string} */
export function quantity(value, unit = 'number') {
  if (unit === 'bytes') {
    const power = Math.min(4, Math.floor(Math.log2(Math.max(1, value)) / 10));
    return `${quantity(value / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
  }
  if (unit === 'seconds') {
    return value > 0 && value < 1 ? `${quantity(value * 1000)} ms` : `${quantity(value)} s`;
  }
  return value.toLocaleString('en', Math.abs(value) < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 });
}

/**
 * Groups items with equal keys, in order of first appearance.
 * @template T
 * @param {T[]} items @param {(item: T) => unknown} keyOf @returns {T[][]}
 */
export function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = JSON.stringify(keyOf(item));
    groups.set(key, groups.get(key) ?? []).get(key).push(item);
  }
  return [...groups.values()];
}
