// The last and the next run of each schedule: of all machines, or as a part of one machine's view.
import { ask } from './api.js';
import { html } from './html.js';
import { unbroken, whole } from './names.js';
import { nameList, nodeLink, signed } from './parts.js';
import { counted, naturally, sentence } from './text.js';
import { moment } from './time.js';

/** The sign of a task in a like state. */
const SIGNS = { new: 'open', waiting: 'open' };

/**
 * Whether a reading is one that the table of schedules shows.
 *
 * @param {{name: string}} reading
 */
export const isOfSchedule = ({ name }) => /_(last_run|next_run|bad_runs|left_out)$/.test(name);

export const load = () => ask('schedule.list');

/** @param {import('./app.js').Page} page */
export function show({ overview, data }) {
  const failing = data.schedules.filter((row) => row.failures > 0).length;
  const rows = [...data.schedules].sort(
    (a, b) => (b.failures > 0) - (a.failures > 0) || naturally(a.node, b.node),
  );
  return html`<section>
    <div class="head">
      <p class="small"><a href="#fleet">All machines</a> / Schedules</p>
      <h1 tabindex="-1">
        ${counted(rows.length, 'schedule')}${failing > 0 && `, ${failing} failing`}.
      </h1>
    </div>
    ${rows.length > 0 && html`<div>${scheduleTable(rows, overview, true)}</div>`}
    ${
      data.incomplete.length > 0 &&
      html`<div>
        <h2>Short health reports</h2>
        <p>The reports of these machines show only schedules that fail.</p>
        ${nameList(data.incomplete, overview.nodes)}
      </div>`
    }
  </section>`;
}

/**
 * @param {any[]} rows of schedule.list
 * @param {any} overview
 * @param {boolean} ofAll whether each row names its machine
 */
export function scheduleTable(rows, overview, ofAll) {
  const nodes = new Map(overview.nodes.map((node) => [node.node, node]));
  const machine = (name) => (nodes.has(name) ? nodeLink(nodes.get(name)) : whole(name));
  const time = (iso) => (iso ? moment(iso, overview.time) : 'unknown');
  return html`<table class="rows schedules">
    <thead>
      <tr>
        <th>Schedule</th>
        <th>State</th>
        <th>Last run</th>
        <th>Next run</th>
        <th>Note</th>
      </tr>
    </thead>
    <tbody>
      ${rows.map(
        (row) =>
          html`<tr data-key="${row.node}/${row.schedule}">
            <td><b>${row.schedule}</b>${ofAll && html` on ${machine(row.node)}`}</td>
            <td>${signed(SIGNS[row.state] || row.state, row.state)}</td>
            <td data-lead="Last run">${row.state === 'new' || (row.state === 'running' && !row.last_run) ? 'none' : time(row.last_run)}</td>
            <td data-lead="Next run">${row.at_boot ? 'at boot' : time(row.next_run)}</td>
            <td class="wide why">${unbroken(note(row, overview.time))}${row.task && runLink(row.task)}</td>
          </tr>`,
      )}
    </tbody>
  </table>`;
}

const runLink = (task) => html` <a href="#tasks/${task}">See or cancel this run</a>`;

function note(row, today) {
  const cause = row.failures > 0 && row.result ? `: ${row.result.split('\n')[0]}` : '';
  const isOld = !row.present || Date.parse(row.next_run) < Date.parse(today);
  return [
    row.when,
    row.reason,
    row.failures > 0 && counted(row.failures, 'failure') + cause,
    row.dropped > 0 && `${counted(row.dropped, 'run')} dropped`,
    isOld && row.reported && `as reported at ${moment(row.reported, today)}`,
  ]
    .filter(Boolean)
    .map((text) => sentence(text))
    .join(' ');
}
