// The stations without a link, in the order in which they need a visit.
import { isGone } from './columns.js';
import { html } from './html.js';
import { unbroken } from './names.js';
import { nodeLink, signed } from './parts.js';
import { isSensor, sizeText, waitingOf } from './sources.js';
import { counted, few, naturally } from './text.js';
import { DAY_MILLIS, words } from './time.js';

/** A station that will be full within so many days is urgent; later ones are only mentioned. */
const SOON_DAYS = 30;
const MENTIONED_DAYS = 120;

/** The kinds of reasons, the most urgent first, each with its sign. */
const KINDS = [
  ['overdue', 'critical'],
  ['critical', 'critical'],
  ['full', 'degraded'],
  ['degraded', 'degraded'],
  ['load', 'open'],
  ['later', 'open'],
];

/** Returns a reason. Within a kind, a lower order is more urgent. */
const reason = (kind, text, order = 0) => ({ rank: KINDS.findIndex(([name]) => name === kind), text, order });

/**
 * @param {any} overview
 * @param {any[]} sources those of file.list
 * @param {Map<string, string[]>} tasksByNode what waits for each machine
 * @returns {{node: any, reasons: any[]}[]}
 */
export function visitsOf(overview, sources, tasksByNode) {
  const first = ({ reasons }) => reasons[0] || { rank: KINDS.length, order: 0 };
  const overdue = new Set(overview.problems.filter(({ code }) => code === 'overdue').flatMap(({ nodes }) => nodes));
  return overview.nodes
    .map((node) => ({ node, own: sources.filter((source) => source.node === node.node) }))
    .filter(({ node, own }) => isGone(node) && (node.visit_state || own.length > 0 || overdue.has(node.node)))
    .map(({ node, own }) => ({
      node,
      reasons: [
        ...problemsOf(node, overview),
        ...filling(own, overview.time),
        ...loads(own, tasksByNode.get(node.node) || []),
      ].sort((a, b) => a.rank - b.rank || a.order - b.order),
    }))
    .sort(
      (a, b) =>
        first(a).rank - first(b).rank ||
        first(a).order - first(b).order ||
        (b.node.age_s ?? Number.MAX_VALUE) - (a.node.age_s ?? Number.MAX_VALUE) ||
        naturally(a.node.node, b.node.node),
    );
}

/** A visit cannot bring back what the base has lost, and an acknowledged problem can wait. */
const problemsOf = (node, { problems }) =>
  problems
    .filter(({ nodes = [], by_itself: isQuiet, known }) => nodes.includes(node.node) && !isQuiet && !known)
    .filter(({ code }) => code !== 'collect-lost-in-restore' && code !== 'collect-on-former-disk')
    .map(({ code, state, nodes, details = [], what: aboutFirst, age_s: seconds = 0 }) => {
      const isAboutOther = details.includes('same-problem') && nodes[0] !== node.node;
      const what = isAboutOther ? `It has the same problem as ${nodes[0]}: ${aboutFirst}` : aboutFirst;
      if (code === 'only-visited') {
        return reason('degraded', 'No link reaches it. If that is as planned, set its “presence”.');
      }
      const kind = state === 'degraded' ? 'degraded' : 'critical';
      return code === 'overdue' ? reason('overdue', `Overdue. ${what}`, -seconds) : reason(kind, what, -seconds);
    });

/**
 * Returns when a station will be full, as reasons for a visit. Sources on one disk share a reason.
 *
 * @param {any[]} sources those of the station
 * @param {string} today
 */
export function filling(sources, today) {
  const groups = new Map();
  for (const source of sources.filter(({ full_at: time }) => time)) {
    const days = Math.round((Date.parse(source.full_at) - Date.parse(today)) / DAY_MILLIS);
    const key = isSensor(source) ? source.source : days;
    const names = [...(groups.get(key)?.names || []), source.source];
    groups.set(key, { days, names, store: isSensor(source) ? 'spool' : 'disk', free: source.disk_free_bytes });
  }
  return [...groups.values()]
    .filter(({ days }) => days <= MENTIONED_DAYS)
    .map(({ days, names, store, free }) => {
      const subject = `The ${store} for ${few(names)}${free === undefined ? '' : ` had ${sizeText(free)} free, and`}`;
      return days <= 0
        ? reason('critical', `${subject} may be full by now.`, days)
        : reason(days <= SOON_DAYS ? 'full' : 'later', `${subject} will be full in about ${counted(days, 'day')}.`, days);
    });
}

function loads(sources, tasks) {
  const behind = sources.filter((source) => waitingOf(source) > 0);
  const bytes = behind.reduce((sum, source) => sum + source.waiting_bytes, 0);
  return [
    tasks.length > 0 &&
      reason('load', `${counted(tasks.length, 'task waits', 'tasks wait')} for it: ${few([...new Set(tasks)])}.`),
    behind.length > 0 && reason('load', `${sizeText(bytes)} of data waits there.`),
    sources.some(({ waits }) => waits === 'out_of_step') && reason('load', 'It must confirm what the base has.'),
  ].filter(Boolean);
}

/** @param {any[]} reasons those of one visit */
export const reasonList = (reasons) =>
  html`<ul class="reasons">
    ${reasons.map(({ rank, text }) => html`<li>${signed(KINDS[rank][1], '')}<span>${unbroken(text)}</span></li>`)}
  </ul>`;

/** @param {{node: any, reasons: any[]}[]} visits */
export const visitTable = (visits) =>
  html`<table class="rows visits">
    <thead>
      <tr>
        <th>Station</th>
        <th>Last contact</th>
        <th>Why it needs a visit</th>
      </tr>
    </thead>
    <tbody>
      ${visits.map(
        ({ node, reasons }) =>
          html`<tr data-key="${node.node}">
            <td><b>${nodeLink(node)}</b></td>
            <td data-lead="Last contact:">${node.age_s === undefined ? 'none yet' : `${words(node.age_s)} ago`}</td>
            <td class="wide">${reasons.length > 0 ? reasonList(reasons) : 'No reason is known.'}</td>
          </tr>`,
      )}
    </tbody>
  </table>`;
