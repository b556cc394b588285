// @ts-check
// A cluster's outages of the last 30 days.

/** @import { Downtime, Incident, Outage } from './types.js' */
import { html, nothing } from './lit-html.js';
import { capitalise, count, seconds } from './format.js';
import { incidentUrl } from './routes.js';
import { badge, table, time } from './widgets.js';

const FIRST_ROWS = 10;
const HEADINGS = ['Began', 'Length', 'Incident'];

/** @param {Downtime} downtime */
export const downtimeLength = ({ down_seconds: down, lower_bound: lowerBound }) => `${lowerBound ? 'at least ' : ''}${seconds(down)}`;

/** @param {Downtime} downtime */
export const downtimeNotes = ({ planned_seconds: planned, unseen_seconds: unseen }) =>
  [planned && `${seconds(planned)} of it in a maintenance window`, unseen && `${seconds(unseen)} unseen during this outage`].filter(Boolean).join(', ');

/** @param {Outage[]} outages @param {Incident[]} incidents those that still have a page @param {number} now */
export function outageTable(outages, incidents, now) {
  const linkable = new Set(incidents.map(({ id }) => id));
  const rows = outages.map((outage) => {
    const { from, incident, ongoing } = outage;
    return [
      time(from, now),
      html`${capitalise(downtimeLength(outage))} ${ongoing ? badge('bad', 'Ongoing') : nothing}<small class="line">${downtimeNotes(outage)}</small>`,
      incident && linkable.has(incident) ? html`<a href=${incidentUrl(incident)}>${incident}</a>` : (incident ?? 'None'),
    ];
  });
  const older = rows.slice(FIRST_ROWS);
  return html`<section class="card outages">
    <h2>Outages in the last 30 days</h2>
    ${rows.length ? table(HEADINGS, rows.slice(0, FIRST_ROWS)) : html`<p>None was observed.</p>`}
    ${older.length ? html`<details><summary>${count(older.length, 'earlier outage')}</summary>${table(HEADINGS, older)}</details>` : nothing}
  </section>`;
}
