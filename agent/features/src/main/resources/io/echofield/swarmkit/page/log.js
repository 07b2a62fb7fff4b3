// Events of the last days, and whether the machines may repair themselves.
import { ask } from './api.js';
import { html } from './html.js';
import { unbroken } from './names.js';
import { happened } from './parts.js';
import { counted, joined, number } from './text.js';

const PAGE = 100;
const ROWS_MAX = 500;
const MODES = {
  auto: 'Repairs run.',
  approve: 'Repairs wait until a person approves them.',
  'dry-run': 'Orders and repairs with consent run; other repairs are simulated',
  off: 'No repairs',
};

const rows = ({ query }) => Math.min(ROWS_MAX, Math.max(PAGE, Number(query.rows) || PAGE));

/** @param {import('./route.js').Route} route */
export const load = (route) => ask('log.list', { limit: rows(route) });

/** @param {import('./app.js').Page} page */
export function show({ overview, data, route }) {
  const { events } = data;
  const shown = rows(route);
  const modes = byMode(overview.nodes);
  return html`<section class="${modes.length > 0 ? 'two' : ''}">
    <div class="head">
      <h1 tabindex="-1">${headline(overview.repairs)}</h1>
    </div>
    <div>
      <h2>What happened <small>in the last 7 days, newest first</small></h2>
      ${events.length > 0 ? happened(events, overview) : html`<p>Nothing yet.</p>`}
      ${
        events.length >= shown &&
        shown < ROWS_MAX &&
        html`<p class="more"><a href="#log?rows=${shown + PAGE}">Show ${PAGE} more</a></p>`
      }
    </div>
    ${
      modes.length > 0 &&
      html`<div class="side">
        <h2>Automatic repairs</h2>
        <table class="rows">
          <tbody>
            ${modes.map(
              ([mode, names]) =>
                html`<tr>
                  <td><b>${mode}</b></td>
                  <td class="n">${counted(names.length, 'machine')}</td>
                  <td class="wide">${unbroken(meaning(mode, names))}</td>
                </tr>`,
            )}
          </tbody>
        </table>
      </div>`
    }
  </section>`;
}

function headline(repairs) {
  if (!repairs || repairs.begun === 0) {
    return 'No repairs were needed.';
  }
  const parts = [
    repairs.helped && `${number(repairs.helped)} helped`,
    repairs.failed && `${number(repairs.failed)} did not`,
    repairs.running && `${number(repairs.running)} ${repairs.running === 1 ? 'is' : 'are'} running`,
  ].filter(Boolean);
  return `The machines started ${counted(repairs.begun, 'repair')}${parts.length ? ': ' + joined(parts) : ''}.`;
}

function byMode(nodes) {
  const modes = new Map();
  for (const node of nodes.filter((each) => each.remediation)) {
    modes.set(node.remediation, [...(modes.get(node.remediation) || []), node.node]);
  }
  return [...modes].sort((a, b) => b[1].length - a[1].length);
}

function meaning(mode, names) {
  const text = MODES[mode] || '';
  return text.endsWith('.') || names.length > 5 || !text
    ? text.replace(/([^.])$/, '$1.')
    : `${text}: ${joined(names)}.`;
}
