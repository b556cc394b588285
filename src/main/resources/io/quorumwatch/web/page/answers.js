// @ts-check
// The answers to the questions of a cluster's profile.

/** @import { Answer, Tone } from './types.js' */
import { html, nothing } from './lit-html.js';
import { label } from './format.js';
import { badge } from './widgets.js';

/** @type {Record<string, Tone | undefined>} */
const TONES = { yes: 'good', warning: 'warning', no: 'bad' };

/** Each answer has a second badge, which replaces the first while the page is stale. @param {Answer} answer */
const row = ({ key, question, state, figure, reasons, conditions }) =>
  html`<li data-question=${key}>
    <b title=${conditions.length ? `Conditions: ${conditions.join(', ')}` : nothing}>${question}</b>
    <span class="if-current">${badge(TONES[state] ?? 'unknown', label(state))}</span>
    <span class="if-stale">${badge('unknown', 'Unknown')}</span>
    <div>${figure} ${reasons.map((reason) => html`<small class="line">${reason}</small>`)}</div>
  </li>`;

/** @param {Answer[] | undefined} answers */
export const answerCard = (answers) =>
  answers?.length ? html`<section class="card" aria-label="Answers"><ul class="answers">${answers.map(row)}</ul></section>` : nothing;
