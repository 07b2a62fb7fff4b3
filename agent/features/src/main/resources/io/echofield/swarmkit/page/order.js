// Asks which script or service on which machines, and adds the task.
import { Refusal, post } from './api.js';
import { choice, confirmed, line } from './dialog.js';
import { html } from './html.js';
import { send } from './sending.js';
import { counted, joined } from './text.js';

/** Of many machines, so many are asked what they can run. */
const ASKED_MAX = 20;

const RESTART = 'restart';
const REBOOT = 'reboot';

const lacks = ({ actions }, { action }) => !actions.some((each) => each.action === action);

/** What some of these machines can run; scripts first, and a reboot last. */
async function actionsOf(nodes, wanted) {
  const answers = await Promise.allSettled(
    nodes.slice(0, ASKED_MAX).map((node) => post('task.actions', { node })),
  );
  const known = answers.filter(({ value }) => value).flatMap(({ value }) => value.actions);
  const rank = ({ action, order }) => (action === REBOOT ? 2 : Number(!order || action === RESTART));
  const actions = [...new Map(known.map((each) => [each.action, each])).values()]
    .filter(({ action }) => !wanted || action === wanted)
    .map((each) => ({
      ...each,
      lacking: nodes.filter((node, i) => answers[i] && answers[i].value && lacks(answers[i].value, each)),
    }))
    .sort((a, b) => rank(a) - rank(b));
  if (actions.length > 0) {
    return actions;
  }
  throw (
    (known.length === 0 && answers[0].reason) ||
    new Refusal(
      400,
      `${joined(nodes)} takes no order to ${wanted}`,
      'On that machine, type: sudo echofield config accept orders repairs=SERVICE',
    )
  );
}

/** A parameter with a list of values, such as "gpsd or nginx", is a choice. */
function field({ name, allowed, needed }, isOne) {
  const words = allowed.split(/, | or /);
  return isOne && needed && words.every((word) => !word.includes(' '))
    ? choice(name, 'param-' + name, words)
    : line(name, 'param-' + name, { needed, hint: allowed });
}

/** A machine without the action would stop the whole order, so it is not ticked. */
const machines = (nodes, { lacking }) =>
  html`<fieldset data-key="machines but ${lacking.join(' ')}">
    <legend>Machines</legend>
    ${nodes.map(
      (node) =>
        html`<label
          ><input type="checkbox" name="node" value="${node}" ${!lacking.includes(node) && html`checked`} />
          ${node}${lacking.includes(node) && ' (does not have it)'}</label
        >`,
    )}
  </fieldset>`;

/**
 * @param {import('./buttons.js').Wish} wish without an action, the operator chooses one
 * @returns {Promise<{task: string} | null>}
 */
export async function order({ nodes, action: wanted }) {
  const actions = await actionsOf(nodes, wanted);
  const isOne = nodes.length === 1;
  const chosen = (answers) =>
    actions.find(({ action }) => action === answers.get('action')) || actions[0];
  const what = wanted === RESTART ? 'Restart a service' : `Run ${wanted || 'a script'}`;
  const answers = await confirmed({
    title: `${what} on ${isOne ? nodes[0] : 'these machines'}?`,
    yes: wanted === RESTART ? 'Restart' : 'Run',
    body: (given) =>
      html`${!wanted && choice('Script or action', 'action', actions.map(({ action }) => action))}
        <p data-key="help">${chosen(given).help}</p>
        <div class="fields" data-key="of ${chosen(given).action}">
          ${chosen(given).parameters.map((parameter) => field(parameter, isOne))}
        </div>
        ${
          !isOne && [
            choice('Pace', 'batch', [
              ['1', 'one at a time; stop at a failure'],
              ['', 'all at once'],
            ]),
            machines(nodes, chosen(given)),
            html`<p data-key="count">On ${counted(given.getAll('node').length, 'machine')}.</p>`,
          ]
        }`,
  });
  return answers && add(chosen(answers).action, isOne ? nodes : answers.getAll('node'), answers);
}

async function add(action, nodes, answers) {
  if (nodes.length === 0) {
    throw new Refusal(400, 'no machine was chosen');
  }
  const params = [...answers]
    .filter(([name, value]) => name.startsWith('param-') && value)
    .map(([name, value]) => [name.replace('param-', ''), value]);
  const { id } = await send('task.add', {
    action,
    on: nodes.join(','),
    params: Object.fromEntries(params),
    batch: nodes.length > 1 && answers.get('batch') ? 1 : undefined,
    risked: action === REBOOT && nodes.length > 1 ? true : undefined, // the dialog has named them
    check: true,
  });
  return { task: id };
}
