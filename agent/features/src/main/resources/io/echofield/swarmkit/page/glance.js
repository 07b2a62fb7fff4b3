// Answers to the usual questions about a fleet, for which one would have to sort the table.
import { withoutCommit } from './builds.js';
import { html } from './html.js';
import { listAddress, nodeLink } from './parts.js';
import { during, isOutage } from './strip.js';
import { number, shortened } from './text.js';

const NAMES_MAX = 2;
const TITLE_MAX = 24;

/** A shorter outage that is over was a restart, such as that after joining. */
const RESTART_MILLIS_MAX = 60000;

function answer(title, sort, rows, detail) {
  const names = rows
    .slice(0, NAMES_MAX)
    .map((row, i) => html`${i > 0 && ', '}${nodeLink(row.node)} <small>${detail(row)}</small>`);
  const more = rows.length > NAMES_MAX && html` <small>and ${number(rows.length - NAMES_MAX)} more</small>`;
  return html`<div>
    <dt><a href="${listAddress({ sort })}">${title}</a></dt>
    <dd>${rows.length > 0 ? [names, more] : 'none'}</dd>
  </div>`;
}

function actions({ waiting }) {
  const kinds = [...new Set(waiting)];
  const named = kinds.slice(0, NAMES_MAX).map((title) => shortened(title, TITLE_MAX));
  const more = waiting.length - named.length;
  return named.join(', ') + (more > 0 ? ` +${number(more)}` : '');
}

/**
 * @param {import('./columns.js').Row[]} rows
 * @param {any} overview
 */
export function glance(rows, overview) {
  const disk = ({ node }) => node.readings?.disk_pct ?? -1;
  const fullest = rows.filter((row) => disk(row) >= 0).sort((a, b) => disk(b) - disk(a));
  const waiting = rows.filter((row) => row.waiting.length > 0);
  waiting.sort((a, b) => b.waiting.length - a.waiting.length);
  // A machine that is expected to be away is not down.
  const end = Date.parse(overview.time);
  const isDown = (spell) => isOutage(spell) && (spell.to > end || spell.to - spell.from > RESTART_MILLIS_MAX);
  const down = rows.filter((row) => !row.isAway && row.spells.some(isDown));
  const longest = ({ spells }) =>
    spells.filter(isDown).sort((a, b) => b.to - b.from - (a.to - a.from))[0];
  const length = (row) => longest(row).to - longest(row).from;
  down.sort((a, b) => length(b) - length(a));
  const older = rows.filter((row) => row.lag === 'older');
  return html`<dl class="glance">
    ${answer('Fullest disk', 'disk', fullest.slice(0, 1), (row) => `${Math.round(disk(row))}%`)}
    ${older.length > 0 && answer('Not upgraded', 'build', older, (row) => withoutCommit(row.node.version))}
    ${answer('Tasks wait for', 'waiting', waiting, actions)}
    ${answer('Down in the last 24 h', 'day', down, (row) => during(longest(row), end))}
  </dl>`;
}
