// Which machines have the same tasks, and which entries are pending.
import { ask } from './api.js';
import { html } from './html.js';
import { unbroken } from './names.js';
import { nameList, roll, signed } from './parts.js';
import { counted, joined, number } from './text.js';
import { age } from './time.js';

const AWAY = new Set(['silent', 'offline']);

/** Of more different ledgers, the rare ones share a row. */
const GROUPS_MAX = 3;

export const load = () => ask('outbox.list');

/** @param {import('./app.js').Page} page */
export function show(page) {
  const { overview, data, answered } = page;
  const own = overview.nodes.find((node) => node.self).ledger;
  const known = overview.nodes.filter(
    (node) => node.self || (node.ledger && !AWAY.has(node.state)),
  );
  const unknown = overview.nodes.filter((node) => !known.includes(node));
  const same = known.filter((node) => !node.self && node.ledger === own);
  const others = known.filter((node) => node.ledger !== own);
  return html`<section>
    <div>
      <h1 tabindex="-1">${unbroken(headline(overview, same.length, others.length))}</h1>
      ${
        unknown.length > 0 &&
        html`<p>
          What ${counted(unknown.length, 'machine')} ${unknown.length === 1 ? 'has' : 'have'} now is
          unknown: ${unknown.length === 1 ? 'it is' : 'they are'} not reachable.
        </p>`
      }
    </div>
    <div ${overview.nodes.length === 1 && html`hidden`}>
      <h2>Ledgers <small>A ledger holds all tasks and their results.</small></h2>
      <ul class="lists">
        ${same.length > 0 && group(`The same as ${overview.node}`, own, same, overview)}
        ${byLedger(others).map(([ledger, nodes]) => group('Catching up', ledger, nodes, overview))}
        ${unknown.length > 0 && group('Not known', '', unknown, overview, sameBefore(unknown, own))}
      </ul>
    </div>
    <div>
      <h2>
        Pending entries <small>Not yet confirmed by another machine. They are kept on disk.</small>
      </h2>
      ${
        data.links.length === 0
          ? html`<p>${overview.node} has no links.</p>`
          : html`<table class="rows">
              <thead>
                <tr>
                  <th>Link</th>
                  <th class="n">Pending</th>
                  <th>What happens</th>
                </tr>
              </thead>
              <tbody>
                ${data.links.map((link) => row(link, overview, answered))}
              </tbody>
            </table>`
      }
    </div>
  </section>`;
}

/** Counts only the other machines: this one always has the same tasks as itself. */
function headline({ node, nodes }, same, others) {
  const peers = nodes.length - 1;
  const behind = others > 0 ? `; ${number(others)} ${others === 1 ? 'is' : 'are'} catching up` : '';
  if (peers === 0) {
    return 'No other machine has these tasks yet.';
  } else if (same === peers) {
    return `${peers === 1 ? 'Both' : `All ${number(nodes.length)}`} machines have the same tasks.`;
  } else if (same === 0) {
    return `No other machine is known to have the same tasks as ${node}${behind}.`;
  }
  return `${number(same)} of ${number(peers)} other machines ${same === 1 ? 'has' : 'have'} the same tasks as ${node}${behind}.`;
}

function byLedger(nodes) {
  const groups = new Map();
  nodes.forEach((node) => groups.set(node.ledger, [...(groups.get(node.ledger) || []), node]));
  const sorted = [...groups].sort((a, b) => b[1].length - a[1].length);
  const rest = sorted.length > GROUPS_MAX ? sorted.splice(GROUPS_MAX - 1) : [];
  return rest.length > 0
    ? [...sorted, [`${number(rest.length)} other ledgers`, rest.flatMap(([, members]) => members)]]
    : sorted;
}

function sameBefore(nodes, own) {
  const before = nodes.filter((node) => node.ledger === own).length;
  return before > 0
    ? `${before === nodes.length ? 'At their last message, they' : `${number(before)} of them`} had the same tasks as this node has now.`
    : '';
}

const group = (name, ledger, nodes, overview, remark = '') =>
  html`<li data-key="${name} ${ledger}">
    <b>${number(nodes.length)}</b>
    <div>
      ${roll(nodes.map((node) => (name === 'Catching up' ? { state: 'running' } : name === 'Not known' ? node : { state: 'ok' })))}
      <h3>${unbroken(name)} <small>${ledger}</small></h3>
      ${nameList(
        nodes.map((node) => node.node),
        overview.nodes,
      )}${remark && html`<p>${remark}</p>`}
    </div>
  </li>`;

function row(link, overview, answered) {
  const listeners = (overview.links.find((each) => each.name === link.name) || {}).listeners || [];
  const oldest =
    link.oldest_s !== undefined &&
    html` The oldest is from ${age(link.oldest_s, answered, 'words')} ago.`;
  const [state, word, rest] = !link.up
    ? [
        'offline',
        link.owed > 0 ? 'waiting' : 'down',
        link.owed > 0 ? ' until the link is back.' : '',
      ]
    : link.owed === 0
      ? ['ok', 'all confirmed', '']
      : listeners.length === 0
        ? ['offline', 'waiting', ' until another machine is reachable on this link.']
        : [
            'running',
            'sending',
            ` to ${joined(listeners.slice(0, 3))}${listeners.length > 3 ? ' and others' : ''}.`,
          ];
  return html`<tr data-key="${link.name}">
    <td><b>${link.name}</b></td>
    <td class="n" data-unit="pending">${number(link.owed)}</td>
    <td class="wide">${signed(state, word)}${unbroken(rest)}${link.owed > 0 && oldest}</td>
  </tr>`;
}
