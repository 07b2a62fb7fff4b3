// The tasks of one command for several machines: a line for each machine.
import { askedMarkup, progress } from './asked.js';
import { html } from './html.js';
import { printedSoFar } from './live.js';
import { unbroken, whole } from './names.js';
import { printed } from './output.js';
import { gist, signed, standing } from './parts.js';
import { nextSteps, stopButton } from './task-buttons.js';
import { number } from './text.js';
import { short } from './time.js';

/** What needs a person comes first, so that it shows among many machines. */
const ORDER = ['failed', 'expired', 'blocked', 'running', 'waiting', 'removed', 'cancelled', 'done'];

/** The signs of the words that are no status of a single task. */
const SIGNS = { waiting: 'open', blocked: 'open', expired: 'cancelled', removed: 'cancelled' };

/**
 * @param {any} task the group, as task.show answers
 * @param {any[]} machines
 */
export function groupDetail(task, machines) {
  const sorted = [...machines].sort((a, b) => ORDER.indexOf(a.status) - ORDER.indexOf(b.status));
  return html`<h1 tabindex="-1">${askedMarkup(task)} <small>${task.id.slice(0, 8)}</small></h1>
    ${gist(task)}
    <p>
      For ${task.target}${task.batch && `, ${number(task.batch)} at a time`}.<br />
      ${/^[\d,]+ (done|failed|cancelled)\.$/.test(task.why) ? signed(task.status, task.why) : [standing(task), ': ', unbroken(task.why)]}
    </p>
    ${progress(task)} ${nextSteps(task, task.next)}
    <ul class="group">
      ${sorted.map(line)}
    </ul>`;
}

function line({ node, id, status, seconds, text, result = '', cancelling: stops }) {
  // The text ends with the last line of the result.
  const isLong = result.trim().includes('\n');
  return html`<li data-key="${node}">
    ${id ? html`<a href="#tasks/${id}">${whole(node)}</a>` : html`<span>${whole(node)}</span>`}
    ${stops ? signed('running', 'cancelling') : signed(SIGNS[status] || status, status)}
    <small>${seconds !== undefined && short(seconds)}</small>
    <p>${text && !(isLong && status === 'done') && unbroken(text)}</p>
    ${id && stopButton({ id, status, cancelling: stops })}
    ${isLong ? html`<div class="printed">${printed(result)}</div>` : printedSoFar(id)}
  </li>`;
}
