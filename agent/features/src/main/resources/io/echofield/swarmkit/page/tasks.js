// All tasks: open ones first, then the newest.
import { ask } from './api.js';
import { askedMarkup, isErrand, progress } from './asked.js';
import { follow } from './find.js';
import { html } from './html.js';
import { unbroken, whole } from './names.js';
import { gist, standing } from './parts.js';
import { detail, loadDetail } from './task.js';
import { stopButton } from './task-buttons.js';
import { counted, number } from './text.js';
import { short, timed } from './time.js';

const PAGE = 100;
const ROWS_MAX = 500;
const STATUSES = ['open', 'claimed', 'running', 'failed', 'done', 'cancelled'];

/** @param {import('./route.js').Route} route */
export async function load({ item, query }) {
  const { status, search, node, after, all } = query;
  const filter = { status, search, node, hide_internal: all ? '' : 'true' };
  return item
    ? { one: await loadDetail(item) }
    : { list: await ask('task.list', { ...filter, after, limit: rows(query) }) };
}

const rows = (query) => Math.min(ROWS_MAX, Math.max(PAGE, Number(query.rows) || PAGE));

/** The address of this view with some parts changed. */
function address(route, changes) {
  const query = Object.entries({ ...route.query, ...changes }).filter(([, value]) => value);
  const item = 'item' in changes ? changes.item : route.item;
  const text = new URLSearchParams(query.filter(([name]) => name !== 'item')).toString();
  return `#tasks${item ? '/' + item : ''}${text && '?' + text}`;
}

/** @param {import('./app.js').Page} page */
export function show({ overview, data, route }) {
  const { list, one } = data;
  if (one) {
    return html`<section>
      <div class="detail" data-key="detail">
        <p class="small"><a href="${address(route, { item: '' })}">All tasks</a></p>
        ${detail(one, overview)}
      </div>
    </section>`;
  }
  const { counts } = list;
  const tasks = list.tasks.filter((task) => route.query.all || route.query.search || !isErrand(task));
  return html`<section>
    <div class="head">
      <h1 tabindex="-1">${headline(counts)}</h1>
    </div>
    <div data-key="tasks">
      ${filters(counts, route)}
      ${tasks.length === 0 ? html`<p>${nothing(route.query, list)}</p>` : table(tasks, overview, route)}
      ${more(list, route)}
      ${overview.has_transfers && html`<p class="more"><a href="#transfers">Logs and files, with their progress</a></p>`}
      <p class="more"><a href="#ledger">Ledger: do all machines have the same tasks?</a></p>
    </div>
  </section>`;
}

/** What has failed for good or is blocked needs a person; all other tasks go on without one. */
function headline(counts) {
  const all = STATUSES.reduce((sum, status) => sum + counts[status], 0);
  if (all === 0) {
    return 'There are no tasks yet.';
  }
  const { under_way: open, blocked, given_up: failed } = counts;
  const way = open > 0 ? `${counted(open, 'task')} ${open === 1 ? 'is' : 'are'}` : 'No task is';
  const stuck = blocked > 0 && `; ${number(blocked)} ${blocked === 1 ? 'is' : 'are'} blocked`;
  return html`${way} under
  way${stuck}${
    failed > 0
      ? html`;
          <em class="failed"
            >${number(failed)} failed.</em
          >`
      : blocked > 0 || open > 0 // one of these may wait for approval
        ? '.'
        : '; none needs you.'
  }`;
}

function filters(counts, route) {
  const all = STATUSES.reduce((sum, status) => sum + counts[status], 0);
  const { status = '', search = '' } = route.query;
  const current = (name) => name === status && html` aria-current="true"`;
  const chip = (name, text) =>
    html`<a${name && html` class="s ${name}"`}${current(name)} href="${address(route, { status: name, rows: '', after: '' })}">${text}</a>`;
  return html`<form role="search" id="find">
    <input
      type="search"
      name="search"
      aria-label="Find tasks by action, machine, text or ID"
      placeholder="Action, machine, text or ID"
      value="${search}"
    />
    <div class="chips">
      ${chip('', `all ${number(all)}`)}
      ${STATUSES.filter((name) => counts[name] > 0 || name === status).map((name) =>
        chip(name, `${name} ${number(counts[name])}`),
      )}
    </div>
    ${route.query.node && html`<p>Only for ${whole(route.query.node)}. <a href="${address(route, { node: '' })}">For all machines</a></p>`}
  </form>`;
}

const nothing = ({ search, status, node }, list) =>
  search || status || node
    ? `No task matches${list.next ? ' so far' : ''}.`
    : html`Add the first one: <code>echofield task add notify --param text="check the pump"</code>`;

const table = (tasks, overview, route) =>
  html`<table class="rows">
    <thead>
      <tr>
        <th>Task</th>
        <th>Status</th>
        <th>Why</th>
        <th>For</th>
        <th class="n">Age</th>
      </tr>
    </thead>
    <tbody>
      ${tasks.map((task) => row(task, overview, route))}
    </tbody>
  </table>`;

function row(task, overview, route) {
  const age = (Date.parse(overview.time) - Date.parse(task.updated)) / 1000;
  return html`<tr data-key="${task.id}">
    <td class="what">
      <a href="${address(route, { item: task.id })}">${askedMarkup(task)}</a>
      <small>${task.id.slice(0, 8)}</small>
      ${gist(task)}
    </td>
    <td>${standing(task)}</td>
    <td class="wide why">${unbroken(timed(task.summary || task.why, overview.time))}${stopButton(task)}${progress(task)}</td>
    <td class="for">
      ${[task.target, ...task.labels].map((name, i) => [i > 0 && ', ', whole(name)])}
    </td>
    <td class="n">${task.age_unknown ? '' : short(age)}</td>
  </tr>`;
}

function more(list, route) {
  const shown = rows(route.query);
  const { after, all, search } = route.query;
  // A search reads only so many tasks at a time, however many rows are wanted.
  const cut = search && list.tasks.length < shown;
  return html`<p class="more">
    ${
      list.next &&
      (shown < ROWS_MAX && !cut
        ? html`<a href="${address(route, { rows: String(shown + PAGE) })}">Show ${PAGE} more</a> `
        : html`<a href="${address(route, { rows: '', after: list.next })}">Show older ones</a> `)
    }${after && html`<a href="${address(route, { rows: '', after: '' })}">Back to the first ones</a> `}
    <a href="${address(route, { all: all ? '' : 'yes', rows: '', after: '' })}"
      >${all ? 'Hide' : 'Show'} internal tasks</a
    >
  </p>`;
}

/**
 * Finds tasks while their reader types.
 *
 * @param {Element} element
 * @param {import('./app.js').Page} page
 */
export function shown(element, { route }) {
  const form = element.querySelector('#find');
  if (form) {
    follow(form, route.query, ({ search }) => address(route, { search, rows: '', after: '' }));
  }
}
