// The list of all machines, with its search and its filter by label.
import { button } from './buttons.js';
import { follow } from './find.js';
import { groups } from './groups.js';
import { html } from './html.js';
import { unbroken } from './names.js';
import {
  STATES,
  addressOf,
  idOf,
  isNamedLink,
  labelsOf,
  listAddress,
  news,
  overLinks,
  sign,
  signed,
} from './parts.js';
import { isSame } from './route.js';
import { counted, naturally, number } from './text.js';
import { short } from './time.js';

/** More machines are shown by their names alone. */
const ROWS_MAX = 60;

/** With more machines than this, the head of the page leads to the search. */
const AT_A_GLANCE_MAX = 12;

/** Columns are as wide as most names of their group; a longer name takes two narrow ones. */
const NARROW_LETTERS = 12;

/** A longer name needs a wider row. */
const ROW_LETTERS = 16;

/** How many machines are in each state; each number leads to them. */
export const tally = ({ counts, nodes }) =>
  html`<p class="tally">
    ${STATES.filter((state) => counts[state]).map(
      (state) =>
        html`<a href="${listAddress({ search: state })}"
          >${signed(state, `${number(counts[state])} ${state}`)}</a
        >`,
    )}
    ${nodes.length > AT_A_GLANCE_MAX && html`<a class="find" href="#fleet">Find a machine</a>`}
  </p>`;

/** @param {import('./app.js').Page} page */
export function machines({ overview, answered, route }) {
  const all = overview.nodes;
  const { search = '', label = '' } = route.query;
  const found = all.filter((node) => matches(node, search, label));
  const hint =
    found.length <= ROWS_MAX
      ? 'Name, age of the last news, and the link it came over. No word means ok.'
      : 'Each keeps its place, whatever happens to it.';
  const nodes = found.filter((node) => node.key).map((node) => node.node);
  const run = nodes.length > 0 && button('Run a script on these…', { verb: 'run', nodes });
  return html`<h2>All machines <small>${hint}</small></h2>
    <form role="search" id="find">
      <input
        type="search"
        name="search"
        aria-label="Find machines by name, state, label or link"
        placeholder="Name, state, label or link"
      />
      ${labelChoice(all, label)}
      <p role="status">
        ${(search || label) && html`${found.length === 0 ? 'No machine matches.' : `${number(found.length)} of ${number(all.length)} machines.`} <a href="#fleet">Show all</a>`}
      </p>
    </form>
    ${
      found.length <= ROWS_MAX
        ? html`<ul class="nodes ${all.some((node) => node.node.length > ROW_LETTERS) && 'roomy'}">
            ${found.map((node) => row(node, answered))}
          </ul>`
        : groups(found).map(group)
    }
    ${run && html`<p class="acts">${run}</p>`}`;
}

/** Each word must be the machine's state, or a part of its name, of a label or of its link. */
function matches(node, search, label) {
  const labels = labelsOf(node);
  const text = [node.node, node.link, ...labels].join(' ').toLowerCase();
  const has = (word) => (STATES.includes(word) ? node.state === word : text.includes(word));
  return (!label || labels.includes(label)) && search.toLowerCase().split(/\s+/).every(has);
}

/** The chosen label stays a choice when no machine has it any more. */
function labelChoice(nodes, chosen) {
  const counts = new Map(chosen ? [[chosen, 0]] : []);
  nodes.flatMap(labelsOf).forEach((label) => counts.set(label, (counts.get(label) || 0) + 1));
  const labels = [...counts.keys()].sort(naturally);
  return (
    labels.length > 0 &&
    html`<select name="label" aria-label="Show only machines with this label">
      <option value="">Any label</option>
      ${labels.map((label) => html`<option data-key="${label}" value="${label}">${label} (${number(counts.get(label))})</option>`)}
    </select>`
  );
}

const row = (node, answered) =>
  html`<li class="${sign(node.state)}" data-key="${idOf(node)}">
    ${named(node)}<i>${news(node, answered)}</i>${(isNamedLink(node.link) || node.via) && html`<i>${isNamedLink(node.link) ? node.link : 'via ' + node.via}</i>`}
  </li>`;

function group({ name, nodes }) {
  const lengths = nodes.map((node) => node.node.length).sort((a, b) => a - b);
  const usual = Math.max(NARROW_LETTERS, lengths[Math.floor(0.75 * lengths.length)]);
  const letters = Math.max(...lengths.filter((length) => length <= usual));
  const twice = (node) => node.node.length > letters && letters <= NARROW_LETTERS && ' twice';
  return html`<h3>${name} <small>${unbroken(about(nodes))}</small></h3>
    <ul class="nodes many" style="--letters:${letters}">
      ${nodes.map(
        (node) =>
          html`<li class="${sign(node.state)}${twice(node)}" data-key="${idOf(node)}">
            ${named(node)}
          </li>`,
      )}
    </ul>`;
}

/** The word is there for those who do not see the sign. */
const named = (node) =>
  html`<a href="${addressOf(node)}"
    ><span class="name long">${node.node}</span
    >${node.state !== 'ok' && html` <em>${node.state}</em>`}</a
  >`;

function about(nodes) {
  const ages = nodes.filter((node) => node.age_s !== undefined && node.state !== 'silent');
  const links = [...new Set(nodes.map((node) => node.link).filter(Boolean))].sort();
  return [
    counted(nodes.length, 'machine'),
    ages.length > 0 && `oldest report ${short(Math.max(...ages.map((node) => node.age_s)))}`,
    links.length < 5 && overLinks(links),
  ]
    .filter(Boolean)
    .join(', ');
}

/**
 * Filters while the reader types, and brings the list into sight when a link chose a filter.
 *
 * @param {Element} element
 * @param {import('./app.js').Page} page
 * @param {import('./app.js').Page | null} before
 */
export function shown(element, { route }, before) {
  const form = element.querySelector('#find');
  if (!form) {
    return; // a node that is alone
  }
  follow(form, route.query, listAddress);
  const isNew = !before || !isSame(before.route, route);
  if (
    isNew &&
    (route.query.search || route.query.label) &&
    !form.contains(document.activeElement)
  ) {
    form.parentElement.scrollIntoView();
  }
  element.querySelector('.tally').onclick = (event) => {
    const link = event.target.closest('a');
    if (link && (link.matches('.find') || link.hash === location.hash)) {
      event.preventDefault();
      form.parentElement.scrollIntoView();
      form.elements.search.focus({ preventScroll: true });
    }
  };
}
