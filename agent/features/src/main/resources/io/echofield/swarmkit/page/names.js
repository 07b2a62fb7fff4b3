// Names stay on one line. One that is too long for its place loses its middle, since names in a fleet
// often differ only at the end.
import { html } from './html.js';

/** Shorter names fit everywhere; longer words are no names. */
const LONG_MIN = 13;
const NAME_MAX = 32;
const KEPT_MIN = 4;

/**
 * The class of an element whose only content is this name.
 *
 * @param {string} name
 */
export const nameClass = (name) => (name.length < LONG_MIN ? 'name' : 'name long');

/**
 * A name that does not break at its hyphens.
 *
 * @param {string} name
 */
export const whole = (name) => html`<span class="${nameClass(name)}">${name}</span>`;

/**
 * A name with its punctuation, so that no line begins with a full stop.
 *
 * @param {string} before
 * @param {import('./html.js').Markup} name
 * @param {string} after
 */
export const tied = (before, name, after) =>
  before || after ? html`<span class="tied">${before}${name}${after}</span>` : name;

/**
 * A text whose names, such as "van-2", stay on one line. Parts of paths and addresses are no names.
 *
 * @param {string} text
 */
export const unbroken = (text) =>
  text.split(/(\S+)/).map((word) => {
    const [, before, name, after] =
      /^([("']*)(\w+(?:-+\w+)+)((?:'s)?[)"',.:;?!]*)$/.exec(word) || [];
    return name && name.length <= NAME_MAX ? tied(before, whole(name), after) : word;
  });

/**
 * Shortens the names that are wider than their places; the title has the whole name. Each round
 * measures all names before it changes one, so that the browser lays the page out only a few times.
 *
 * @param {Element} element
 */
export function shortenNames(element) {
  let names = [...element.querySelectorAll('.long')];
  while (names.length > 0) {
    const fitting = names.map((name) => name.clientWidth / name.scrollWidth);
    names = names.filter((name, i) => fitting[i] < 1 && shorten(name, fitting[i]));
  }
}

/** Returns whether the name could be shorter still. */
function shorten(element, part) {
  const name = (element.title = element.title || element.textContent);
  const kept = Math.max(KEPT_MIN, Math.floor(element.textContent.length * part) - 1);
  const end = Math.ceil(kept / 2);
  element.firstChild.nodeValue = `${name.slice(0, kept - end)}…${name.slice(-end)}`;
  return kept > KEPT_MIN;
}
