// Numbers and sentences.

const NUMBER = new Intl.NumberFormat('en-GB', { maximumFractionDigits: 2 });

/** @param {number} value */
export const number = (value) => NUMBER.format(value);

/** Compares names so that van-9 comes before van-10. */
export const naturally = new Intl.Collator('en', { numeric: true }).compare;

/**
 * "1 machine", "12 machines".
 *
 * @param {number} count
 * @param {string} one
 * @param {string} many
 */
export const counted = (count, one, many = one + 's') =>
  `${number(count)} ${count === 1 ? one : many}`;

/**
 * "a, b and c".
 *
 * @param {string[]} names
 */
export function joined(names) {
  return names.length < 2
    ? names.join('')
    : `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`;
}

/**
 * "a, b and c", or "a, b, c and 28 more".
 *
 * @param {string[]} names
 */
export const few = (names) =>
  joined(names.length > 4 ? [...names.slice(0, 3), `${number(names.length - 3)} more`] : names);

/**
 * @param {string} text
 * @param {number} max the most letters before "…"
 */
export function shortened(text, max) {
  const letters = [...text];
  return letters.length > max ? letters.slice(0, max).join('') + '…' : text;
}

let machines = new Set();

/** Tells {@link sentence} which words are names of machines. */
export const knowNames = (nodes) => (machines = new Set(nodes.map(({ node }) => node)));

/**
 * With a full stop, and a capital letter unless it begins with a name of a machine.
 *
 * @param {string} text
 * @param {string[]} names
 */
export function sentence(text, names = []) {
  const trimmed = text.trim();
  if (!trimmed) {
    return '';
  }
  const isName = machines.has(/^[\w.-]*/.exec(trimmed)[0]) || names.some((name) => trimmed.startsWith(name));
  const begun = isName ? trimmed : trimmed[0].toUpperCase() + trimmed.slice(1);
  return /[.?!:]$/.test(begun) ? begun : begun + '.';
}
