// One machine: its problems and its last repair, then its readings, links and tasks.
import { Refusal, ask } from './api.js';
import { button } from './buttons.js';
import { daysOf, pastDays } from './days.js';
import { drawChart, pastOf, spanOf, sparkline } from './past.js';
import { html, webAddress } from './html.js';
import { isOperator } from './login.js';
import { unbroken, whole } from './names.js';
import {
  STATES,
  addressOf,
  gist,
  happened,
  kindOf,
  labelsOf,
  listAddress,
  overLinks,
  signed,
  standing,
  typed,
} from './parts.js';
import { label, scaled, valued } from './readings.js';
import { lastRepair, repair } from './repair.js';
import { isRunTime, scheduleTable } from './schedules.js';
import { moment, timed, words, age } from './time.js';
import { number, sentence } from './text.js';
import { trouble } from './troubles.js';

const TASKS_MAX = 10;

/** Among so many of its tasks the last repair is looked for. */
const TASKS_ASKED = 50;
const EVENTS_MAX = 10;

const find = (overview, item) =>
  overview.nodes.find((node) => node.key === item || node.node === item);

/**
 * @param {import('./route.js').Route} route
 * @param {Promise<any>} overview
 */
export async function load({ item, query }, overview) {
  const node = find(await overview, item);
  if (!node) {
    throw new Refusal(404, 'No machine with this name or key is known.');
  }
  const who = node.self ? undefined : node.key;
  const [health, list, days, { schedules = [] }] = await Promise.all([
    node.key ? ask('health.show', { node: who }) : {}, // without a key it has never reported
    ask('task.list', { node: node.node, limit: TASKS_ASKED, hide_internal: 'true' }).catch(() => ({
      tasks: [],
    })),
    daysOf(node),
    node.key ? ask('schedule.list', { node: node.key }).catch(() => ({})) : {},
  ]);
  const readings = [...(health.readings || []), ...(health.details || [])]
    .filter((reading) => !isRunTime(reading))
    .sort((a, b) => rank(a) - rank(b));
  const [past, repaired] = await Promise.all([
    pastOf(readings, node, days, query.reading),
    lastRepair(list.tasks, node),
  ]);
  const tasks = list.tasks.slice(0, TASKS_MAX);
  return { node, health, readings, tasks, past, days, repaired, schedules, chosen: query.reading };
}

/** The worst first; unknown states count as well. */
const rank = ({ state }) => STATES.indexOf(STATES.includes(state) ? state : 'ok');

/** @param {import('./app.js').Page} page */
export function show(page) {
  const { overview, data, answered, events } = page;
  const { node, health, readings, tasks, past, days, repaired, schedules, chosen } = data;
  const stories = events.filter((event) => (event.nodes || []).includes(node.node));
  const problems = overview.problems.filter((problem) => (problem.nodes || []).includes(node.node));
  const parts = [repaired, problems.length, node.self, days, schedules.length];
  const rows = 2 + parts.filter(Boolean).length;
  const about = html`<p class="facts">${facts(node, overview, answered)}</p>`;
  return html`<section class="${stories.length > 0 ? 'two' : ''}" style="--rows:${rows}">
    <div class="head">
      ${faults(node, problems, page)}${problems.length === 0 && about}
      ${isOperator() && node.key && buttons(node, problems, readings)}
    </div>
    ${repaired && html`<div data-key="repair">${repair(repaired, overview)}</div>`}
    ${
      problems.length > 0 &&
      html`<div data-key="facts">
        <h2>State</h2>
        ${about}
      </div>`
    }
    <div data-key="readings">
      <h2>
        Readings
        ${readings.some((reading) => reading.degraded !== undefined) && html`<small>Notches are the limits: degraded, critical.</small>`}
      </h2>
      ${readings.length > 0 ? table(readings, past, node, chosen) : html`<p>Unknown.</p>`}
      ${(health.faults || []).map((fault) => html`<p>${unbroken(sentence(fault))}</p>`)}
      ${node.score !== undefined && html`<p class="small">Health score: ${isGone(node) && 'was '}${number(node.score)} of 100.</p>`}
    </div>
    ${days && pastDays(days, overview.time)}
    ${
      schedules.length > 0 &&
      html`<div data-key="schedules">
        <h2>Schedules <small><a href="#schedules">of all machines</a></small></h2>
        ${scheduleTable(schedules, overview, false)}
      </div>`
    }
    ${node.self && links(overview)}
    <div>
      <h2>Tasks <small>for ${whole(node.node)}, or done by it</small></h2>
      ${
        tasks.length === 0
          ? html`<p>None.</p>`
          : html`<table class="rows">
              <tbody>
                ${tasks.map(
                  (task) =>
                    html`<tr data-key="${task.id}">
                      <td>
                        <a href="#tasks/${task.id}">${task.action}</a>
                        <small>${task.id.slice(0, 8)}</small>
                        ${gist(task)}
                      </td>
                      <td>${standing(task)}</td>
                      <td class="wide why">${unbroken(timed(task.why, overview.time))}</td>
                      <td class="n when">${moment(task.updated, overview.time)}</td>
                    </tr>`,
                )}
              </tbody>
            </table>`
      }
    </div>
    ${
      stories.length > 0 &&
      html`<div class="side">
        <h2>What happened</h2>
        ${happened(stories.slice(0, EVENTS_MAX), overview)}
      </div>`
    }
  </section>`;
}

/** The first problem is the heading, unless other machines have it too. */
function faults(node, problems, page) {
  const [first] = problems;
  const isOwn = first && first.nodes.length === 1;
  const state =
    node.state !== 'ok' ? `is ${node.state}` : first ? 'shares a problem with others' : 'is well';
  const item = (problem) =>
    trouble(problem, page, { untitled: isOwn && problem === first, more: acknowledging(problem) });
  return html`<p class="small"><a href="#fleet">All machines</a> / ${whole(node.node)}</p>
    <h1 tabindex="-1">${isOwn ? unbroken(first.what) : html`${whole(node.node)} ${state}.`}</h1>
    ${
      first &&
      html`<h2 class="unseen">Problems</h2>
        <ol class="log faults">
          ${problems.map(item)}
        </ol>`
    }`;
}

function buttons(node, problems, readings) {
  const nodes = [node.node];
  const services = readings.map(({ name }) => /^(.+)_up$/.exec(name)?.[1]);
  const service = services.filter((name) => name && name !== 'links').join(',');
  const isPaused = problems.some(({ code, fields }) => /^paused(-until)?$/.test(code) && !fields?.check);
  return html`<p class="acts" data-key="acts">
    ${button('Restart a service…', { verb: 'run', action: 'restart', nodes })}
    ${button('Run a script…', { verb: 'run', nodes })}
    ${!node.self && button('Fetch a log…', { verb: 'log', nodes, service })}
    ${isPaused ? button('Resume', { verb: 'resume', nodes }) : button('Pause…', { verb: 'pause', nodes })}
    ${node.away_until ? button('It is back', { verb: 'back', nodes }) : button('Away until…', { verb: 'away', nodes })}
  </p>`;
}

const acknowledging = ({ ack }) =>
  ack &&
  html`<details>
    <summary>Mark it as known for a while</summary>
    ${typed(ack)}
    <p class="small">To choose how long, add <code class="name">--until friday</code>.</p>
  </details>`;

/** Then its last values tell how it was. */
const isGone = ({ state }) => state === 'silent' || state === 'offline';

function facts(node, overview, answered) {
  const labels = labelsOf(node).map((text, i) => [
    i > 0 && ', ',
    html`<a href="${listAddress({ label: text })}">${unbroken(text)}</a>`,
  ]);
  const way = overLinks([node.link]) || (node.via ? `through ${node.via}` : '');
  const over = way && ` ${way}`;
  const page = !node.self && webAddress(node.page);
  return html`${signed(node.state)}${node.since && ` since ${moment(node.since, overview.time)}`}.
  ${
    node.self
      ? 'This node serves the dashboard. '
      : node.age_s === undefined
        ? 'It was never reachable. '
        : html`Last message ${age(node.age_s, answered, 'words')} ago${unbroken(over)}. `
  }${node.uptime_s !== undefined && !isGone(node) && `Up for ${words(node.uptime_s)}. `}${labels.length > 0 && [labels, '. ']}${
    node.version && `Version ${node.version}. `
  }${page && html`<a href="${page}" rel="noreferrer">Open its own dashboard</a>`}`;
}

function table(readings, past, node, chosen) {
  const old = isGone(node);
  const span = spanOf(past);
  return html`<table class="rows readings">
    <thead>
      <tr>
        <th>Reading</th>
        <th class="n">${old ? 'Was' : 'Now'}</th>
        <th>Between its limits</th>
        ${span > 0 && html`<th>Last ${words(span).replace(/^1 /, '')}</th>`}
      </tr>
    </thead>
    <tbody>
      ${readings.map((reading) => row(reading, past.get(reading.name), { old, span, node, chosen }))}
    </tbody>
  </table>`;
}

function row(reading, points, { old, span, node, chosen }) {
  const scale = !old && !reading.reason && scaled(reading);
  const open = chosen === reading.name;
  const address = `${addressOf(node)}${open ? '' : '?reading=' + reading.name}`;
  const name = signed(old ? 'silent' : reading.state, label(reading.name));
  return html`<tr class="${reading.state}" data-key="${reading.name}">
      <td>
        ${points ? html`<a href="${address}" aria-expanded="${open}">${name}</a>` : name}
        <small>${reading.name}</small>
      </td>
      <td class="n">${old && 'was '}${valued(reading.name, reading.value)}</td>
      <td class="wide">
        ${
          reading.reason
            ? unbroken(sentence(reading.reason))
            : scale &&
              html`<span class="gauge" style="--v:${scale.value.toFixed(1)}"
                >${scale.limits.map((limit) => html`<u style="--x:${limit.toFixed(1)}"></u>`)}</span
              >`
        }
      </td>
      ${span > 0 && html`<td class="wide">${points && sparkline(points, span, reading.name)}</td>`}
    </tr>
    ${
      open &&
      points &&
      html`<tr data-key="chart">
        <td class="wide" colspan="4">
          <div class="chart" data-own data-reading="${reading.name}"></div>
        </td>
      </tr>`
    }`;
}

const links = (overview) =>
  overview.links.length > 0 &&
  html`<div>
    <h2>Links</h2>
    <table class="rows">
      <thead>
        <tr>
          <th>Link</th>
          <th class="n">Pending</th>
          <th>State</th>
        </tr>
      </thead>
      <tbody>
        ${overview.links.map(
          (link) =>
            html`<tr data-key="${link.name}">
              <td><b>${link.name}</b>, ${kindOf(link)}</td>
              <td class="n" data-unit="pending">${number(link.owed)}</td>
              <td class="wide">
                ${signed(link.state)}${link.since && ` since ${moment(link.since, overview.time)}`}${
                  link.reason && `: ${link.reason}`
                }.
                ${link.next && sentence(link.next)}
              </td>
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;

/**
 * @param {Element} element
 * @param {import('./app.js').Page} page
 */
export function shown(element, { data }) {
  const place = element.querySelector('.chart');
  if (place) {
    drawChart(place, data.chosen, data.past.whole || data.past.get(data.chosen));
  }
}
