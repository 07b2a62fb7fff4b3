// Asks which script or service on which machines, and adds the task.
import { Refusal, post } from './api.js';
import { choice, confirmed, line } from './dialog.js';
import { html } from './html.js';
import { close, tell } from './outcome.js';
import { send } from './sending.js';
import { counted, few } from './text.js';

/** So many questions are under way at once; a browser has six connections to a node. */
const ASKING_MAX = 4;

/** With more machines than this, the operator is told why the question takes a moment. */
const QUICK_MAX = 50;

const RESTART = 'restart';
const REBOOT = 'reboot';

/** A login cannot request it. */
const COMMAND = 'run-command';

const lacks = ({ actions }, { action }) => !actions.some((each) => each.action === action);

/** Asks the node what each machine has reported; the results are as of Promise.allSettled. */
async function askEach(nodes) {
  const answers = [];
  let next = 0;
  const askNext = async () => {
    for (let i = next++; i < nodes.length; i = next++) {
      [answers[i]] = await Promise.allSettled([post('task.actions', { node: nodes[i] })]);
      if (answers[i].reason?.status === 0) {
        next = nodes.length;
        throw answers[i].reason;
      }
    }
  };
  if (nodes.length > QUICK_MAX) {
    tell('running', `Looking up the scripts of ${counted(nodes.length, 'machine')}…`);
  }
  await Promise.all(Array.from({ length: ASKING_MAX }, askNext));
  if (nodes.length > QUICK_MAX) {
    close();
  }
  return answers;
}

/** What some of these machines can run; scripts first, and a reboot last. */
async function actionsOf(nodes, wanted) {
  const answers = await askEach(nodes);
  const known = answers.filter(({ value }) => value).flatMap(({ value }) => value.actions);
  const rank = ({ action, order }) => (action === REBOOT ? 2 : Number(!order || action === RESTART));
  const actions = [...new Map(known.map((each) => [each.action, each])).values()]
    .filter(({ action }) => (wanted ? action === wanted : action !== COMMAND))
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
      `${few(nodes)} ${nodes.length > 1 ? 'accept' : 'accepts'} no order to ${wanted || 'run a script'}`,
      'On that machine, type: sudo echofield config accept manage (or less: orders repairs=SERVICE)',
    )
  );
}

/** A parameter with a list of values, such as "gpsd or nginx", is a choice. */
function field({ name, allowed, needed }, nodes, service) {
  const words = allowed.split(/, | or /);
  const wanted = name === 'service' && service;
  // In the names of readings, "-" has become "_".
  const isWanted = (word) => Boolean(wanted) && word.replaceAll('-', '_') === wanted.replaceAll('-', '_');
  const isList = !words.some((word) => word.includes(' '));
  if (nodes.length > 1 || !needed || !isList) {
    const value = words.find(isWanted) || wanted;
    return line(name, 'param-' + name, { needed, hint: allowed, value, offers: isList ? words : [] });
  }
  const isRefused = wanted && !words.some(isWanted);
  return html`${
    isRefused &&
    html`<p data-key="refused">
      ${wanted} is down, but ${nodes[0]} accepts no order to restart it. On that machine, type:
      <code>sudo echofield config accept repairs=${wanted}</code>
    </p>`
  }${choice(name, 'param-' + name, [...words].sort((a, b) => isWanted(b) - isWanted(a)))}`;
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
export async function order({ nodes, action: wanted, service }) {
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
        ${wanted !== RESTART && html`<p data-key="help">${chosen(given).help}</p>`}
        <div class="fields" data-key="of ${chosen(given).action}">
          ${chosen(given).parameters.map((parameter) => field(parameter, nodes, service))}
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
