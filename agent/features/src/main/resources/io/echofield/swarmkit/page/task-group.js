// The tasks of one command for several machines: a line for each machine.
import { button } from './buttons.js';
import { html } from './html.js';
import { unbroken, whole } from './names.js';
import { advice, gist, signed, standing } from './parts.js';
import { number } from './text.js';
import { short } from './time.js';

/** What needs a person comes first, so that it shows among many machines. */
const ORDER = ['failed', 'expired', 'blocked', 'running', 'waiting', 'removed', 'cancelled', 'done'];

/** The signs of the words that are no status of a single task. */
const SIGNS = { waiting: 'open', blocked: 'open', expired: 'cancelled', removed: 'cancelled' };

/**
 * @param {any} task the group, as task.show answers
 * @param {any[]} machines
 * @param {string} back the address of the list alone
 */
export function groupDetail(task, machines, back) {
  const sorted = [...machines].sort((a, b) => ORDER.indexOf(a.status) - ORDER.indexOf(b.status));
  return html`<h2 tabindex="-1">${task.action} <small>${task.id.slice(0, 8)}</small></h2>
    ${gist(task)}
    <p>
      For ${task.target}${task.batch && `, ${number(task.batch)} at a time`}.<br />
      ${standing(task)}: ${unbroken(task.why)}
    </p>
    ${advice(task.next)} ${cancelling(task, task.next)}
    <ul class="group">
      ${sorted.map(line)}
    </ul>
    <p><a href="${back}">Close</a></p>`;
}

/**
 * The button that cancels a task which has not ended, unless its advice has that command.
 *
 * @param {any} task
 * @param {string} [next]
 */
export function cancelling(task, next = '') {
  const isOffered = ['open', 'claimed', 'running'].includes(task.status) && !next.includes('task cancel');
  const cancel = isOffered && button('Cancel the task…', { verb: 'cancel', id: task.id });
  return cancel && html`<p>${cancel}</p>`;
}

function line({ node, id, status, seconds, text, cancelling: stops }) {
  return html`<li data-key="${node}">
    ${id ? html`<a href="#tasks/${id}">${whole(node)}</a>` : html`<span>${whole(node)}</span>`}
    ${stops ? signed('running', 'cancelling') : signed(SIGNS[status] || status, status)}
    <small>${seconds !== undefined && short(seconds)}</small>
    ${text && html`<p>${unbroken(text)}</p>`}
  </li>`;
}
