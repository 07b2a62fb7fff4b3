// One machine: its facts, its problems, its data, its readings, its last repair, its links and its tasks.
import { Refusal, ask } from './api.js';
import { button } from './buttons.js';
import { dated, daysOf, pastDays, withMessage } from './days.js';
import { askedMarkup, isErrand } from './asked.js';
import { readingCards, shownPoints, shownReadings } from './charts.js';
import { isGone, isPause, servicesDown } from './columns.js';
import { ownDay, stopsIn } from './fleet-facts.js';
import { chartOf, drawChart } from './large-chart.js';
import { pastOf, withStops } from './past.js';
import { html, webAddress } from './html.js';
import { isOperator } from './login.js';
import { unbroken, whole } from './names.js';
import {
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
import { lastRepair, repair } from './repair.js';
import { isOfSchedule, scheduleTable } from './schedules.js';
import { fileList, sourceTable } from './sources.js';
import { stopButton } from './task-buttons.js';
import { moment, timed, age } from './time.js';
import { number, sentence } from './text.js';
import { troubles } from './troubles.js';
import { filling, reasonList } from './visits.js';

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
  const [health, list, days, { schedules = [] }, { sources = [] }] = await Promise.all([
    node.key ? ask('health.show', { node: who }) : {}, // without a key it has never reported
    ask('task.list', { node: node.node, limit: TASKS_ASKED, hide_internal: 'true' }).catch(() => ({
      tasks: [],
    })),
    daysOf(node),
    node.key ? ask('schedule.list', { node: node.key }).catch(() => ({})) : {},
    (await overview).has_sources ? fileList().catch(() => ({})) : {},
  ]);
  const history = (node.self ? await ownDay() : days) || { periods: [] };
  const readings = shownReadings(
    [...(health.readings || []), ...(health.details || [])].filter((reading) => !isOfSchedule(reading)),
    history.scales || [],
  );
  const stops = stopsIn(history);
  const open = readings.find(({ name }) => name === query.reading);
  const [past, chosen, repaired] = await Promise.all([
    pastOf(readings, node, days, stops),
    open && chartOf(open, node, query.span, (await overview).time, (points) => withStops(shownPoints(open.name, points), stops)),
    lastRepair(list.tasks, node),
  ]);
  const tasks = list.tasks.filter((task) => !isErrand(task)).slice(0, TASKS_MAX);
  const own = sources.filter((source) => source.node === node.node);
  return { node, sources: own, health, readings, tasks, past, days, stops, repaired, schedules, chosen };
}

/** @param {import('./app.js').Page} page */
export function show(page) {
  const { overview, data, answered, events } = page;
  const { node, sources, health, readings, tasks, past, days, repaired, schedules, chosen } = data;
  const stories = events.filter((event) => (event.nodes || []).includes(node.node));
  const problems = overview.problems.filter((problem) => (problem.nodes || []).includes(node.node));
  const stops = data.stops.map((stop) => dated(stop, stories));
  const hasSide = problems.length > 0 || stories.length > 0;
  const rows = 2 + [sources.length, repaired, node.self, days, schedules.length, node.accepts].filter(Boolean).length;
  return html`<section class="machine ${hasSide && 'two'}" style="--rows:${rows}">
    <div class="head">
      <p class="small"><a href="#fleet">All machines</a></p>
      <h1 tabindex="-1">${whole(node.node)}</h1>
      <p class="state">${state(node, overview)}</p>
      ${facts(node, answered)}
      ${isOperator() && node.key && buttons(node, problems, readings)}
    </div>
    ${
      hasSide &&
      html`<div class="side" data-key="side">
        ${
          problems.length > 0 &&
          html`<div data-key="current">
            <h2 aria-hidden="true">Problems</h2>
            ${troubles(problems.map((problem) => withMessage(problem, days, overview.time)), page, true)}
          </div>`
        }
        ${
          stories.length > 0 &&
          html`<div data-key="events"><h2>What happened</h2>${happened(stories.slice(0, EVENTS_MAX), overview)}</div>`
        }
      </div>`
    }
    ${
      sources.length > 0 &&
      html`<div data-key="sources">
        <h2>Data <small><a href="#data">of all machines</a></small></h2>
        ${reasonList(filling(sources, overview.time))}
        ${sourceTable(sources, overview, false)}
      </div>`
    }
    <div data-key="readings">
      <h2>Readings ${node.report_age_s !== undefined && html`<small>measured ${age(node.report_age_s, answered, 'words')} ago</small>`}</h2>
      ${readings.length > 0 ? readingCards(readings, { past, node, isOld: isGone(node), stops, chosen }) : html`<p>Unknown.</p>`}
      ${(health.faults || []).map((fault) => html`<p>${unbroken(sentence(fault))}</p>`)}
    </div>
    ${repaired && html`<div data-key="repair">${repair(repaired, overview)}</div>`}
    ${days && pastDays(days, overview.time, stories)}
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
                      <td class="what">
                        <a href="#tasks/${task.id}">${askedMarkup(task)}</a>
                        <small>${task.id.slice(0, 8)}</small>
                        ${gist(task)}
                      </td>
                      <td>${standing(task)}</td>
                      <td class="wide why">${unbroken(timed(task.why, overview.time))}${stopButton(task)}</td>
                      <td class="n when">${moment(task.updated, overview.time)}</td>
                    </tr>`,
                )}
              </tbody>
            </table>`
      }
    </div>
    ${node.accepts && accepts(node)}
  </section>`;
}

const quoted = (word) => (/^[\w./:@%+=,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** What the machine's owner has permitted, and what shared settings need besides. */
const accepts = ({ node, accepts: words, needs = [] }) =>
  html`<div class="accepts" data-key="accepts">
    <h2>Accepts</h2>
    <p>${words.length > 0 ? html`<code>${words.join(' ')}</code>` : 'Nothing.'}</p>
    ${
      needs.length > 0 &&
      html`<p>Shared settings need more consent. Type on ${whole(node)}:</p>
        <div class="do"><div>${typed('sudo echofield config accept ' + needs.map(quoted).join(' '))}</div></div>`
    }
  </div>`;

function buttons(node, problems, readings) {
  const nodes = [node.node];
  const services = readings.map(({ name }) => /^(.+)_up$/.exec(name)?.[1]);
  const service = services.filter((name) => name && name !== 'links').join(',');
  const isPaused = problems.some(isPause);
  return html`<p class="acts" data-key="acts">
    ${button('Restart a service…', { verb: 'run', action: 'restart', nodes, service: servicesDown(node)[0] })}
    ${button('Run a script…', { verb: 'run', nodes })}
    ${!node.self && button('Fetch a log…', { verb: 'log', nodes, service })}
    ${isPaused ? button('Resume', { verb: 'resume', nodes }) : button('Pause…', { verb: 'pause', nodes })}
    ${node.away_until ? button('It is back', { verb: 'back', nodes }) : button('Away until…', { verb: 'away', nodes })}
  </p>`;
}

function state(node, overview) {
  const isAway = overview.away?.nodes.includes(node.node);
  return html`${isAway ? signed('open', 'away') : signed(node.state)}${node.since && ` since ${moment(node.since, overview.time)}`}${
    node.away_until && `, away until ${moment(node.away_until, overview.time)}`
  }`;
}

/** Leaves out what is unknown. */
function facts(node, answered) {
  const labels = labelsOf(node).map((text, i) => [
    i > 0 && ', ',
    html`<a href="${listAddress({ label: text })}">${unbroken(text)}</a>`,
  ]);
  const way = overLinks([node.link]) || (node.via ? `through ${node.via}` : '');
  const page = webAddress(node.page);
  const uptime = (seconds) =>
    seconds !== undefined && !isGone(node) && age(seconds + (node.report_age_s || 0), answered, 'words');
  const heard = node.age_s === undefined ? 'never reachable' : html`${age(node.age_s, answered, 'words')} ago ${unbroken(way)}`;
  const all = [
    ['Up for', uptime(node.machine_uptime_s)],
    ['Agent running', uptime(node.uptime_s)],
    [node.visit_state ? 'Last visit' : 'Last message', !node.self && heard],
    ['Health then', node.visit_state && signed(node.visit_state)],
    ['System', node.os],
    ['Addresses', node.addresses?.join(', ')],
    ['Labels', labels.length > 0 && labels],
    ['Build', node.version],
    ['Health score', node.score !== undefined && !isGone(node) && number(node.score)],
    ['Dashboard', node.self ? 'this one' : page && html`<a href="${page}" rel="noreferrer">Open its own dashboard</a>`],
  ];
  return html`<dl class="facts">
    ${all.map(([name, value]) => value && html`<div data-key="${name}"><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;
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
    drawChart(place, data.chosen);
  }
}
