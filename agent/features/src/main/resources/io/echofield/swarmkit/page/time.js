// Ages and times. The node sends ages in seconds, and the page counts on from there, so that the reader's clock may be wrong.
import { html } from './html.js';

const MINUTE = 60;
const HOUR = 3600;
export const DAY_SECONDS = 86400;
export const DAY_MILLIS = 1000 * DAY_SECONDS;

let steady = performance.now();
let wall = Date.now();
let passed = 0;

/**
 * Seconds since the page was opened. A browser's steady clock may stand still while the machine
 * sleeps, and its wall clock may be set: the one that went further counts, since news that look older
 * than they are do less harm than those that look fresh.
 */
export function now() {
  const steadyNow = performance.now();
  const wallNow = Date.now();
  passed += Math.max(0, steadyNow - steady, wallNow - wall) / 1000;
  steady = steadyNow;
  wall = wallNow;
  return passed;
}

/**
 * An age in one unit: "5 s", "3 min", "2 h", "4 d".
 *
 * @param {number} seconds
 */
export function short(seconds) {
  const s = Math.max(0, Math.floor(seconds));
  return s < MINUTE
    ? `${s}\u00a0s`
    : s < HOUR
      ? `${Math.floor(s / MINUTE)}\u00a0min`
      : s < 2 * DAY_SECONDS
        ? `${Math.floor(s / HOUR)}\u00a0h`
        : `${Math.floor(s / DAY_SECONDS)}\u00a0d`;
}

/**
 * An age in up to two units: "1 h 25 min".
 *
 * @param {number} seconds
 */
export function long(seconds) {
  const s = Math.floor(seconds);
  if (s >= HOUR && s < DAY_SECONDS && s % HOUR >= MINUTE) {
    return `${short(s)} ${short(s % HOUR)}`;
  }
  return short(s);
}

/**
 * An age in words: "4 minutes".
 *
 * @param {number} seconds
 */
export function words(seconds) {
  const s = Math.max(0, Math.floor(seconds));
  const [count, unit] =
    s < MINUTE
      ? [s, 'second']
      : s < HOUR
        ? [Math.floor(s / MINUTE), 'minute']
        : s < 2 * DAY_SECONDS
          ? [Math.floor(s / HOUR), 'hour']
          : [Math.floor(s / DAY_SECONDS), 'day'];
  return `${count} ${unit}${count === 1 ? '' : 's'}`;
}

const FORMATS = { short, long, words };

/**
 * An age that goes on by itself until the next answer.
 *
 * @param {number | undefined} seconds the age when the answer came; nothing if it is not known
 * @param {number} answered when the answer came, by now()
 * @param {'short' | 'long' | 'words'} form
 */
export function age(seconds, answered, form = 'short') {
  if (seconds === undefined) {
    return '';
  }
  const born = answered - seconds;
  return html`<span data-born="${born.toFixed(1)}" data-form="${form}"
    >${FORMATS[form](now() - born)}</span
  >`;
}

/** Lets all ages on the page go on. */
export function tick() {
  const present = now();
  for (const element of document.querySelectorAll('[data-born]')) {
    const text = FORMATS[element.dataset.form](present - Number(element.dataset.born));
    if (element.firstChild && element.firstChild.nodeValue !== text) {
      element.firstChild.nodeValue = text;
    }
  }
}

const CLOCK = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });
export const DATE = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });
const YEAR = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric' });

/**
 * The time of day, in the reader's time zone.
 *
 * @param {string} iso
 */
export const clock = (iso) => CLOCK.format(new Date(iso));

/**
 * The date, or nothing if it is the day of the other time.
 *
 * @param {string} iso
 * @param {string} today the time of the answer, by the node's clock
 */
export function date(iso, today) {
  const [day, present] = [new Date(iso), new Date(today)];
  if (day.toDateString() === present.toDateString()) {
    return '';
  }
  return (day.getFullYear() === present.getFullYear() ? DATE : YEAR).format(day);
}

/**
 * "since 01:47" or "since 24 Nov, 01:47".
 *
 * @param {string} iso
 * @param {string} today
 */
export function moment(iso, today) {
  const day = date(iso, today);
  return day ? `${day}, ${clock(iso)}` : clock(iso);
}

/**
 * A sentence of the node, with its times as the reader's clock shows them.
 *
 * @param {string} text
 * @param {string} today
 */
export const timed = (text, today) =>
  text.replace(/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, (iso) =>
    Number.isNaN(Date.parse(iso)) ? iso : moment(iso, today),
  );
