// @ts-check
// The agent's answer on whether a member or a host may restart.

/** @import { Advice } from './types.js' */
import { html } from './lit-html.js';
import { stepText } from './step.js';
import { badge, notice } from './widgets.js';

/** An answer must not outlast the data that it came with. @param {unknown} content */
export const whileCurrent = (content) => html`<div class="if-current">${content}</div><div class="if-stale">${badge('unknown', 'Unknown')}</div>`;

/** @param {boolean} safe @param {boolean} reserved */
export function adviceBadge(safe, reserved) {
  if (reserved) {
    return badge('info', 'Reserved');
  }
  return safe ? badge('good', 'Yes') : badge('bad', 'No');
}

/** The message ends with the warnings, which are shown apart. @param {Advice} advice @param {number} now */
export function adviceDetails({ safe, reason, message, warnings, leads }, now) {
  const election = safe && leads && reason !== 'already-failing' ? ' It is the leader, so writes pause for an election.' : '';
  return html`<small>${stepText(message.replace(warnings.join(' '), '').trim(), now)}${election}</small>
    ${warnings.map((warning) => notice('warning', stepText(warning, now)))}`;
}
