// Markup from templates, and changing a page in place. Names, reasons and task texts come from other
// machines: whatever a template inserts is escaped, unless it is markup from another template.

/** Markup that is safe to insert. */
export class Markup {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
  }

  toString() {
    return this.text;
  }
}

const ESCAPES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };

/** @param {unknown} value */
function inserted(value) {
  if (value instanceof Markup) {
    return value.text;
  } else if (Array.isArray(value)) {
    return value.map(inserted).join('');
  } else if (value === undefined || value === null || value === false) {
    return '';
  }
  return String(value).replace(/[&<>"']/g, (sign) => ESCAPES[sign]);
}

/**
 * A template of markup. Attributes in it always have quotes.
 *
 * @param {TemplateStringsArray} parts
 * @param {...unknown} values text, markup, or lists of both; undefined, null and false are nothing
 * @returns {Markup}
 */
export function html(parts, ...values) {
  return new Markup(parts.reduce((all, part, i) => all + inserted(values[i - 1]) + part));
}

/**
 * An address that may stand in a link: other machines name their pages, and could name a script.
 *
 * @param {string | undefined} address
 * @returns {string | undefined}
 */
export function webAddress(address) {
  return /^https?:\/\//i.test(address || '') ? address : undefined;
}

/**
 * Makes an element's content equal to the markup and keeps all nodes that can stay, so that focus,
 * selection and scrolling survive. Elements with a data-key are found again wherever they moved to,
 * and those with equal keys in their order; the inside of elements with data-own belongs to
 * somebody else.
 *
 * @param {Element} element
 * @param {Markup} markup
 */
export function render(element, markup) {
  const template = document.createElement('template');
  template.innerHTML = markup.text;
  const focused = document.activeElement;
  patchChildren(element, template.content);
  if (focused !== document.activeElement && focused instanceof HTMLElement && focused.isConnected) {
    focused.focus({ preventScroll: true });
  }
}

/** @param {Node} node */
const keyOf = (node) => (node instanceof HTMLElement ? node.dataset.key : undefined);

/**
 * @param {Node} have
 * @param {Node} want
 */
function patchChildren(have, want) {
  const wanted = new Set([...want.childNodes].map(keyOf));
  const keyed = new Map();
  for (const child of [...have.childNodes]) {
    const key = keyOf(child);
    if (key !== undefined && !wanted.has(key)) {
      child.remove();
    } else if (key !== undefined) {
      keyed.set(key, [...(keyed.get(key) || []), child]);
    }
  }
  let place = have.firstChild;
  for (const next of [...want.childNodes]) {
    const found = keyed.get(keyOf(next))?.shift() || place;
    if (!found || found.nodeName !== next.nodeName || keyOf(found) !== keyOf(next)) {
      have.insertBefore(next, place);
      continue;
    }
    if (found === place) {
      place = place.nextSibling;
    } else {
      have.insertBefore(found, place);
    }
    patchNode(found, next);
  }
  while (place) {
    const rest = place.nextSibling;
    place.remove();
    place = rest;
  }
}

/**
 * @param {Node} have
 * @param {Node} want
 */
function patchNode(have, want) {
  if (!(have instanceof Element)) {
    if (have.nodeValue !== want.nodeValue) {
      have.nodeValue = want.nodeValue;
    }
    return;
  }
  for (const { name } of [...have.attributes]) {
    // What the reader has opened stays open, and what was closed stays closed.
    if (!want.hasAttribute(name) && name !== 'open') {
      have.removeAttribute(name);
    }
  }
  for (const { name, value } of [...want.attributes]) {
    if (have.getAttribute(name) !== value && name !== 'open') {
      have.setAttribute(name, value);
    }
  }
  if (!have.hasAttribute('data-own')) {
    patchChildren(have, want);
  }
}
