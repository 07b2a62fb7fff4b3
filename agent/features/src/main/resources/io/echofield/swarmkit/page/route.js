// The address after the "#": the open view, its item and its filters.

/**
 * @typedef {object} Route
 * @property {string} view
 * @property {string} item what of it, such as a task's ID
 * @property {Record<string, string>} query
 */

/**
 * Reads the address.
 *
 * @param {string[]} views those that there are, the usual one first
 * @returns {Route}
 */
export function route(views) {
  const [path, query = ''] = location.hash.slice(1).split('?');
  const [view, ...item] = path.split('/');
  return {
    view: views.includes(view) ? view : views[0],
    item: decoded(item.join('/')),
    query: Object.fromEntries(new URLSearchParams(query)),
  };
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * @param {Route} one
 * @param {Route} other
 */
export const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);
