// Names, units and scales of health readings.
import { number } from './text.js';
import { words } from './time.js';

const NAMES = {
  disk_free_pct: 'disk free',
  disk_free_mb: 'disk free',
  disk_pct: 'disk in use',
  disk_inodes_free_pct: 'inodes free',
  mem_pct: 'RAM in use',
  cpu_pct: 'CPU in use',
  swap_pct: 'swap in use',
  load1: 'load',
  temp_c: 'temperature',
  battery_pct: 'battery',
  links_up: 'links up',
};
const UNITS = {
  pct: '%',
  c: '°C',
  mb: 'MB',
  kb: 'kB',
  gb: 'GB',
  ms: 'ms',
  min: 'min',
  m: 'm',
  v: 'V',
  bps: 'bit/s',
};

/** @param {string} reading */
const unitOf = (reading) => (reading.match(/_([a-z]+)$/) || [])[1];

/** @param {string} reading */
export const isUpOrDown = (reading) => unitOf(reading) === 'up' && reading !== 'links_up';

/**
 * A name for people; the node's own name stands beside it.
 *
 * @param {string} reading
 * @param {string} [stated] the unit, if the name does not give it
 */
export function label(reading, stated) {
  const unit = stated === undefined ? unitOf(reading) : '';
  const plain =
    unit in UNITS || unit === 's' || unit === 'up' ? reading.replace(/_[a-z]+$/, '') : reading;
  return NAMES[reading] || plain.replaceAll('_', ' ');
}

/**
 * A value with its unit.
 *
 * @param {string} reading
 * @param {number} value
 * @param {string} [stated] the unit, if the name does not give it
 */
export function valued(reading, value, stated) {
  const unit = unitOf(reading);
  if (stated !== undefined) {
    return `${number(value)}\u00a0${stated}`.trim();
  } else if (isUpOrDown(reading)) {
    return value > 0 ? 'up' : 'down';
  } else if (unit === 's') {
    return words(value);
  }
  return UNITS[unit] ? `${number(value)}\u00a0${UNITS[unit]}` : number(value);
}

/**
 * Where a value stands on its scale from 0 to 100, with its limits; nothing if it has no scale.
 *
 * @param {{name: string, value: number, degraded?: number, critical?: number}} reading
 */
export function scaled({ name, value, degraded, critical }) {
  const limits = [degraded, critical].filter((limit) => limit !== undefined);
  if (unitOf(name) !== 'pct' && limits.length === 0) {
    return null;
  }
  const full = unitOf(name) === 'pct' ? 100 : 1.3 * Math.max(value, ...limits);
  const part = (amount) => Math.min(100, Math.max(0, (100 * amount) / (full || 1)));
  return { value: part(value), limits: limits.map(part) };
}
