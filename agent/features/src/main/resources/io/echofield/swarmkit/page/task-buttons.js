// What can be done to a task: one row of buttons for an operator, and commands for all others.
import { button, buttonFor } from './buttons.js';
import { html } from './html.js';
import { advice } from './parts.js';

/** The button that stops a task while it runs, on one machine or on several. */
export const stopButton = ({ id, status, counts, cancelling }) =>
  !cancelling && (status === 'running' || counts?.running > 0) && button('Stop…', { verb: 'stop', id });

/**
 * @param {any} task
 * @param {string} [next] the node's advice: steps with their commands
 */
export function nextSteps(task, next = '') {
  const stop = stopButton(task);
  const buttons = [];
  const words = [];
  for (const step of next.split('; ')) {
    const [, command = ''] = /(echofield [^,]+)/.exec(step) || [];
    const [, id] = /^echofield (?:why task|task show) (\w+)$/.exec(command) || [];
    const instead = !step.includes('type on ') && buttonFor(command);
    if ((id && task.id.startsWith(id)) || (stop && instead && command.includes(' task cancel '))) {
      continue; // this view, or the button that stops it
    }
    (instead ? buttons : words).push(instead || step);
  }
  const waits = ['open', 'claimed'].includes(task.status) && !next.includes('task cancel');
  const all = [...buttons, stop || (waits && button('Cancel…', { verb: 'cancel', id: task.id }))];
  return html`${all.some(Boolean) && html`<p class="acts">${all}</p>`} ${advice(words.join('; '))}`;
}
