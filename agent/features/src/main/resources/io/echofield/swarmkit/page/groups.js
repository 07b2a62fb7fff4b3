// Groups of machines, for swarms that are too large for one list.
import { naturally } from './text.js';

const VALUES_MIN = 2;
const VALUES_MAX = 12;

/**
 * Groups machines by the label that most of them have with 2 to 12 values, else by the beginning of
 * their names.
 *
 * @param {any[]} nodes in the order that they keep in each group
 * @returns {{name: string, nodes: any[]}[]}
 */
export function groups(nodes) {
  const label = commonLabel(nodes);
  const groupOf = label
    ? (node) => (node.labels && label in node.labels ? `${label}=${node.labels[label]}` : 'others')
    : beginning(nodes);
  const found = new Map();
  for (const node of nodes) {
    const name = groupOf(node);
    found.set(name, [...(found.get(name) || []), node]);
  }
  return [...found].map(([name, members]) => ({ name, nodes: members })).sort(othersLast);
}

function othersLast(a, b) {
  const [last, before] = [a.name === 'others', b.name === 'others'];
  return last !== before ? Number(last) - Number(before) : naturally(a.name, b.name);
}

function commonLabel(nodes) {
  const values = new Map();
  const counts = new Map();
  for (const node of nodes) {
    for (const [name, value] of Object.entries(node.labels || {})) {
      values.set(name, (values.get(name) || new Set()).add(value));
      counts.set(name, (counts.get(name) || 0) + 1);
    }
  }
  return [...values]
    .filter(
      ([name, all]) =>
        all.size >= VALUES_MIN && all.size <= VALUES_MAX && counts.get(name) * 2 > nodes.length,
    )
    .map(([name]) => name)
    .sort((a, b) => counts.get(b) - counts.get(a) || (a < b ? -1 : 1))[0];
}

/** "ws" for ws-07 and ws-12; names that begin like few others are in one group. */
function beginning(nodes) {
  const of = (node) => node.node.replace(/[^a-z]*[0-9].*$/i, '') || node.node;
  const counts = new Map();
  nodes.forEach((node) => counts.set(of(node), (counts.get(of(node)) || 0) + 1));
  const large = new Set(
    [...counts]
      .filter(([, count]) => count > 1)
      .sort((a, b) => b[1] - a[1])
      .slice(0, VALUES_MAX)
      .map(([name]) => name),
  );
  return (node) => (large.has(of(node)) ? of(node) : 'others');
}
