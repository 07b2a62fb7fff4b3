// Logs and files on their way from and to other machines.
import { ask } from './api.js';
import { html } from './html.js';
import { unbroken, whole } from './names.js';
import { signed } from './parts.js';
import { sizeText } from './sources.js';
import { counted } from './text.js';
import { moment } from './time.js';

const ROWS_MAX = 200;
const VERBS = { 'file-put': 'to' };

export const load = () => ask('file.list');

/** @param {any} transfer a row of file.list */
const isOpen = ({ status }) => status === 'open' || status === 'running';

/** @param {import('./app.js').Page} page */
export function show({ overview, data }) {
  const open = data.transfers.filter(isOpen);
  const rows = [...open, ...data.transfers.filter((one) => !isOpen(one))].slice(0, ROWS_MAX);
  const { carrying } = data;
  return html`<section>
    <div class="head">
      <p class="small"><a href="#tasks">All tasks</a> / Logs and files</p>
      <h1 tabindex="-1">${counted(open.length, 'transfer')} under way.</h1>
    </div>
    ${carrying && loadTable(carrying, overview.time)}
    <div>
      ${
        rows.length === 0
          ? html`<p>Fetch a log: <code>echofield logs NODE SERVICE</code></p>`
          : html`<table class="rows">
              <thead>
                <tr>
                  <th>Transfer</th>
                  <th>Status</th>
                  <th>Progress</th>
                  <th>Machine</th>
                  <th class="n">Added</th>
                </tr>
              </thead>
              <tbody>
                ${rows.map((one) => row(one, overview))}
              </tbody>
            </table>`
      }
    </div>
  </section>`;
}

/**
 * @param {any} row a transfer of file.list
 * @param {string} today
 */
function loaded({ carriers = [] }, today) {
  const [{ since = '' } = {}] = carriers;
  return since && `(loaded ${moment(since, today)})`;
}

/**
 * @param {any} carrying what this machine carries for others
 * @param {string} today
 */
function loadTable({ bytes, limit_bytes: limit, items }, today) {
  const table = html`<table class="rows">
    <thead>
      <tr>
        <th>Carries</th>
        <th>Size</th>
        <th>Route</th>
        <th class="n">Loaded</th>
      </tr>
    </thead>
    <tbody>
      ${items.slice(0, ROWS_MAX).map((one) => loadRow(one, today))}
    </tbody>
  </table>`;
  return html`<div>
    <p>This machine carries ${sizeText(bytes)} for others; its limit is ${sizeText(limit)}.</p>
    ${items.length > 0 && table}
  </div>`;
}

/**
 * @param {any} item a part of this machine's load
 * @param {string} today
 */
const loadRow = (item, today) =>
  html`<tr>
    <td class="wide">${item.subject}</td>
    <td class="when">${sizeText(item.bytes)}</td>
    <td class="wide why">from ${whole(item.from)} to ${whole(item.to)}</td>
    <td class="n when" data-lead="Loaded:">${item.since ? moment(item.since, today) : '–'}</td>
  </tr>`;

/**
 * @param {any} transfer a row of file.list
 * @param {any} overview
 */
const row = (transfer, overview) =>
  html`<tr data-key="${transfer.id}">
    <td><a href="#tasks/${transfer.id}">${transfer.subject}</a></td>
    <td>
      ${signed(transfer.status === 'expired' ? 'cancelled' : transfer.status, transfer.status)}
    </td>
    <td class="wide why">${progress(transfer)} ${loaded(transfer, overview.time)}</td>
    <td class="for">${VERBS[transfer.action] || 'from'} ${whole(transfer.node)}</td>
    <td class="n">${moment(transfer.created, overview.time)}</td>
  </tr>`;

/** @param {any} transfer a row of file.list */
function progress(transfer) {
  if (!isOpen(transfer)) {
    return transfer.arrived ? 'arrived by van or USB drive' : unbroken(transfer.reason || '');
  }
  const { bytes, size, subject, text } = transfer;
  return html`${
    bytes !== undefined &&
    html`<progress aria-label="${subject}" value="${bytes}" max="${size}"></progress> `
  }${text}`;
}
