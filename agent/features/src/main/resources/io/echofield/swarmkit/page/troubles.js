// Problems, in the node's order and words. Each is one line that opens.
import { button, buttonFor } from './buttons.js';
import { isPause } from './columns.js';
import { html } from './html.js';
import { isOperator } from './login.js';
import { unbroken } from './names.js';
import { nameList, sign, typed } from './parts.js';
import { counted, few, naturally, sentence } from './text.js';
import { age, moment } from './time.js';

/** Further lines are folded, so that the machines stay in sight. */
const LINES_MAX = 10;
const PHONE_LINES_MAX = 4;
const PHONE = matchMedia('(max-width: 48em)');

/** Problems that no command can end. */
const ON_SITE = new Set(['battery-low', 'undervoltage', 'too-hot', 'disk-missing']);

/** The first words have the colour of the worst trouble that needs a person. */
export function headline(overview) {
  const { needs, text } = overview.headline;
  const worst = overview.problems.find((problem) => !problem.by_itself);
  return html`${needs && html`<em class="${sign(worst ? worst.state : 'ok')}">${needs}</em> `}${unbroken(text)}`;
}

/** Where alerts go. */
export const destinations = ({ notices }) =>
  html`<p class="small">
    ${unbroken(sentence(notices.text.replace(/^notices/, 'alerts')))}${notices.next && html` To change that: <code>${notices.next}</code>`}
  </p>`;

/** Joins problems that differ only in their machine, such as one script that failed on two. */
function byCause(problems) {
  const lines = new Map();
  for (const problem of problems) {
    const { what, why, nodes, by_itself: isQuiet, known } = problem;
    const around = nodes.length === 1 && aroundName(problem, what, nodes[0]);
    const cause = around ? JSON.stringify([around, why, isQuiet, known]) : problem;
    lines.set(cause, { around, parts: [...(lines.get(cause)?.parts || []), problem] });
  }
  return [...lines.values()].map(({ around, parts }) => ({
    count: parts.length,
    parts: asOne(parts),
    what: parts.length > 1 ? around.join(few([...new Set(parts.map(({ nodes }) => nodes[0]))].sort(naturally))) : parts[0].what,
  }));
}

/** The words before and after the names, if the sentence can be said of several machines. */
function aroundName(problem, what, name) {
  if (isPause(problem) && what.startsWith(`${name} is `)) {
    return ['', what.slice(name.length).replace(' is ', ' are ')];
  }
  return what.endsWith(` on ${name}.`) && [what.slice(0, -`${name}.`.length), '.'];
}

/** A service that is down on several machines, or their pause, needs its buttons once; each task has its own. */
const asOne = (parts) =>
  parts.every((part) => (part.code === 'service-down' || (isPause(part) && !part.command)) && !part.stuck && part.who === parts[0].who)
    ? [{ ...parts[0], nodes: parts.flatMap(({ nodes }) => nodes) }]
    : parts;

/**
 * @param {any[]} problems
 * @param {import('./app.js').Page} page
 * @param {boolean} isOpen whether the first line is open at first
 */
export function troubles(problems, page, isOpen = false) {
  const causes = byCause(problems);
  const lines = causes.map((each, i) => line(each, page, isOpen && i === 0));
  const max = PHONE.matches ? PHONE_LINES_MAX : LINES_MAX;
  const rest = lines.splice(lines.length > max ? max - 1 : lines.length);
  const folded = causes.slice(lines.length).reduce((sum, { count }) => sum + count, 0);
  return (
    lines.length > 0 &&
    html`<div class="problems" data-key="problems">
      <h2 class="unseen">Problems</h2>
      ${lines}
      ${rest.length > 0 && html`<details class="rest" data-key="rest"><summary>${counted(folded, 'more problem')}</summary>${rest}</details>`}
    </div>`
  );
}

/** An acknowledged problem keeps its sign and loses its colour. */
function line({ what, parts, count }, page, isOpen) {
  const [first] = parts;
  const { id, state, known_until: known, by_itself: isQuiet } = first;
  const [why, ...further] = first.why_parts || [first.why];
  const look = known ? `${sign(state)} known` : isQuiet ? 'running known' : sign(state);
  const tag = known ? 'acknowledged' : isQuiet ? 'no action needed' : count > 1 && counted(count, 'problem');
  return html`<details class="problem ${look}" data-key="${id || what}" ${isOpen && html`open`}>
    <summary>
      <b>${what}</b><span>${first.why || first.next}</span>${tag && html`<em>${tag}</em>`}
      <small>${age(first.age_s, page.answered, 'long')}</small>
    </summary>
    ${why && html`<p>${unbroken(why)}</p>`} ${parts.map((problem) => details(problem, page))}
    ${further.map((text) => html`<p class="further"><b>Also:</b> ${unbroken(text)}</p>`)}
  </details>`;
}

/** On which machines and since when, who must act, and what to do. */
function details(problem, { overview }) {
  const { code, who, since, known, command, nodes } = problem;
  const buttons = isOperator() ? buttonsOf(problem) : [];
  // The buttons say what the advice for a failed task says.
  const next = !(isRetried(problem) && buttonOf(problem)) && problem.next;
  const notes = [
    since && `Since ${moment(since, overview.time)}.`,
    known,
    who === 'on-site' && ON_SITE.has(code) && 'Needs somebody on site.',
    who === 'operator' && 'Needs an operator of the swarm.',
    next && sentence(next, nodes),
  ];
  // The link to a machine leads to all that "why node" prints.
  const isTyped = command && !buttonOf(problem) && !/^echofield why (node|health)/.test(command);
  return html`<div class="part" data-code="${code}" data-who="${who}" data-nodes="${nodes.join(' ')}">
    ${nameList(nodes, overview.nodes)}
    <p>${unbroken(notes.filter(Boolean).join(' '))}</p>
    ${isTyped && typed(command, { nodes, typeOn: problem.type_on })}
    ${buttons.length > 0 && html`<p class="acts">${buttons}</p>`}
    ${!isOperator() && problem.ack && !problem.fields.extent && html`<p class="small">To acknowledge it: <code>${problem.ack}</code></p>`}
  </div>`;
}

const isRetried = ({ code, fields }) => /^(task-failed|roll-stopped)$/.test(code) && !fields.cancel_on;

const buttonOf = ({ command, nodes, type_on: typeOn }) => command && buttonFor(command, { nodes, typeOn });

function buttonsOf(problem) {
  const { code, command = '', fields, nodes, ack, about, type_on: typeOn } = problem;
  if (fields.extent) {
    return [button('Acknowledge…', { verb: 'lost', nodes, about })].filter(Boolean);
  }
  const ofTask = (verb) => buttonFor(`task ${verb} ${fields.task}`);
  return [
    isRetried(problem) && (code === 'task-failed' || fields.retry) && ofTask('retry'),
    isRetried(problem) && ofTask('cancel'),
    /^service-(down|stopped)$/.test(code) &&
      button('Restart…', { verb: 'run', action: 'restart', nodes, service: fields.check }),
    buttonOf(problem) || (isPause(problem) && button('Resume', { verb: 'resume', nodes })),
    / task approve /.test(command) && buttonFor(command.replace('approve', 'cancel'), { typeOn }),
    /^(gone|silent)$/.test(code) && button('Away until…', { verb: 'away', nodes }),
    ack && (nodes.length > 1 ? button('Acknowledge…', { verb: 'known', nodes, about }) : buttonFor(ack)),
  ].filter(Boolean);
}
