// The columns of the table of machines: what each shows, and how it sorts.
import { byRelease, withoutCommit } from './builds.js';
import { html } from './html.js';
import { STATES, addressOf, isNamedLink, labelsOf, signed } from './parts.js';
import { label, valued } from './readings.js';
import { strip } from './strip.js';
import { naturally, number } from './text.js';
import { DAY_MILLIS, age, moment } from './time.js';

/**
 * A machine with what the table knows about it.
 *
 * @typedef {object} Row
 * @property {any} node its row in the overview
 * @property {boolean} isAway whether it is missing, and nobody needs to look for it
 * @property {boolean} isPaused
 * @property {import('./strip.js').Spell[]} spells its last day
 * @property {string[]} waiting the titles of the tasks that wait for it
 * @property {string} lag whether its build is "older" or "other"
 *
 * @typedef {object} Column
 * @property {string} id its name in the address
 * @property {string} title
 * @property {(row: Row) => unknown} value undefined if the machine has none
 * @property {(a: any, b: any) => number} order of two values; the one that needs a look comes first
 * @property {(row: Row) => boolean} [isUsual] whether a phone can leave the value out
 * @property {(row: Row) => boolean} [isNeeded] whether a machine is a reason to show the column; by default, if it has a value
 * @property {boolean} [descends] whether that order is from high to low
 * @property {(row: Row, page: import('./app.js').Page) => unknown} cell
 */

/** A phone names the age of readings only from this age on. */
const RECENT_SECONDS = 60;

const rising = (a, b) => a - b;
const HIGHEST_FIRST = { order: (a, b) => b - a, descends: true };

/** The worst state of a machine's readings with such names. */
function stateOf({ unwell = {} }, names) {
  const states = Object.keys(unwell).filter((name) => names.test(name)).map((name) => unwell[name]);
  return STATES.find((state) => states.includes(state)) || 'ok';
}

/** Readings of an older report look old, also while their machine sends other messages. */
const FRESH_SECONDS = 900;

export const isGone = ({ state }) => state === 'silent' || state === 'offline';

export const hasOldReadings = (node) => isGone(node) || node.report_age_s > FRESH_SECONDS;

/** Whether a problem is the pause of a whole machine. */
export const isPause = ({ code, fields }) => /^paused(-until)?$/.test(code) && !fields?.check;

/** The services that a machine reports as down. */
export const servicesDown = ({ unwell = {} }) =>
  Object.keys(unwell)
    .filter((name) => name.endsWith('_up') && name !== 'links_up')
    .map((name) => name.slice(0, -3));

const meter = (value, state) =>
  html`<span class="meter ${state}" style="--v:${Math.round(Math.max(0, Math.min(100, value)))}">${Math.round(value)}%</span>`;

const figure = (text) => (value, state) => html`<span class="figure ${state}">${text(value)}</span>`;

const reading = (id, title, name, show, judgedBy = new RegExp(`^${name}$`)) => ({
  id,
  title,
  ...HIGHEST_FIRST,
  value: ({ node }) => node.readings?.[name],
  cell: ({ node }) => show(node.readings[name], stateOf(node, judgedBy)),
});

function state({ node, isAway: away, isPaused }, { overview }) {
  const until = node.away_until && `Until ${moment(node.away_until, overview.time)}`;
  return html`<span title="${away ? until || node.state : node.state !== 'ok' && node.reason}">${away ? signed('open', 'away') : signed(node.state)}</span>${isPaused && html` <small>paused</small>`}`;
}

function seen({ node }, { answered }) {
  const way = isNamedLink(node.link) ? node.link : node.via && `via ${node.via}`;
  if (node.self || node.age_s === undefined) {
    return html`<small>${node.self ? 'this node' : 'never'}</small>`;
  }
  return html`${age(node.age_s, answered)} ${way && html`<small>${way}</small>`}`;
}

function services({ node }) {
  const { services: all, services_down: down } = node.readings;
  const names = down > 0 && `Down: ${servicesDown(node).join(', ')}`;
  return html`<span class="figure ${down > 0 ? stateOf(node, /_up$/) : 'ok'}" title="${names}">${all - down}/${all}</span>`;
}

function waiting({ node, waiting: actions }, { data }) {
  const address = `#tasks?${new URLSearchParams({ status: 'open', node: node.node })}`;
  return html`<a href="${address}" title="${[...new Set(actions)].join(', ')}">${number(actions.length)}${data.waiting.isPartial && '+'}</a>`;
}

/** The machine's own page has the commit. */
function version({ node, lag }) {
  const lead = { older: 'older: ', other: 'other build of ' }[lag];
  return html`<small class="${lag && 'lags'}">${lead}${withoutCommit(node.version)}</small>`;
}

/** @type {Column[]} */
const BUILT_IN = [
  {
    id: 'name',
    title: 'Machine',
    value: ({ node }) => node.node,
    order: naturally,
    cell: ({ node }) => html`<a class="name long" href="${addressOf(node)}">${node.node}</a>`,
  },
  {
    id: 'state',
    title: 'State',
    value: (row) => Math.max(0, STATES.indexOf(row.isAway ? 'suspect' : row.node.state)),
    order: rising,
    cell: state,
  },
  {
    id: 'labels',
    title: 'Labels',
    value: ({ node }) => labelsOf(node).join(' ') || undefined,
    order: naturally,
    cell: ({ node }) => html`<small title="${labelsOf(node).join(' ')}">${labelsOf(node).join(' ')}</small>`,
  },
  {
    id: 'seen',
    title: 'Last seen',
    ...HIGHEST_FIRST,
    value: ({ node }) => node.age_s ?? Number.MAX_SAFE_INTEGER,
    cell: seen,
  },
  {
    id: 'day',
    title: 'Last 24 h',
    ...HIGHEST_FIRST,
    value: ({ spells }) =>
      spells.reduce((sum, spell) => sum + (spell.state === 'ok' ? 0 : spell.to - spell.from), 0),
    cell: ({ spells }, { overview }) =>
      strip(spells, Date.parse(overview.time) - DAY_MILLIS, Date.parse(overview.time)),
  },
  {
    id: 'measured',
    title: 'Measured',
    ...HIGHEST_FIRST,
    value: ({ node }) => node.report_age_s,
    isUsual: ({ node }) => !(node.report_age_s >= RECENT_SECONDS),
    cell: ({ node }, { answered }) => html`<small>${age(node.report_age_s, answered)} ago</small>`,
  },
  reading('load', 'Load', 'load1', figure((value) => value.toFixed(2))),
  reading('cpu', 'CPU', 'cpu_pct', meter),
  reading('ram', 'RAM', 'mem_pct', meter),
  reading('disk', 'Disk', 'disk_pct', meter, /(^|_)(?!inodes_)[^_]+_free_pct$/),
  reading('temp', 'Temp', 'temp_c', figure((value) => `${Math.round(value)}\u00a0°C`)),
  {
    ...reading('battery', 'Battery', 'battery_pct', figure((value) => `${Math.round(value)}%`)),
    order: rising,
    descends: false,
  },
  { ...reading('services', 'Services', 'services_down'), cell: services, isUsual: ({ node }) => !node.readings?.services_down },
  {
    id: 'waiting',
    title: 'Waiting',
    ...HIGHEST_FIRST,
    value: (row) => row.waiting.length || undefined,
    cell: waiting,
  },
  {
    id: 'build',
    title: 'Version',
    isUsual: ({ lag }) => !lag,
    isNeeded: ({ lag }) => Boolean(lag),
    value: (row) => (row.node.version ? row : undefined),
    order: (a, b) =>
      byRelease(a.node.version, b.node.version) || b.lag.length - a.lag.length,
    cell: version,
  },
];

const statedUnit = (node, name) => (Object.hasOwn(node.units ?? {}, name) ? node.units[name] : undefined);

/** @returns {Column} */
const named = (name, rows) => ({
  id: `named-${name}`,
  title: label(name, rows.map(({ node }) => statedUnit(node, name)).find((unit) => unit !== undefined)).replace(/^./, (first) => first.toUpperCase()),
  order: rising,
  value: ({ node }) => (Object.hasOwn(node.named ?? {}, name) ? node.named[name] : undefined),
  cell: ({ node }) => figure((value) => valued(name, value, statedUnit(node, name)))(node.named[name], stateOf(node, new RegExp(`^${name}$`))),
});

/**
 * Returns the columns that any machine needs. The readings that owners have named come before the built-in ones.
 *
 * @param {Row[]} rows
 */
export function columnsOf(rows) {
  const names = [...new Set(rows.flatMap(({ node }) => Object.keys(node.named ?? {})))].sort(naturally);
  return BUILT_IN.flatMap((column) => (column.id === 'measured' ? [column, ...names.map((name) => named(name, rows))] : [column])).filter(
    ({ value, isNeeded = (row) => value(row) !== undefined }) => rows.some(isNeeded),
  );
}

/**
 * Sorts rows by a column. Machines without a value come last, and equal ones keep their order.
 *
 * @param {Row[]} rows
 * @param {Column} column
 * @param {boolean} isReversed
 */
export function sorted(rows, { value, order }, isReversed) {
  const pairs = rows.map((row) => [value(row), row]);
  const known = pairs.filter(([each]) => each !== undefined);
  known.sort(([a], [b]) => (isReversed ? order(b, a) : order(a, b)));
  return [...known, ...pairs.filter(([each]) => each === undefined)].map(([, row]) => row);
}
