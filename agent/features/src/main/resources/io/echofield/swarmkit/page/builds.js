// Which machines do not run the newest build. Commits have no order, so only releases can be older.

/** "0.2.0-dev+1a2b" as numbers that sort it before the release 0.2.0. */
function release(version) {
  const [, ...parts] = /^(\d+)\.(\d+)\.(\d+)(-)?/.exec(version) || ['', 0, 0, 0];
  return [...parts.slice(0, 3).map(Number), parts[3] ? 0 : 1];
}

/** "0.2.0-dev+1a2b" without its commit: "0.2.0-dev". */
export const withoutCommit = (version) => version.split('+')[0];

/** Compares two versions by their releases. */
export function byRelease(one, other) {
  const theirs = release(other);
  return release(one).reduce((order, part, i) => order || part - theirs[i], 0);
}

/**
 * Returns the build that all should run: of the newest release, this node's or else the commonest.
 *
 * @param {{version?: string, self: boolean}[]} nodes
 * @returns {string | undefined}
 */
export function newestBuild(nodes) {
  const weights = new Map();
  for (const { version, self } of nodes.filter((node) => node.version)) {
    weights.set(version, (weights.get(version) || 0) + (self ? nodes.length : 1));
  }
  return [...weights.keys()].sort((a, b) => byRelease(b, a) || weights.get(b) - weights.get(a))[0];
}

/** Returns "older", "other", or '' for the newest build and for an unknown one. */
export function lag({ version }, newest) {
  if (!version || version === newest) {
    return '';
  }
  return byRelease(version, newest) < 0 ? 'older' : 'other';
}
