// States over time, as a strip. Bad times are taller than good ones, so that colour is not needed.
import { html } from './html.js';
import { DAY_MILLIS, clock } from './time.js';

/** The most events that the node returns. */
export const EVENTS_MAX = 1000;

const CELLS = 48;
const SPELLS_NAMED_MAX = 4;

/** From the best to the worst; a cell shows the worst state of its time. */
const COLOURS = {
  ok: 'var(--calm)',
  degraded: 'var(--degraded)',
  silent: 'var(--gone)',
  offline: 'var(--gone)',
  critical: 'var(--critical)',
};
const RANKS = Object.keys(COLOURS);

/**
 * A time in one state. Times without a spell are unknown.
 *
 * @typedef {{state: string, from: number, to: number}} Spell
 */

/** @param {Spell} spell */
export const isOutage = ({ state }) => state === 'silent' || state === 'offline';

/**
 * Finds the states of each machine during the last day in this node's event log.
 *
 * @param {any} overview
 * @param {any[]} events rows of log.list, newest first
 * @param {{from: number, to: number}[]} stops when this node did not run, and so saw nothing
 * @returns {(node: any) => Spell[]}
 */
export function lastDay(overview, events, stops) {
  const end = Date.parse(overview.time);
  const oldest = events.length > 0 ? Date.parse(events[events.length - 1].time) : end;
  // A quiet fleet has no events, although this node has watched it since its start.
  const started = end - 1000 * (overview.nodes.find((node) => node.self)?.uptime_s || 0);
  const start = events.length < EVENTS_MAX ? Math.min(oldest, started) : oldest;
  const changes = new Map();
  for (const event of events.filter(({ rule, state }) => !rule && state in COLOURS).reverse()) {
    for (const name of event.nodes) {
      changes.set(name, [...(changes.get(name) || []), event]);
    }
  }
  return (node) => {
    const marks = marksOf(node, changes.get(node.node) || [], start);
    const spells = marks.map((mark, i) => ({ ...mark, to: marks[i + 1]?.from ?? end + 1 }));
    const own = node.self ? stops.map((stop) => ({ ...stop, state: 'offline' })) : [];
    return [...stops.reduce(without, spells), ...own]
      .map((spell) => ({ ...spell, from: Math.max(spell.from, end - DAY_MILLIS) }))
      .filter(({ from, to }) => from < to)
      .sort((a, b) => a.from - b.from);
  };
}

/** The beginnings of a machine's states. Its row has the last word on the present one. */
function marksOf(node, events, start) {
  const marks = events.map(({ state, time }) => ({ state, from: Date.parse(time) }));
  const [first] = events;
  const wasWell = first
    ? first.state !== 'ok' && !first.text.endsWith(' is new here.')
    : node.state === 'ok';
  if (wasWell) {
    marks.unshift({ state: 'ok', from: start });
  }
  const last = marks[marks.length - 1];
  if (node.since && node.state in COLOURS && last?.state !== node.state) {
    marks.push({ state: node.state, from: Math.max(Date.parse(node.since), last?.from ?? 0) });
  }
  return marks;
}

export const without = (spells, gap) =>
  spells.flatMap((spell) => [
    { ...spell, to: Math.min(spell.to, gap.from) },
    { ...spell, from: Math.max(spell.from, gap.to) },
  ]).filter(({ from, to }) => from < to);

/**
 * "02:10 to 04:35", or "since 02:10".
 *
 * @param {Spell} spell
 * @param {number} end the present time
 */
export const during = ({ from, to }, end) =>
  to < end
    ? `${clock(from)} to ${clock(to)}`
    : end - from < DAY_MILLIS
      ? `since ${clock(from)}`
      : 'all day';

/**
 * @param {Spell[]} spells
 * @param {number} from the time at its left end
 * @param {number} to
 * @param {Record<string, string>} words for states that have other names here
 */
export function strip(spells, from, to, words = {}) {
  const cells = new Array(CELLS).fill(-1);
  const place = (time) => (CELLS * (time - from)) / (to - from);
  for (const spell of spells) {
    const last = Math.min(CELLS, Math.ceil(place(spell.to)));
    for (let i = Math.min(CELLS - 1, Math.max(0, Math.floor(place(spell.from)))); i < last; i++) {
      cells[i] = Math.max(cells[i], RANKS.indexOf(spell.state));
    }
  }
  const bad = spells.filter(({ state }) => state !== 'ok').slice(-SPELLS_NAMED_MAX);
  const text =
    bad.map((spell) => `${words[spell.state] || spell.state} ${during(spell, to)}`).join(', ') ||
    (spells.length > 0 ? `${words.ok || 'ok'} whenever known` : 'unknown');
  const tall = gradient(cells.map((rank) => (rank > 0 ? COLOURS[RANKS[rank]] : '#0000')));
  const low = gradient(cells.map((rank) => (rank < 0 ? 'var(--line)' : COLOURS[RANKS[rank]])));
  return html`<span class="strip" role="img" aria-label="${text}" title="${text}" style="background-image:${tall},${low}"></span>`;
}

const MEANINGS = { ok: 'ok', degraded: 'degraded', critical: 'critical', silent: 'out of contact', unknown: 'unknown' };

/** What the colours of a strip mean. */
export const legend = html`<p class="legend small" data-key="legend">
  Last 24 h:
  ${Object.entries(MEANINGS).map(
    ([state, text]) => html`<span><i style="background:${COLOURS[state] || 'var(--line)'}"></i>${text}</span>`,
  )}
</p>`;

function gradient(colours) {
  const stops = colours.flatMap((colour, i) =>
    colour === colours[i + 1] ? [] : [`${colour} 0 ${((100 * (i + 1)) / CELLS).toFixed(2)}%`],
  );
  return `linear-gradient(90deg,${stops.join()})`;
}
