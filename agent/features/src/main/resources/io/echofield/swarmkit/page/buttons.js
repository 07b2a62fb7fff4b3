// The buttons of an operator. What they do is in requests.js, which only an operator's browser loads.
import { html } from './html.js';
import { isOperator } from './login.js';
import { tell } from './outcome.js';

/** A second tap within this time is a slip, also if another button has moved under the thumb. */
const SLIP_MILLIS = 700;

/**
 * @typedef {object} Wish
 * @property {string} verb a name in requests.js
 * @property {string} [id] of a task
 * @property {string[]} [nodes] names of machines
 * @property {string} [action]
 * @property {string} [about] the subject of a problem
 * @property {string} [service]
 */

/**
 * A button, if this browser may act.
 *
 * @param {string} label
 * @param {Wish} wish
 */
export const button = (label, wish) =>
  isOperator() &&
  html`<button type="button" class="act ${wish.verb}" data-act="${JSON.stringify(wish)}">
    ${label}
  </button>`;

const link = (label, address) => html`<a class="act" href="${address}">${label}</a>`;

const TASK_LABELS = { approve: 'Approve', retry: 'Retry…', cancel: 'Cancel…' };

/** @type {[RegExp, (found: string[], nodes: string[]) => unknown][]} */
const COMMANDS = [
  [/^task (approve|retry|cancel) (\w+)$/, ([, verb, id]) => button(TASK_LABELS[verb], { verb, id })],
  [/^task output (\w+)$/, ([, id]) => button('Fetch all output', { verb: 'output', id })],
  [
    /^task add ([\w-]+) --on (\S+)$/,
    ([, action, node]) => button(`Run ${action}…`, { verb: 'run', action, nodes: [node] }),
  ],
  [
    /^ack (\S+) (\S+)$/,
    ([, node, about]) => button('Acknowledge…', { verb: 'known', nodes: [node], about }),
  ],
  [
    /^node away (\S+) --until TIME$/,
    ([, node]) => button('Away until…', { verb: 'away', nodes: [node] }),
  ],
  [
    /^agent resume(?: --service (\S+))?$/,
    ([, service], nodes) => button('Resume', { verb: 'resume', nodes, service }),
  ],
  [/^swarm resume$/, () => button('Resume the swarm…', { verb: 'resumeSwarm' })],
  [/^(?:why task|task show) (\w+)$/, ([, id]) => link('Open', '#tasks/' + id)],
];

/**
 * The button that does what a command does; nothing if there is none, or the browser only reads.
 *
 * @param {string} command
 * @param {{nodes?: string[], typeOn?: string}} where the machines that it is about, and the one on
 *   which it must be typed if this node lacks the right
 */
export function buttonFor(command, { nodes = [], typeOn } = {}) {
  // Beside other agents on its machine, the node names itself in commands.
  const words = command.replace(/^echofield | -n \S+$/g, '');
  const [form, make] = COMMANDS.find(([each]) => each.test(words)) || [];
  if (!form || !isOperator() || (typeOn && !words.startsWith('agent '))) {
    return false;
  }
  return make(form.exec(words), typeOn ? [typeOn] : nodes);
}

/**
 * Carries out taps on buttons, one at a time.
 *
 * @param {() => void} changed called whenever the page may be out of date
 */
export function onButtons(changed) {
  const { classList } = document.body;
  document.addEventListener('click', async (event) => {
    const tapped = event.target.closest('button[data-act]');
    if (!tapped || classList.contains('busy')) {
      return;
    }
    classList.add('busy');
    const wish = JSON.parse(tapped.dataset.act);
    let sent = false;
    try {
      sent = await (await import('./requests.js')).carryOut(wish, changed);
    } catch {
      tell('failed', 'The node did not answer. Nothing was sent.');
    }
    if (sent) {
      await new Promise((go) => setTimeout(go, SLIP_MILLIS));
    }
    classList.remove('busy');
  });
}
