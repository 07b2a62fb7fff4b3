// What the table of machines needs besides the overview. This node has it all, so nothing is sent
// over its links. Long answers are asked for seldom, and the table does not wait for them.
import { ask } from './api.js';
import { asked } from './asked.js';
import { EVENTS_MAX } from './strip.js';
import { now } from './time.js';

const TASKS_PER_PAGE = 1000;
const PAGES_MAX = 2;

/** With more open tasks or events than this, their list is long. */
const SHORT_MAX = 200;
const LONG_PAUSE_SECONDS = 30;
const FRESH_SECONDS = 60;

/** Keeps an answer until a text that stands for its content changes, or for a minute. */
function kept(fetchIt, empty) {
  let [value, stamp, at] = [empty, undefined, -Infinity];
  return async (wanted, isLong) => {
    const passed = now() - at;
    if (passed > FRESH_SECONDS || (wanted !== stamp && (!isLong || passed > LONG_PAUSE_SECONDS))) {
      [stamp, at] = [wanted, now()];
      const fetched = fetchIt().then(
        (answer) => (value = answer),
        () => (stamp = undefined),
      );
      if (isLong) {
        fetched.then(() => dispatchEvent(new Event('outdated')));
      } else {
        await fetched;
      }
    }
    return value;
  };
}

const waiting = kept(
  async () => {
    const byNode = new Map();
    let after;
    for (let page = 0; page === 0 || (after && page < PAGES_MAX); page++) {
      const query = { status: 'open', hide_internal: 'true', limit: TASKS_PER_PAGE, after };
      const { tasks, next } = await ask('task.list', query);
      after = next;
      for (const task of tasks.filter(({ expired }) => !expired)) {
        // A task for a machine that was not known yet names it by a label.
        const name = task.labels.find((label) => label.startsWith('node='))?.slice(5) || task.target;
        byNode.set(name, [...(byNode.get(name) || []), asked(task)]);
      }
    }
    return { byNode, isPartial: Boolean(after) };
  },
  { byNode: new Map(), isPartial: false },
);

const events = kept(async () => (await ask('log.list', { limit: EVENTS_MAX })).events, []);

/** When a node did not run, by an answer of health.history. */
export const stopsIn = ({ periods }) =>
  periods
    .filter(({ reading, from, to }) => !reading && from && to)
    .map(({ from, to }) => ({ from: Date.parse(from), to: Date.parse(to) }));

const history = kept(() => ask('health.history'), { periods: [] });

/** The answer of health.history about this node's last day. */
export const ownDay = () => history('', false);

/** @param {any} overview */
export const waitingTasks = ({ nodes, tasks }) =>
  waiting(JSON.stringify([nodes.find((node) => node.self)?.ledger, tasks]), !tasks || tasks.open > SHORT_MAX);

/** @param {any} overview */
export async function fleetFacts(overview) {
  const { nodes, counts } = overview;
  const all = await Promise.all([
    waitingTasks(overview),
    events(JSON.stringify(counts), nodes.length > SHORT_MAX),
    ownDay().then(stopsIn),
  ]);
  return { waiting: all[0], events: all[1], stops: all[2] };
}
