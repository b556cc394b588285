// @ts-check
// Text from the agent, with its times formatted and a button that copies each command.

import { html } from './lit-html.js';
import { time } from './widgets.js';

const TIMESTAMP = /(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)/;
const COMMAND = /`([^`]+)`/;

/** @param {string} text @param {number} now */
export const stepText = (text, now) => text.split(COMMAND).map((part, index) => (index % 2 ? command(part) : withTimes(part, now)));

/** @param {string} text @param {number} now */
export const withTimes = (text, now) => text.split(TIMESTAMP).map((part, index) => (index % 2 ? time(part, now) : part));

/** @param {string} text */
const command = (text) => html`<code>${text}</code><button class="copy" aria-label="Copy ${text}" @click=${copy}>Copy</button>`;

/** @param {{target: HTMLElement}} event */
async function copy({ target: button }) {
  const code = /** @type {HTMLElement} */ (button.previousElementSibling);
  try {
    await navigator.clipboard.writeText(code.innerText);
    button.textContent = 'Copied';
  } catch {
    // The clipboard is available only over HTTPS and on localhost.
    getSelection()?.selectAllChildren(code);
    button.textContent = 'Selected';
  }
  setTimeout(() => (button.textContent = 'Copy'), 2_000);
}
