// The table of all machines, with its search, its filter by label and its order.
import { lag, newestBuild } from './builds.js';
import { columnsOf, hasOldReadings, isPause, servicesDown, sorted } from './columns.js';
import { follow } from './find.js';
import { glance } from './glance.js';
import { html } from './html.js';
import { isOperator } from './login.js';
import { STATES, idOf, labelsOf, listAddress, signed } from './parts.js';
import { followTicks, selectionBar, tickAll, tickBox } from './selection.js';
import { lastDay, legend } from './strip.js';
import { naturally, number } from './text.js';

/** Sorting and searching cover all machines, but only so many rows are drawn at first. */
const ROWS = 50;
const ROWS_MORE = 200;

const USUAL_ORDER = 'state';

/** The names that can be ticked in the table that was drawn last. */
let selectable = [];

const awayNames = (overview) => new Set(overview.away?.nodes);
const stateOf = (node, away) => (away.has(node.node) ? 'away' : node.state);

/** How many machines are in each state; each number leads to them. */
function tally(overview) {
  const away = awayNames(overview);
  const counts = [...STATES, 'away'].map((state) => [
    state,
    overview.nodes.filter((node) => stateOf(node, away) === state).length,
  ]);
  return html`<p class="tally">
    ${counts.map(
      ([state, count]) =>
        count > 0 &&
        html`<a href="${listAddress({ search: state })}"
          >${signed(state === 'away' ? 'open' : state, `${number(count)} ${state}`)}</a
        >`,
    )}
  </p>`;
}

/** @returns {import('./columns.js').Row[]} */
function rowsOf({ overview, data }) {
  const spellsOf = lastDay(overview, data.events, data.stops);
  const newest = newestBuild(overview.nodes);
  const away = awayNames(overview);
  const paused = new Set(overview.problems.filter(isPause).flatMap(({ nodes }) => nodes));
  return overview.nodes.map((node) => ({
    node,
    isAway: away.has(node.node),
    isPaused: paused.has(node.node),
    spells: spellsOf(node),
    waiting: data.waiting.byNode.get(node.node) || [],
    lag: lag(node, newest),
  }));
}

/** @param {import('./app.js').Page} page */
export function machines(page) {
  const { query } = page.route;
  const { search = '', label = '', sort = '' } = query;
  const all = rowsOf(page);
  const columns = columnsOf(all);
  const by =
    columns.find(({ id }) => id === sort.replace(/^-/, '')) ||
    columns.find(({ id }) => id === USUAL_ORDER);
  const isReversed = sort === '-' + by.id;
  const found = sorted(all.filter((row) => matches(row, search, label)), by, isReversed);
  const drawn = found.slice(0, Math.max(ROWS, Number(query.rows) || 0));
  selectable = found.filter(({ node }) => node.key).map(({ node }) => node.node);
  const downOn = (names) => found.flatMap(({ node }) => (names.has(node.node) ? servicesDown(node) : []));
  return html`<h2 class="unseen">Machines</h2>
    ${glance(all, page.overview)}
    <form role="search" id="find">
      <input
        type="search"
        name="search"
        aria-label="Find machines by name, state, label, link or version"
        placeholder="Name, state, label or link"
      />
      ${labelChoice(page.overview.nodes, label)} ${orderChoice(columns, isReversed && by)}
      <p role="status">
        ${(search || label) && html`${found.length === 0 ? 'No machine matches.' : `${number(found.length)} of ${number(all.length)} machines.`} <a href="#fleet">Show all</a>`}
      </p>
      ${tally(page.overview)}
    </form>
    <div class="board" data-key="table">
      <table class="nodes">
        <thead>
          <tr>
            ${isOperator() && html`<th class="tick" scope="col"><label>${tickAll}<span class="unseen">Select all</span></label></th>`}
            ${columns.map((column) => heading(column, column === by, isReversed, query))}
          </tr>
        </thead>
        <tbody>
          ${drawn.map((row) => line(row, columns, page))}
        </tbody>
      </table>
    </div>
    ${legend}
    ${
      drawn.length < found.length &&
      html`<p class="more" data-key="more">
        <a href="${listAddress({ ...query, rows: String(drawn.length + ROWS_MORE) })}">Show more</a>
        <small>${number(drawn.length)} of ${number(found.length)} machines</small>
      </p>`
    }
    ${isOperator() && selectionBar(selectable, downOn)}`;
}

/** Each word must be the machine's state, or a part of another text in its row. */
function matches({ node, isAway, isPaused, lag: lags }, search, label) {
  const labels = labelsOf(node);
  const text = [node.node, node.link, node.version, lags, isPaused ? 'paused' : '', ...labels].join(' ').toLowerCase();
  const has = (word) =>
    STATES.includes(word) || word === 'away' ? (isAway ? 'away' : node.state) === word : text.includes(word);
  return (!label || labels.includes(label)) && search.toLowerCase().split(/\s+/).every(has);
}

/** The chosen label stays a choice when no machine has it any more. */
function labelChoice(nodes, chosen) {
  const counts = new Map(chosen ? [[chosen, 0]] : []);
  nodes.flatMap(labelsOf).forEach((label) => counts.set(label, (counts.get(label) || 0) + 1));
  const labels = [...counts.keys()].sort(naturally);
  return (
    labels.length > 0 &&
    html`<select name="label" aria-label="Show only machines with this label">
      <option value="">Any label</option>
      ${labels.map((label) => html`<option data-key="${label}" value="${label}">${label} (${number(counts.get(label))})</option>`)}
    </select>`
  );
}

/** On a phone the table has no headings to tap. */
const orderChoice = (columns, reversed) =>
  html`<select name="sort" class="order" aria-label="Sort machines by">
    <option value="">Sort by…</option>
    ${columns.map(({ id, title }) => html`<option data-key="${id}" value="${id}">${title}</option>`)}
    ${reversed && html`<option data-key="-" value="-${reversed.id}">${reversed.title}, reversed</option>`}
  </select>`;

function heading({ id, title, descends }, isChosen, isReversed, query) {
  const direction = Boolean(descends) === isReversed ? 'ascending' : 'descending';
  const sort = isChosen && !isReversed ? '-' + id : id;
  return html`<th class="c-${id}" scope="col" ${isChosen && html`aria-sort="${direction}"`}>
    <a href="${listAddress({ ...query, sort })}">${title}</a>
  </th>`;
}

function line(row, columns, page) {
  const { node } = row;
  const cells = columns.map(
    ({ id, title, value, cell, isUsual }) =>
      html`<td class="c-${id} ${isUsual?.(row) && 'usual'}" data-lead="${title}">${value(row) !== undefined && cell(row, page)}</td>`,
  );
  return html`<tr class="${hasOldReadings(node) && 'old'}" data-key="${idOf(node)}">${isOperator() && html`<td class="tick"><label>${tickBox(node)}</label></td>`}${cells}</tr>`;
}

/**
 * Filters while the reader types, and follows the ticks.
 *
 * @param {Element} element
 * @param {import('./app.js').Page} page
 */
export function shown(element, { route }) {
  const form = element.querySelector('#find');
  if (form) {
    follow(form, route.query, listAddress);
    followTicks(element.querySelector('.nodes'), selectable);
  }
}
