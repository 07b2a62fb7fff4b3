// The last days of another machine: when it was away, its faults, and which time is missing.
import { ask } from './api.js';
import { html } from './html.js';
import { unbroken } from './names.js';
import { margin, sign, typed } from './parts.js';
import { label, valued } from './readings.js';
import { isOfSchedule } from './schedules.js';
import { sentence } from './text.js';
import { DAY_SECONDS, moment, now, words } from './time.js';

const FRESH_SECONDS = 60;
const ROWS_MAX = 8;
const UNSAVED_MILLIS_MAX = 15 * 60 * 1000;

/** The view waits this long for the other machine; a later answer shows with the next look. */
const PATIENCE_MILLIS = 800;

/** Of the machine that was shown last. */
let kept = {};

/**
 * Asks for the past of another machine, at most once a minute. The node fetches what it lacks, if
 * that costs nothing.
 *
 * @param {any} node
 * @returns {Promise<any>} the answer of health.history; nothing if there is none
 */
export async function daysOf(node) {
  if (node.self || !node.key) {
    return undefined;
  }
  if (kept.key !== node.key || now() - kept.at > FRESH_SECONDS || kept.again) {
    const entry = { key: node.key, at: now(), days: kept.key === node.key ? kept.days : undefined };
    kept = entry;
    const look = async (query) => {
      entry.days = await ask('health.history', { node: node.key, ...query }).catch(() => entry.days);
      return isComing(entry.days);
    };
    if (await look({ wait_s: 0 })) {
      const fetched = look().then((coming) => (entry.again = coming));
      await Promise.race([fetched, new Promise((go) => setTimeout(go, PATIENCE_MILLIS))]);
    }
    return entry.days;
  }
  return kept.days;
}

export const isComing = (days) => Boolean(days) && days.missing.some(({ code }) => code === 'asking');

/**
 * A node that is killed loses its last readings, so its history dates the stop too early. If this
 * node saw the connection break soon afterwards, that is the beginning.
 *
 * @param {{from: number, to: number}} stop
 * @param {any[]} events about that machine
 */
export function dated({ from, to }, events) {
  const breaks = events
    .filter(({ state }) => state === 'offline')
    .map(({ time }) => Date.parse(time))
    .filter((time) => time >= from && time < Math.min(to, from + UNSAVED_MILLIS_MAX));
  return { from: breaks.length > 0 ? Math.min(...breaks) : from, to };
}

/**
 * Adds the message of its check to a problem of another machine. Only the history has those.
 *
 * @param {any} problem
 * @param {any} [days] an answer of health.history
 * @param {string} today
 */
export function withMessage(problem, days, today) {
  const period = days?.periods.find(({ reading, lasting }) => lasting && reading === problem.about);
  if (!period?.why || period.source || isOfSchedule({ name: period.reading })) {
    return problem;
  }
  const message = sentence(`Reported${period.from ? ` at ${moment(period.from, today)}` : ''}: ${period.why}`);
  const prefixed = (text) => [message, text].filter(Boolean).join(' ');
  return { ...problem, why: prefixed(problem.why), why_parts: problem.why_parts?.map((part, i) => (i === 0 ? prefixed(part) : part)) };
}

/**
 * One list, newest first.
 *
 * @param {any} days an answer of health.history about another machine
 * @param {string} today
 * @param {any[]} events about that machine
 */
export function pastDays(days, today, events) {
  const faults = days.periods
    .filter(({ reading, lasting }) => !(lasting && isOfSchedule({ name: reading }))) // it is among the problems
    .map((period) => {
      if (period.reading || !period.from || !period.to) {
        return period;
      }
      const { from, to } = dated({ from: Date.parse(period.from), to: Date.parse(period.to) }, events);
      return { ...period, from: new Date(from).toISOString(), seconds: (to - from) / 1000 };
    })
    .map((period) => ({ ...period, ...fault(period) }));
  const away = days.away.map((period) => ({
    ...period,
    state: 'silent',
    text: html`<b>Out of contact for ${words(period.seconds)}</b>, until ${moment(period.to, today)}.`,
  }));
  const items = [...faults, ...away]
    .sort((a, b) => Date.parse(b.from) - Date.parse(a.from))
    .map(
      ({ state, from, text }) =>
        html`<li class="${sign(state)}">
          ${margin(from, today)}
          <p>${text}</p>
        </li>`,
    );
  const rest = items.splice(items.length > ROWS_MAX + 1 ? ROWS_MAX : items.length);
  return html`<div class="days" data-key="days">
    <h2>Last ${words(days.since_s)}</h2>
    ${days.known && days.periods.length === 0 && html`<p>No problem is on record.</p>`}
    ${items.length > 0 && html`<ol class="log tight">${items}</ol>`}
    ${
      rest.length > 0 &&
      html`<details>
        <summary>${rest.length} earlier</summary>
        <ol class="log tight">${rest}</ol>
      </details>`
    }
    ${missingTimes(days.missing, today)}
  </div>`;
}

function fault({ reading, source, state, value, why, seconds, lasting }) {
  if (!reading) {
    return { state: 'offline', text: `Its node did not run for ${words(seconds)}.` };
  } else if (source) {
    const length = seconds > 0 ? `for ${words(seconds)}` : 'briefly';
    return { text: html`<b>${unbroken(why)}</b>: ${lasting ? 'since then' : length}.` };
  }
  const course = lasting ? `became ${state}, and has not recovered` : `was ${state} ${seconds > 0 ? `for ${words(seconds)}` : 'briefly'}`;
  return {
    text: html`<b>${unbroken(label(reading))}</b> ${course}.
      ${unbroken(sentence(why || valued(reading, value)))}`,
  };
}

/**
 * @param {any[]} rows `missing` of an answer of health.history
 * @param {string} today
 */
export const missingTimes = (rows, today) => rows.map((row, i) => missing(row, rows[i + 1], today));

/** The last of several times with the same reason says it. */
function missing(row, next, today) {
  const says = !next || next.code !== row.code;
  return html`<p class="${row.code === 'not_kept' && 'small'}">
      No history for ${words(row.seconds > DAY_SECONDS ? Math.round(row.seconds / DAY_SECONDS) * DAY_SECONDS : row.seconds)} before ${moment(row.to, today)}. ${says && unbroken(row.why)}
    </p>
    ${says && row.command && typed(row.command)}`;
}
