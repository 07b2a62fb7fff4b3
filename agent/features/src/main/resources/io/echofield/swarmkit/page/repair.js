// The last repair that a machine's rules began.
import { ask } from './api.js';
import { html } from './html.js';
import { unbroken } from './names.js';
import { advice, margin, sign } from './parts.js';
import { sentence } from './text.js';
import { timed } from './time.js';

/** A machine may have added many other tasks for itself; each update asks about only so many. */
const ASKED_MAX = 5;

/** The time of the last change of tasks that no rule added, by ID. */
const others = new Map();

/**
 * Asks which of a machine's tasks a rule added last.
 *
 * @param {any[]} tasks rows of task.list
 * @param {{node: string}} node
 * @returns {Promise<{task: any, story: any} | null>} the task with the answer of why.task
 */
export async function lastRepair(tasks, { node }) {
  const own = tasks
    .filter((task) => task.creator === node && task.target === node)
    .filter((task) => others.get(task.id) !== task.updated)
    .sort((a, b) => Date.parse(b.created) - Date.parse(a.created));
  for (const task of own.slice(0, ASKED_MAX)) {
    const story = await ask('why.task', { id: task.id });
    if (story.rule) {
      return { task, story };
    }
    others.set(task.id, task.updated);
  }
  return null;
}

/** Why it began, what its last action reported, and how it stands now. */
export function repair({ task, story }, overview) {
  const last = (story.attempts || []).slice(-1)[0] || {};
  const told = (text) => text && html`<p>${unbroken(sentence(timed(text, overview.time), [task.target]))}</p>`;
  return html`<h2>Last repair</h2>
    <ol class="log">
      <li class="${sign(task.status)}">
        ${margin(task.updated, overview.time)}
        <div>
          <h3>
            <a class="name long" href="#tasks/${task.id}">${last.action || task.action}</a>
            <small>${task.expired ? 'expired' : task.status}</small>
          </h3>
          ${told(story.now || task.why)} ${told(last.result && `Its result: ${last.result}`)}
          <p class="small">${unbroken(story.why)}</p>
          ${advice(story.next)}
        </div>
      </li>
    </ol>`;
}
