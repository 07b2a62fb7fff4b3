// A task in the words of the person who asked for it.
import { html } from './html.js';
import { counted, number, shortened } from './text.js';

const TITLE_MAX = 120;

/** Such a value names a file or a task for programs. */
export const isHash = (value) => /^[0-9a-f]{32,}(:\d+(:paid)?)?$/.test(value);

/** A script may have the name of a built-in action, but not its parameters. */
const TITLES = new Map(
  Object.entries({
    'run-command': ({ command }) => command,
    'file-put': ({ path }) => path && `Put ${path}`,
    'file-get': ({ path, folder }) => (folder ? `List ${folder}` : path && `Get ${path}`),
    'fetch-logs': ({ log }) => log && `Log of ${log}`,
    'fetch-output': ({ task }) => task && `Output of task ${task.slice(0, 8)}`,
    'fetch-doctor': ({ format }) => format && "Doctor's report",
    restart: ({ service }) => service && `Restart ${service}`,
  }),
);

/** Returns the title of a built-in action, which says all that matters; else nothing. */
export const ownTitle = ({ action, parameters = {} }) => TITLES.get(action)?.(parameters);

/** @param {{action: string, parameters?: Record<string, string>}} task */
export const asked = (task) => shortened(ownTitle(task) || task.action, TITLE_MAX);

/** Whether a task has only fetched the output of another, which now shows it. */
export const isErrand = (task) => task.action === 'fetch-output' && task.status === 'done' && Boolean(ownTitle(task));

/** The same, with a command in the letters of a terminal. */
export const askedMarkup = (task) =>
  task.action === 'run-command' ? html`<code>${asked(task)}</code>` : asked(task);

/** The parts of a group's bar, from the left. All other machines are still to come. */
const PARTS = ['done', 'failed', 'running', 'cancelled'];

/**
 * How far a group is; nothing for a single task.
 *
 * @param {{counts?: Record<string, number>}} task
 */
export function progress({ counts }) {
  if (!counts) {
    return false;
  }
  const all = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const parts = PARTS.filter((part) => counts[part] > 0).map(
    (part) => html`<i class="${part}" style="width:${((100 * counts[part]) / all).toFixed(2)}%"></i>`,
  );
  const text = `${number(counts.done || 0)} of ${counted(all, 'machine')} done`;
  return html`<span class="progress" role="img" aria-label="${text}" title="${text}">${parts}</span>`;
}
