// The sources of collect: what is at home, until when it is complete, what waits and what is lost.
import { ask } from './api.js';
import { html } from './html.js';
import { nodeLink, signed } from './parts.js';
import { counted, number, sentence } from './text.js';
import { DAY_MILLIS, moment, now, words } from './time.js';

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];
const DAYS_MIN = 7;
const FRESH_MILLIS = 60000;
const GAPS_NAMED_MAX = 3;

/** A list with more sources than this is long, and is asked for less often. */
const SHORT_MAX = 30;
const LONG_PAUSE_SECONDS = 15;

/** A day with data must not look like one without. */
const BAR_PERCENT_MIN = 12;

const DAY = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', timeZone: 'UTC' });
const YEAR = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeZone: 'UTC' });

let kept = { at: -Infinity, list: { sources: [] } };

/** @returns {Promise<any>} the answer of file.list */
export async function fileList() {
  if (kept.list.sources.length <= SHORT_MAX || now() - kept.at > LONG_PAUSE_SECONDS) {
    kept = { list: await ask('file.list'), at: now() };
  }
  return kept.list;
}

/** @param {number} bytes */
export function sizeText(bytes) {
  const power = Math.min(UNITS.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${number(Number((bytes / 1000 ** power).toPrecision(3)))}\u00a0${UNITS[power]}`;
}

/** @param {any} source a source of file.list */
export const isSensor = (source) => source.waiting_messages !== undefined;

/** @param {any} source a source of file.list */
export const waitingOf = (source) => source.waiting_files ?? source.waiting_messages;

/**
 * Returns how many files or messages are lost. Provisional losses are left out.
 *
 * @param {any} source a source of file.list
 */
export const lostOf = ({ losses = [], dropped_messages: dropped = 0 }) =>
  losses.filter(({ provisional }) => !provisional).reduce((sum, { files }) => sum + files, dropped);

/**
 * Whether all that the source has at this moment is at home.
 *
 * @param {any} source a source of file.list
 */
export const isCurrent = (source) => Boolean(source.complete_until) && !source.as_of && !waitingOf(source);

/**
 * @param {any[]} sources those of file.list
 * @param {any} overview
 * @param {boolean} withStations whether the rows name their machines
 */
export function sourceTable(sources, overview, withStations) {
  const nodes = new Map(overview.nodes.map((node) => [node.node, node]));
  const days = Math.max(DAYS_MIN, ...sources.map(({ home }) => home?.days.files.length || 0));
  const hasHome = sources.some(({ home }) => home);
  const station = ({ node }) => (nodes.has(node) ? nodeLink(nodes.get(node)) : node);
  return html`<table class="rows sources">
      <thead>
        <tr>
          <th>Source</th>
          ${hasHome && html`<th>At home</th><th>Complete until</th>`}
          <th>Waiting</th>
          <th>Lost</th>
          ${hasHome && html`<th>Last ${days} days</th>`}
        </tr>
      </thead>
      <tbody>
        ${sources.map(
          (source) =>
            html`<tr data-key="${source.node}/${source.source}">
              <td class="wide">
                <b>${withStations && html`${station(source)} / `}${source.source}</b>
                ${state(source, overview.time)}
              </td>
              ${
                hasHome &&
                html`<td class="wide" data-lead="At home:">${atHome(source, overview.time)}</td>
                  <td class="wide" data-lead="Complete until:">${completeUntil(source, overview.time)}</td>`
              }
              <td class="wide" data-lead="Waiting:">${backlog(source)}</td>
              <td class="wide" data-lead="Lost:">${lost(source)}</td>
              ${hasHome && html`<td class="wide by-day">${source.home && bars(source, days)}</td>`}
            </tr>`,
        )}
      </tbody>
    </table>
    ${hasHome && legend(sources)}`;
}

function state({ text, problems, as_of: asOf, carriers = [] }, today) {
  const [{ since } = {}] = carriers;
  const when = [since && `loaded ${moment(since, today)}`, asOf && `as of ${moment(asOf, today)}`].filter(Boolean);
  return html`<small>${problems.length > 0 && signed('critical', '')}
    ${sentence(text + (when.length > 0 ? ` (${when.join(', ')})` : ''))}</small>`;
}

function atHome(source, today) {
  const { home } = source;
  if (!home) {
    return waitingOf(source) === undefined ? 'nothing yet' : 'not counted yet';
  } else if (home.files === 0) {
    return 'nothing';
  }
  const isOld = Date.parse(today) - Date.parse(home.counted) > FRESH_MILLIS;
  return html`${counted(home.files, isSensor(source) ? 'CSV file' : 'file')}
    <small>${sizeText(home.bytes)} since ${dayText(Date.parse(home.earliest), today)}${isOld && `; counted at ${moment(home.counted, today)}`}</small>`;
}

function completeUntil(source, today) {
  if (isCurrent(source)) {
    return signed('ok', 'now');
  } else if (!source.complete_until) {
    return 'unknown';
  }
  const seconds = (Date.parse(today) - Date.parse(source.complete_until)) / 1000;
  return html`${words(seconds)} ago <small>${moment(source.complete_until, today)}</small>`;
}

const unitOf = (source) => (isSensor(source) ? 'message' : 'file');

function backlog(source) {
  const count = waitingOf(source);
  if (count === undefined) {
    return 'unknown';
  }
  return html`${count === 0 ? 'nothing' : counted(count, unitOf(source))}
    <small>${count > 0 && sizeText(source.waiting_bytes)} ${source.as_of && `at the last ${source.carried ? 'visit' : 'report'}`}</small>`;
}

function lost(source) {
  const count = lostOf(source);
  if (count === 0) {
    return waitingOf(source) === undefined ? 'unknown' : 'nothing';
  }
  const isRough = source.losses?.some(({ estimated }) => estimated);
  return signed('critical', `${isRough ? 'about ' : ''}${counted(count, unitOf(source))}`);
}

const dayText = (millis, today) =>
  (new Date(millis).getUTCFullYear() === new Date(today).getUTCFullYear() ? DAY : YEAR).format(millis);

/** Returns each day since the source's first data. An empty day is a gap only if it is complete. */
function daysOf(source) {
  const { first, files, bytes, moved = [] } = source.home.days;
  const complete = Date.parse(source.complete_until);
  return files.map((count, i) => {
    const time = Date.parse(first) + i * DAY_MILLIS;
    const away = moved[i] || 0;
    const amount = isSensor(source) ? bytes[i] : count + away;
    if (count + away === 0) {
      return time + DAY_MILLIS <= complete
        ? { time, amount, kind: 'gap', text: 'no data' }
        : { time, amount, kind: 'pending', text: 'nothing yet' };
    }
    const parts = [count > 0 && `${counted(count, 'file')}, ${sizeText(bytes[i])}`, away > 0 && `${number(away)} moved away`];
    return { time, amount, kind: count > 0 ? 'data' : 'moved', text: parts.filter(Boolean).join('; ') };
  });
}

/** @param {any} source a source of file.list */
export const hasGap = (source) => Boolean(source.home) && daysOf(source).some(({ kind }) => kind === 'gap');

/** Joins the days without data into periods, the latest first. */
function gapsOf(days) {
  const gaps = [];
  for (const { time } of days.filter(({ kind }) => kind === 'gap')) {
    if (gaps[0]?.to === time - DAY_MILLIS) {
      gaps[0].to = time;
    } else {
      gaps.unshift({ from: time, to: time });
    }
  }
  return gaps.map(({ from, to }) => DAY.format(from) + (from === to ? '' : ` to ${DAY.format(to)}`));
}

function bars(source, width) {
  const days = daysOf(source);
  const highest = Math.max(1, ...days.map(({ amount }) => amount));
  const gaps = gapsOf(days);
  const rest = gaps.splice(GAPS_NAMED_MAX).length;
  const present = days.filter(({ amount }) => amount > 0).length;
  return html`<div class="bars" style="--days:${width}" role="img" aria-label="Data on ${present} of ${counted(days.length, 'day')}">
      ${days.map(
        ({ time, amount, kind, text }, i) =>
          html`<i class="${kind}" title="${DAY.format(time)}: ${text}"
            style="--v:${Math.max(BAR_PERCENT_MIN, Math.round((100 * amount) / highest))};${i === 0 && `grid-column:${width - days.length + 1}`}"></i>`,
      )}
    </div>
    ${gaps.length > 0 && html`<small class="gaps">No data: ${gaps.join(', ')}${rest > 0 && `, and ${counted(rest, 'earlier gap')}`}</small>`}`;
}

const legend = (sources) =>
  html`<p class="small legend">
    <span>One bar for each day, by the data's own date in UTC; today is on the right.</span>
    <span><i class="gap"></i> no data: the source had none, or it is lost</span>
    <span><i class="pending"></i> nothing yet, more may come</span>
    ${sources.some(({ home }) => home?.days.moved) && html`<span><i class="moved"></i> moved out of the folder</span>`}
  </p>`;
