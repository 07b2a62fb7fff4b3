// Asks for the readings of the last day, and draws one large chart of all that is known.
import { ask } from './api.js';
import { now } from './time.js';
import { valued } from './readings.js';
import { without } from './strip.js';

const DAY_SECONDS = 86400;
const DAY_STEPS = [1, 2, 4, 7].map((days) => days * DAY_SECONDS);
const POINTS = 144;
const FRESH_SECONDS = 60;
const READINGS_MAX = 16;

/** A shorter past tells nothing yet. */
const SPAN_MILLIS_MIN = 2 * 60 * 1000;

/** The node keeps what its checks found, and counts its links itself. */
const NOT_KEPT = new Set(['links', 'links_up']);

/** Longer without a reading, and the line has a gap. */
export const GAP_MILLIS = 30 * 60 * 1000;

const kept = new Map();

/** This node's key, or the answer about another machine that the readings belong to. */
let keptOf;

/**
 * Asks for the past of readings, each at most once a minute.
 *
 * @param {{name: string}[]} readings
 * @param {any} node whose readings they are
 * @param {any} [days] what is known of the past of another machine
 * @param {string} [chosen] the reading with the large chart
 * @param {{from: number, to: number}[]} stops when the node did not run
 * @returns {Promise<Map<string, any[]> & {whole?: any[]}>} points by reading, none where the past
 *   is not known; and all points of the chosen reading
 */
export async function pastOf(readings, node, days, chosen, stops) {
  const found = new Map();
  if (!node.self && !(days && days.known)) {
    return found;
  }
  if (keptOf !== (days || node.key)) {
    keptOf = days || node.key;
    kept.clear();
  }
  const whose = node.self ? {} : { node: node.key, wait_s: 0 };
  const lastDay = { since_s: Math.round(DAY_SECONDS + (node.age_s || 0)) }; // before it fell silent
  const pointsOf = async (name, span) => {
    const id = name + (span.since_s ? '' : ' whole');
    if (!kept.has(id) || now() - kept.get(id).at > FRESH_SECONDS) {
      const query = { reading: name, points: POINTS, ...whose, ...span };
      const answer = await ask('health.history', query).catch(() => ({ points: [] }));
      kept.set(id, { at: now(), points: answer.points });
    }
    return withStops(kept.get(id).points, stops);
  };
  const asked = readings
    .filter(({ name }) => !NOT_KEPT.has(name))
    .slice(0, READINGS_MAX);
  const wanted = asked.map(async ({ name }) => {
    const points = await pointsOf(name, lastDay);
    const last = points[points.length - 1];
    if (last && Date.parse(last.to) - Date.parse(points[0].from) > SPAN_MILLIS_MIN) {
      found.set(name, points);
      if (name === chosen && !node.self) {
        const whole = await pointsOf(name, {});
        found.whole = whole.length > 0 ? whole : points;
      }
    }
  });
  await Promise.all(wanted);
  return found;
}

/** Takes the stops out of the points. The last point before a stop is marked: its line ends there. */
export function withStops(points, stops) {
  const iso = (time) => new Date(time).toISOString();
  const pieces = points.flatMap((point) => {
    const span = { from: Date.parse(point.from), to: Date.parse(point.to) };
    const inside = stops.filter(({ from, to }) => from < span.to && to > span.from);
    return inside.length === 0
      ? [point]
      : inside.reduce(without, [span]).map(({ from, to }) => ({ ...point, from: iso(from), to: iso(to) }));
  });
  return pieces.map((point, i) => ({
    ...point,
    isLast: stops.some(({ from, to }) => to > Date.parse(point.to) && from < Date.parse(pieces[i + 1]?.from)),
  }));
}

/** Points with a null between those that are far apart. */
function withGaps(points) {
  const rows = [];
  let last = 0;
  for (const point of points) {
    const time = Date.parse(point.from);
    if (last && time - last > GAP_MILLIS) {
      rows.push({ time: last + 1, value: null });
    }
    rows.push({ time, value: point.mean });
    last = Date.parse(point.to || point.from);
    if (point.isLast) {
      rows.push({ time: last + 1, value: point.mean }, { time: last + 2, value: null });
      last = 0;
    }
  }
  return rows;
}

/**
 * Draws one reading with its axes.
 *
 * @param {HTMLElement & {drawn?: string, plot?: any}} element
 * @param {string} reading
 * @param {any[]} points
 * @param {string} [unit]
 */
export async function drawChart(element, reading, points, unit) {
  const color = (name) => getComputedStyle(document.body).getPropertyValue(name).trim();
  const signature = [
    reading,
    points.length,
    points[points.length - 1].to,
    color('--bg'),
    element.clientWidth,
  ].join();
  if (element.drawn === signature) {
    return;
  }
  element.drawn = signature;
  addStyle('vendor/uplot.css');
  const { default: Plot } = await import('./vendor/uplot.js');
  const rows = withGaps(points);
  const isLong = rows[rows.length - 1].time - rows[0].time > 2000 * DAY_SECONDS;
  const axis = {
    stroke: color('--dim'),
    grid: { stroke: color('--line'), width: 1 },
    ticks: { show: false },
  };
  const options = {
    width: element.clientWidth,
    height: 220,
    legend: { show: false },
    cursor: { drag: { setScale: false, x: false, y: false } },
    series: [{}, { stroke: color('--act'), width: 2, points: { show: false } }],
    axes: [
      { ...axis, values: isLong ? '{D} {MMM}' : '{HH}:{mm}', ...(isLong && { incrs: DAY_STEPS }) },
      { ...axis, size: 80, values: (_, values) => values.map((value) => valued(reading, value, unit)) },
    ],
  };
  element.replaceChildren();
  element.plot = new Plot(
    options,
    [rows.map((row) => row.time / 1000), rows.map((row) => row.value)],
    element,
  );
}

/** @param {string} address */
function addStyle(address) {
  if (!document.querySelector(`link[href="${address}"]`)) {
    const link = Object.assign(document.createElement('link'), {
      rel: 'stylesheet',
      href: address,
    });
    document.head.append(link);
  }
}
