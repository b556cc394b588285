// How things are said: times, spans and figures, the same everywhere on the page.

import { html } from './lit-html.js';

/** The worst first. */
const STATUSES = ['panicked', 'not_ready', 'shut_down', 'shutting_down', 'affected', 'ready'];

/** The worse of two comes first; a word that nobody knows here is as bad as `not_ready`. */
export const worseFirst = (one, other) => badness(one) - badness(other);

const badness = (status) => (STATUSES.includes(status) ? STATUSES.indexOf(status) : STATUSES.indexOf('not_ready'));

/** One of three colours, each with a sign of its own for those who cannot tell them apart. */
export const tone = (status) => (status === 'ready' ? 'good' : status === 'affected' ? 'warning' : 'bad');

const SIGNS = { good: '✓', warning: '!', bad: '✕' };

/** A status as a word with its sign. */
export const statusBadge = (status) =>
  html`<span class="badge ${tone(status)}">${SIGNS[tone(status)]} ${status.replaceAll('_', ' ')}</span>`;

/** How long something took or lasts, in the two units that matter: `4 min 10 s`. */
export function span(milliseconds) {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  const units = [['d', 86400], ['h', 3600], ['min', 60], ['s', 1]];
  const first = units.findIndex(([, size]) => seconds >= size);
  if (first < 0) {
    return '0 s';
  }
  const parts = [];
  let rest = seconds;
  for (const [unit, size] of units.slice(first, first + 2)) {
    if (rest >= size) {
      parts.push(`${Math.floor(rest / size)} ${unit}`);
      rest %= size;
    }
  }
  return parts.join(' ');
}

/** A moment as logs write it, in UTC; with its day when that is not today. */
export function moment(iso, now) {
  const day = new Date(now).toISOString().slice(0, 10);
  const text = iso.slice(0, 10) === day ? iso.slice(11, 19) : `${iso.slice(0, 10)} ${iso.slice(11, 19)}`;
  return html`<time datetime=${iso} title=${iso}>${text}</time>`;
}

/** Since when, and how long that is. */
export const since = (iso, now) => html`since ${moment(iso, now)} (${span(now - Date.parse(iso))})`;

const MOMENT = /(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)/;

/** A sentence with its moments as they stand everywhere on the page. */
export const timed = (sentence, now) =>
  sentence.split(MOMENT).map((part, index) => (index % 2 ? moment(part, now) : part));

/** What is the same about several things is said once: lists of those with the same key, in the order of the first of each. */
export function together(things, key) {
  const groups = new Map();
  for (const thing of things) {
    const same = JSON.stringify(key(thing));
    groups.set(same, [...(groups.get(same) ?? []), thing]);
  }
  return [...groups.values()];
}

/** As people count: m2 before m10. */
export const byName = (one, other) => one.localeCompare(other, 'en', { numeric: true });

/** The members among some subjects; null stands for the whole cluster. */
export const names = (subjects) => subjects.filter(Boolean).sort(byName).join(', ');

/** Whom some findings are about: ` on server-1, server-2`, or nothing when they are about the whole cluster. */
export const ofWhom = (subjects) => (names(subjects) ? ` on ${names(subjects)}` : '');

/** A figure of some evidence, for people. */
export function figure(value) {
  if (value === null || value === undefined) {
    return 'unknown';
  }
  if (Array.isArray(value)) {
    return value.length ? value.map(figure).join(', ') : 'none';
  }
  if (typeof value === 'object') {
    return Object.entries(value).map(([name, each]) => `${name} ${figure(each)}`).join(', ');
  }
  return typeof value === 'number' && !Number.isInteger(value) ? String(Number(value.toPrecision(3))) : String(value);
}
