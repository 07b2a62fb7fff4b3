// Problems, in the node's order and words: those that need a person, known ones, and those that end without one.
import { buttonFor } from './buttons.js';
import { html } from './html.js';
import { unbroken } from './names.js';
import { advice, linked, margin, mention, nameList, sign } from './parts.js';
import { sentence } from './text.js';
import { age } from './time.js';

/** Who must act, if not the reader. */
const WHO = { 'on-site': 'Needs somebody on site.', operator: 'Needs an operator of the swarm.' };

/** The first words have the colour of the worst trouble that needs a person. */
export function headline(overview) {
  const { needs, text } = overview.headline;
  const worst = overview.problems.find((problem) => !problem.by_itself);
  return html`${needs && html`<em class="${sign(worst ? worst.state : 'ok')}">${needs}</em> `}${unbroken(text)}`;
}

/** Where messages to people go. */
export const destinations = ({ notices }) =>
  html`<p class="small">
    ${unbroken(sentence(notices.text))}${notices.next && html` To change that: <code>${notices.next}</code>`}
  </p>`;

/** @param {import('./app.js').Page} page */
export function troubles(page) {
  const section = (title, belongs, item) => {
    const problems = page.overview.problems.filter(belongs);
    return (
      problems.length > 0 &&
      html`<div data-key="${title}">
        <h2>${title}</h2>
        <ol class="log ${item === brief && 'tight'}">
          ${problems.map((problem) => item(problem, page))}
        </ol>
      </div>`
    );
  };
  return [
    section('Needs you', (problem) => !problem.by_itself, trouble),
    section('Known', (problem) => problem.by_itself && problem.known_until, brief),
    section(
      'Recovers automatically',
      (problem) => problem.by_itself && !problem.known_until,
      brief,
    ),
  ];
}

/** The start of a problem's element. A known one keeps its sign and loses its colour. */
function opening(problem) {
  const { id, code, who, nodes = [], known_until: known } = problem;
  const look = known
    ? `${sign(problem.state)} known`
    : problem.by_itself
      ? 'running'
      : sign(problem.state);
  return html`class="${look}" data-key="${id || problem.what}" data-code="${code}" data-who="${who}"
  data-nodes="${nodes.join(' ')}"`;
}

/** Links to the machines of a problem that its sentences do not name. */
function others({ what, nodes = [] }, more, overview) {
  const unnamed = nodes.filter((name) => mention(`${what} ${more || ''}`, name) < 0);
  const isOwn = nodes.length === 1 && nodes[0] === overview.node; // the top line names it
  return (
    !isOwn &&
    unnamed.length > 0 &&
    nameList(unnamed, overview.nodes, unnamed.length < nodes.length ? 'Also: ' : '')
  );
}

/** A further sentence, with links to the machines that the first one does not name. */
const explained = ({ what, nodes = [] }, text, overview) =>
  linked(
    text,
    nodes.filter((name) => mention(what, name) < 0),
    overview.nodes,
  );

/**
 * What is wrong, since when, why, who must act, and what to do.
 *
 * @param {any} problem
 * @param {import('./app.js').Page} page
 * @param {{untitled?: boolean, more?: unknown}} form untitled if a heading above says what is wrong
 */
export function trouble(problem, { overview, answered }, { untitled, more } = {}) {
  const { what, why, next, command, known, nodes = [] } = problem;
  const unexplained = !why && !next && !command && !problem.by_itself;
  return html`<li ${opening(problem)}>
    ${margin(problem.since, overview.time, age(problem.age_s, answered, 'long'))}
    <div>
      ${!untitled && [html`<h3>${linked(what, nodes, overview.nodes)}</h3>`, others(problem, why, overview)]}
      ${why && html`<p>${explained(problem, why, overview)}</p>`}
      ${unexplained && html`<p>The reason is unknown.</p>`}
      ${known && html`<p>${unbroken(known)}</p>`}
      ${WHO[problem.who] && html`<p class="whose">${WHO[problem.who]}</p>`}
      ${advice(next && sentence(next, nodes), command, { nodes, typeOn: problem.type_on })}
      ${/ task approve /.test(command) && buttonFor(command.replace('approve', 'cancel'), { typeOn: problem.type_on })}
      ${(problem.ack && buttonFor(problem.ack)) || more}
    </div>
  </li>`;
}

function brief(problem, { overview }) {
  const more = problem.known || problem.why;
  return html`<li ${opening(problem)}>
    ${margin(problem.since, overview.time)}
    <div>
      <p>
        ${linked(problem.what, problem.nodes || [], overview.nodes)}
        ${more && explained(problem, more, overview)}
      </p>
      ${others(problem, more, overview)}
    </div>
  </li>`;
}
