// One reading over a day, a week, a month or a year: its chart, its extremes and its table.
import { ask } from './api.js';
import { isComing, missingTimes } from './days.js';
import { html } from './html.js';
import { addressOf } from './parts.js';
import { GAP_MILLIS } from './past.js';
import { valued } from './readings.js';
import { counted, sentence } from './text.js';
import { DATE, DAY_SECONDS, clock, date, moment, now, words } from './time.js';

/**
 * @typedef {object} Chart
 * @property {any} reading as the machine's page shows it, with its limits
 * @property {any} node
 * @property {string} span a key of SPAN_SECONDS
 * @property {string} today the right edge, by the node's clock
 * @property {any} answer of health.history; with `failure` if there was none
 * @property {any[]} points those to draw
 */

const SPAN_SECONDS = new Map(Object.entries({ day: 1, week: 7, month: 30, year: 365 }).map(([name, days]) => [name, days * DAY_SECONDS]));
const FRESH_SECONDS = 60;
const HEIGHT = 260;
const GAPS_NAMED_MAX = 2;

/** A piece of the line that is shorter than this many pixels gets a dot. */
const VISIBLE_PIXELS = 3;

/** As `health history -o csv` has them. */
const CSV_COLUMNS = ['from', 'to', 'low', 'mean', 'high', 'state'];

const MONTH = new Intl.DateTimeFormat('en-GB', { month: 'short' });

/** Of the chart that was shown last. */
let kept = {};

/** The shortest span that a machine's absence leaves at least half filled. */
const usualSpan = ({ age_s: age = 0 }) => [...SPAN_SECONDS].find(([, seconds]) => 2 * age < seconds)?.[0] ?? 'year';

/**
 * Asks for a reading's past, at most once a minute unless more of it is arriving.
 *
 * @param {any} reading
 * @param {any} node
 * @param {string | undefined} wanted the span
 * @param {string} today
 * @param {(points: any[]) => any[]} shown turns the node's points into those to draw
 * @returns {Promise<Chart>}
 */
export async function chartOf(reading, node, wanted, today, shown) {
  const span = SPAN_SECONDS.has(wanted) ? wanted : usualSpan(node);
  const id = [node.key, reading.name, span].join();
  let entry = kept;
  if (entry.id !== id || now() - entry.at > FRESH_SECONDS || entry.answer.failure || isComing(entry.answer)) {
    const query = { reading: reading.name, since_s: SPAN_SECONDS.get(span), ...(!node.self && { node: node.key, wait_s: 0 }) };
    const answer = await ask('health.history', query).catch((e) => ({ points: [], failure: e.message }));
    entry = { id, at: now(), today, answer: { missing: [], ...answer } };
    kept = entry;
  }
  const points = shown(entry.answer.points.filter(({ from, to }) => from && to));
  return { reading, node, span, today: entry.today, answer: entry.answer, points };
}

const valueText = ({ name, unit }, value) => valued(name, value, unit);

function table({ answer, node, reading, span }) {
  const rows = answer.points.map((point) => CSV_COLUMNS.map((column) => String(point[column] ?? '').replace('Z', '')));
  const text = [CSV_COLUMNS, ...rows].map((row) => row.join() + '\n').join('');
  const name = `${node.node}-${reading.name}-${span}.csv`;
  return html`<a download="${name}" href="data:text/csv,${encodeURIComponent(text)}">Download CSV</a>`;
}

/** @param {Chart} chart */
function extremes({ reading, points, span, today }) {
  const lowest = points.reduce((best, point) => (point.low < best.low ? point : best));
  const highest = points.reduce((best, point) => (point.high > best.high ? point : best));
  const when = (time) => (span === 'year' ? date(time, today) || 'today' : moment(time, today));
  const near = (value, point) => html`${valueText(reading, value)} <small>around ${when(point.from)}</small>`;
  const gaps = gapsOf(points).map(({ from, seconds }) => `${words(seconds)} from ${when(from)}`);
  const rest = gaps.splice(GAPS_NAMED_MAX).length;
  const limits = reading.limits.map(({ state, side, value }) => `${state} ${side} ${valueText(reading, value)}`);
  return html`<dl class="facts">
    <div><dt>Lowest</dt><dd>${near(lowest.low, lowest)}</dd></div>
    <div><dt>Highest</dt><dd>${near(highest.high, highest)}</dd></div>
    ${limits.length > 0 && html`<div><dt>Limits</dt><dd>${limits.join(', ')}</dd></div>`}
    ${gaps.length > 0 && html`<div><dt>Gaps</dt><dd>${gaps.join('; ')}${rest > 0 && `; ${counted(rest, 'shorter one')}`}</dd></div>`}
  </dl>
  <p class="small">The line is the mean. The paler band reaches from the lowest to the highest value.</p>`;
}

/** Returns the long times without a value, the longest first. */
const gapsOf = (points) =>
  points
    .slice(1)
    .map((point, i) => ({ from: points[i].to, seconds: (Date.parse(point.from) - Date.parse(points[i].to)) / 1000 }))
    .filter(({ seconds }) => 1000 * seconds > GAP_MILLIS)
    .sort((a, b) => b.seconds - a.seconds);

/** @param {Chart} chart */
export function largeChart(chart) {
  const { reading, node, span, today, answer, points } = chart;
  const link = (name) =>
    html`<a${name === span && html` aria-current="true"`} href="${addressOf(node)}?${String(new URLSearchParams({ reading: reading.name, span: name }))}">${name}</a>`;
  return html`<p class="chips spans">${[...SPAN_SECONDS.keys()].map(link)} ${answer.points.length > 0 && table(chart)}</p>
    ${
      points.length > 0
        ? html`<div class="chart" data-own data-key="chart"></div>${extremes(chart)}`
        : html`<p>${answer.failure ? sentence(answer.failure) : `No value is known for the last ${span}.`}</p>`
    }
    ${missingTimes(answer.missing.filter(({ code }) => code !== 'not_kept'), today)}`;
}

/** Splits points where the node stopped, or a long time passed without a value. */
function runsOf(points) {
  const runs = [];
  points.forEach((point, i) => {
    const before = points[i - 1];
    if (!before || before.isLast || Date.parse(point.from) - Date.parse(before.to) > GAP_MILLIS) {
      runs.push([]);
    }
    runs.at(-1).push(point);
  });
  return runs;
}

/** Each run has a row at its end, and an empty one after that, which breaks the line. */
const rowsOf = (runs) =>
  runs
    .flatMap((run) => {
      const end = Date.parse(run.at(-1).to) / 1000;
      const rows = run.map((point) => ({ ...point, time: Date.parse(point.from) / 1000 }));
      rows[0].runSeconds = end - rows[0].time;
      return [...rows, { ...run.at(-1), time: end }, { time: end + 0.001 }];
    })
    .sort((a, b) => a.time - b.time); // The clock may have been set back.

/** Includes the limits, so that the distance to them shows. */
function rangeOf({ name, limits }, points) {
  const values = [...points.flatMap(({ low, high }) => [low, high]), ...limits.map(({ value }) => value)];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (name.endsWith('_pct')) {
    return [Math.min(0, low), Math.max(100, high)];
  }
  const margin = 0.08 * (high - low || Math.abs(high) || 1);
  return [low < 0 ? low - margin : Math.max(0, low - margin), high + margin];
}

function tickText(seconds, step) {
  const time = new Date(seconds * 1000);
  if (step < DAY_SECONDS && time.getHours() + time.getMinutes() > 0) {
    return clock(time);
  }
  return (step < 28 * DAY_SECONDS ? DATE : MONTH).format(time);
}

/**
 * Draws the mean as a line, and the lowest and highest values as a band around it.
 *
 * @param {HTMLElement & {drawn?: string, plot?: any}} element
 * @param {Chart} chart
 */
export async function drawChart(element, { reading, node, span, today, points }) {
  const color = (name) => getComputedStyle(document.body).getPropertyValue(name).trim();
  const signature = [node.key, reading.name, span, today, color('--bg'), element.clientWidth].join();
  if (element.drawn === signature) {
    return;
  }
  element.drawn = signature;
  addStyle('vendor/uplot.css');
  const { default: Plot } = await import('./vendor/uplot.js');
  const rows = rowsOf(runsOf(points));
  const end = Date.parse(today) / 1000;
  const dots = (plot) => {
    const visible = (VISIBLE_PIXELS * SPAN_SECONDS.get(span)) / plot.width;
    return [...rows.keys()].filter((i) => rows[i].runSeconds < visible);
  };
  const describe = (plot) => {
    const row = rows[plot.cursor.idx];
    const text = (value) => valueText(reading, value);
    plot.over.title = row?.from ? `${moment(row.from, today)}: ${text(row.mean)} (${text(row.low)} to ${text(row.high)})` : '';
  };
  const axis = { stroke: color('--dim'), grid: { stroke: color('--line'), width: 1 }, ticks: { show: false } };
  const edge = { width: 1, stroke: color('--act') + 'a0', points: { show: false } };
  const options = {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [8, 16, 0, 0],
    legend: { show: false },
    cursor: { y: false, points: { show: false }, drag: { setScale: false, x: false, y: false } },
    scales: { x: { range: [end - SPAN_SECONDS.get(span), end] }, y: { range: rangeOf(reading, points) } },
    series: [{}, edge, edge, { stroke: color('--act'), width: 1.5, points: { show: false, filter: dots, size: 4, fill: color('--act') } }],
    bands: [{ series: [1, 2], fill: color('--act') + '40' }],
    axes: [
      { ...axis, size: 32, space: 56, values: (_plot, ticks, _axis, _space, step) => ticks.map((tick) => tickText(tick, step)) },
      { ...axis, size: 64, values: (_plot, ticks) => ticks.map((tick) => valueText(reading, tick)) },
    ],
    hooks: { draw: [(plot) => drawLimits(plot, reading.limits, color)], setCursor: [describe] },
  };
  element.plot?.destroy();
  element.plot = new Plot(options, ['time', 'high', 'low', 'mean'].map((field) => rows.map((row) => row[field] ?? null)), element);
}

function drawLimits(plot, limits, color) {
  const { ctx: canvas, bbox: box } = plot;
  canvas.save();
  canvas.lineWidth = devicePixelRatio;
  canvas.setLineDash([6 * devicePixelRatio, 4 * devicePixelRatio]);
  for (const { state, value } of limits) {
    const y = plot.valToPos(value, 'y', true);
    canvas.strokeStyle = color('--' + state);
    canvas.beginPath();
    canvas.moveTo(box.left, y);
    canvas.lineTo(box.left + box.width, y);
    canvas.stroke();
  }
  canvas.restore();
}

/** @param {string} address */
function addStyle(address) {
  if (!document.querySelector(`link[href="${address}"]`)) {
    document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: address }));
  }
}
