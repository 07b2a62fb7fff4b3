// Sends an operator's request so that it is done once, and follows its task.
import { ask, post } from './api.js';
import { asked } from './asked.js';
import { html } from './html.js';
import { tell } from './outcome.js';
import { counted } from './text.js';

const LOOK_MILLIS_MIN = 500;
const LOOK_MILLIS_MAX = 5000;
const KEY_BYTES = 16;

/** After this time, the same wish is a new one. */
const UNANSWERED_MILLIS = 10 * 60 * 1000;

/** The keys of requests that got no answer: the node may have done them. */
const unanswered = new Map();

const newKey = () =>
  [...crypto.getRandomValues(new Uint8Array(KEY_BYTES))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');

/**
 * @param {string} call such as task.approve
 * @param {Record<string, unknown>} given its arguments
 * @returns {Promise<any>} its answer
 */
export async function send(call, given) {
  const wish = call + JSON.stringify(given);
  const before = unanswered.get(wish);
  const key = before && Date.now() - before.at < UNANSWERED_MILLIS ? before.key : newKey();
  unanswered.set(wish, { key, at: Date.now() });
  tell('running', 'Sending…');
  try {
    const answer = await post(call, given, key);
    unanswered.delete(wish);
    return answer;
  } catch (e) {
    if (e.status > 0 && e.status < 500) {
      unanswered.delete(wish);
    }
    throw e;
  }
}

const ENDS = { done: 'done', failed: 'failed', cancelled: 'done' };

const endOf = (task) => task.code !== 'task-retries' && !task.cancelling && ENDS[task.status];

/** Names the status once: the reason for a bad end has it already. */
function told(task) {
  const { status, cancelling, counts, why } = task;
  if (/^It (failed|was cancelled)/.test(why)) {
    return asked(task) + why.slice('It'.length);
  }
  const isCounted = counts && (status === 'failed' || status === 'cancelled');
  return isCounted
    ? `${asked(task)} on ${counted(Object.values(counts).reduce((a, b) => a + b, 0), 'machine')}: ${why}`
    : `${asked(task)}, ${cancelling ? 'cancelling' : status}: ${why}`;
}

/**
 * Tells how a task stands until it ends, or the message is closed or replaced.
 *
 * @param {string} id
 * @param {() => void} changed
 */
export async function follow(id, changed) {
  const details = html`<a href="#tasks/${id}">Details</a>`;
  let isShown = tell('running', html`The node accepted it. ${details}`);
  let last = '';
  for (let looks = 1; isShown(); looks++) {
    const { task } = await ask('task.show', { id }).catch(() => ({}));
    const text = task && told(task);
    if (text && text !== last && isShown()) {
      last = text;
      isShown = tell(endOf(task) || 'running', html`${text.replace(/\.?$/, '.')} ${details}`);
      changed();
    }
    if (task && endOf(task)) {
      return;
    }
    await new Promise((go) => setTimeout(go, Math.min(LOOK_MILLIS_MAX, looks * LOOK_MILLIS_MIN)));
  }
}
