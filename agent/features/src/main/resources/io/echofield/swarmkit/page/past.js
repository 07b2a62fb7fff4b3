// Asks for the readings of the last day.
import { ask } from './api.js';
import { DAY_SECONDS, now } from './time.js';
import { without } from './strip.js';

const POINTS = 144;
const FRESH_SECONDS = 60;
const READINGS_MAX = 16;

/** A shorter past tells nothing yet. */
const SPAN_MILLIS_MIN = 2 * 60 * 1000;

/** The node keeps what its checks found, and counts its links itself. */
export const isKept = (name) => !['links', 'links_up'].includes(name);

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
 * @param {{from: number, to: number}[]} stops when the node did not run
 * @returns {Promise<Map<string, any[]>>} points by reading, none where the past is not known
 */
export async function pastOf(readings, node, days, stops) {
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
  const pointsOf = async (name) => {
    if (!kept.has(name) || now() - kept.get(name).at > FRESH_SECONDS) {
      const query = { reading: name, points: POINTS, ...whose, ...lastDay };
      const answer = await ask('health.history', query).catch(() => ({ points: [] }));
      kept.set(name, { at: now(), points: answer.points });
    }
    return withStops(kept.get(name).points, stops);
  };
  const asked = readings.filter(({ name }) => isKept(name)).slice(0, READINGS_MAX);
  const wanted = asked.map(async ({ name }) => {
    const points = await pointsOf(name);
    const last = points[points.length - 1];
    if (last && Date.parse(last.to) - Date.parse(points[0].from) > SPAN_MILLIS_MIN) {
      found.set(name, points);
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
