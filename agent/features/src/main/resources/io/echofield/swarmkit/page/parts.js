// Pieces that several views show.
import { isHash, ownTitle } from './asked.js';
import { buttonFor } from './buttons.js';
import { html } from './html.js';
import { nameClass, tied, unbroken, whole } from './names.js';
import { clock, date } from './time.js';
import { joined, naturally, number, sentence } from './text.js';

/** From the worst to the best. */
export const STATES = ['critical', 'silent', 'degraded', 'offline', 'suspect', 'ok'];

const SIGNS = new Set([...STATES, 'open', 'claimed', 'running', 'failed', 'done', 'cancelled']);

/** Links have words of their own. */
const LINK_SIGNS = { up: 'ok', down: 'offline', away: 'offline' };
const NAMES_MAX = 12;
const GIST_MAX = 60;

/** A command with a longer word needs the whole width of a phone. */
const WORD_MAX = 20;

/**
 * The class that draws a state's sign.
 *
 * @param {string} state a word of the node; later versions may know more
 */
export const sign = (state) => (SIGNS.has(state) ? state : LINK_SIGNS[state] || 'running');

/**
 * A sign with its word.
 *
 * @param {string} state
 * @param {unknown} text
 */
export const signed = (state, text = state) => html`<span class="s ${sign(state)}">${text}</span>`;

/**
 * Where a task stands: one that expired is open only by its status.
 *
 * @param {{status: string, expired?: boolean, blocked?: string, cancelling?: boolean,
 *   counts?: Record<string, number>}} task
 */
export function standing({ status, expired, blocked, cancelling, counts }) {
  if (cancelling) {
    return signed('running', 'cancelling');
  }
  if (status === 'running' && counts?.waiting && !counts.running) {
    return signed('open', 'waiting');
  }
  return expired ? signed('cancelled', 'expired') : signed(status, blocked ? 'blocked' : status);
}

/**
 * What tells a task from others with its action: its text, or its first parameter. An internal task
 * has a summary instead.
 *
 * @param {{parameters?: Record<string, string>, summary?: string}} task
 */
export function gist({ action, parameters = {}, summary }) {
  const isTold = summary || ownTitle({ action, parameters });
  const [first = []] = isTold ? [] : Object.entries(parameters).filter(([, value]) => !isHash(value));
  const letters = [...((!summary && parameters.text) || first.join('='))];
  const text = letters.length > GIST_MAX ? [...letters.slice(0, GIST_MAX), '…'] : letters;
  return text.length > 0 && html`<span class="gist">${text.join('')}</span>`;
}

/** Links that a node has without its configuration. Their names tell nothing about a machine. */
const OWN_LINKS = new Set(['local', 'callers']);

/**
 * Words such as "over the link ridge"; none for links that nobody named.
 *
 * @param {(string | undefined)[]} links names
 */
export function overLinks(links) {
  const named = links.filter(isNamedLink);
  return named.length === 0 ? '' : `over the link${named.length > 1 ? 's' : ''} ${joined(named)}`;
}

/** @param {string | undefined} link */
export const isNamedLink = (link) => Boolean(link) && !OWN_LINKS.has(link);

const KINDS = { drop: 'folder', mqtt: 'broker' };

/**
 * What a link is, in a word for people.
 *
 * @param {{kind?: string}} link
 */
export const kindOf = ({ kind = '' }) => KINDS[kind] || kind;

/**
 * What tells a machine from all others. One that was never reachable has no key yet.
 *
 * @param {{node: string, key?: string}} node
 */
export const idOf = (node) => node.key || node.node;

/**
 * A machine's labels, such as "site=north".
 *
 * @param {{labels?: Record<string, string>}} node
 */
export const labelsOf = (node) => Object.entries(node.labels || {}).map((pair) => pair.join('='));

/**
 * The address of the list of machines.
 *
 * @param {{search?: string, label?: string}} filter
 */
export function listAddress(filter) {
  const query = String(new URLSearchParams(Object.entries(filter).filter(([, value]) => value)));
  return `#fleet${query && '?' + query}`;
}

/** @param {{node: string, key?: string}} node */
export const addressOf = (node) => '#node/' + encodeURIComponent(idOf(node));

/**
 * A machine's name, which leads to its view.
 *
 * @param {{node: string, key?: string}} node
 */
export const nodeLink = (node) =>
  html`<a class="${nameClass(node.node)}" href="${addressOf(node)}">${node.node}</a>`;

/**
 * Links for names of machines; a name that the node does not list stays text.
 *
 * @param {string[]} names
 * @param {any[]} nodes
 * @param {string} lead words before the names
 */
export function nameList(names, nodes, lead = '') {
  const known = new Map(nodes.map((node) => [node.node, node]));
  const links = [...names]
    .sort(naturally)
    .map((name) => html`${known.has(name) ? nodeLink(known.get(name)) : whole(name)} `);
  const rest = links.splice(links.length > NAMES_MAX + 1 ? NAMES_MAX : links.length);
  return html`<div class="names">
    ${lead}${links}${
      rest.length > 0 &&
      html`<details>
        <summary>and ${number(rest.length)} more</summary>
        ${rest}
      </details>`
    }
  </div>`;
}

/**
 * A text in which the first mention of each machine leads to its view.
 *
 * @param {string} text
 * @param {string[]} names those that the text is about
 * @param {any[]} nodes
 */
export function linked(text, names, nodes) {
  const known = new Map(nodes.map((node) => [node.node, node]));
  const wanted = names
    .filter((name) => name && known.has(name))
    .sort((a, b) => b.length - a.length);
  for (const name of wanted) {
    const at = mention(text, name);
    if (at >= 0) {
      const others = wanted.filter((other) => other !== name);
      const [, mark, rest] = /^([,.:;?!)]*)(.*)$/s.exec(text.slice(at + name.length));
      return [
        linked(text.slice(0, at), others, nodes),
        tied('', nodeLink(known.get(name)), mark),
        linked(rest, others, nodes),
      ];
    }
  }
  return unbroken(text);
}

/** Where a name stands in a text, not as a part of a longer one; or -1. */
export function mention(text, name) {
  const part = /[\w-]/;
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    if (!part.test(text[at - 1] || ' ') && !part.test(text[at + name.length] || ' ')) {
      return at;
    }
  }
  return -1;
}

/**
 * One stroke for each machine in a fixed order, and a sign in place of the stroke where one is not
 * well. For eyes only: the words beside it say the same.
 *
 * @param {any[]} nodes
 */
export const roll = (nodes) =>
  html`<p class="roll" aria-hidden="true">
    ${nodes.map((node) =>
      node.state === 'ok' ? html`<i></i>` : html`<i class="${sign(node.state)}"></i>`,
    )}
  </p>`;

/**
 * The time in the margin of a log, with its date if it is another day.
 *
 * @param {string | undefined} iso
 * @param {string} today
 * @param {unknown} below
 */
export function margin(iso, today, below = '') {
  if (!iso) {
    return html`<time>${below && html`<small>${below}</small>`}</time>`;
  }
  const day = date(iso, today);
  return html`<time datetime="${iso}"
    >${clock(iso)}${day && html`<small>${day}</small>`}${
      below && html`<small>${below}</small>`
    }</time
  >`;
}

/**
 * What happened, one line each.
 *
 * @param {any[]} events rows of log.list with the time of their answer in "answered"
 * @param {any} overview
 */
export const happened = (events, overview) =>
  html`<ol class="log tight">
    ${events.map(
      (event) =>
        html`<li class="${sign(event.state)}" data-key="e${event.id}">
          ${margin(event.time, overview.time)}
          <p>
            ${linked(event.text, event.nodes || [], overview.nodes)}${event.rule && html` Rule: <code>${event.rule}</code>.`}
          </p>
        </li>`,
    )}
  </ol>`;

/**
 * A command to copy, or its button for an operator. Lines break between its words alone, never
 * inside "--on".
 *
 * @param {string} command
 * @param {{nodes?: string[], typeOn?: string}} [where] as for buttonFor
 */
export function typed(command, where) {
  const instead = buttonFor(command, where);
  if (instead) {
    return instead;
  }
  const words = command.split(' ');
  const wide = words.some((word) => word.length > WORD_MAX);
  return html`<code class="${wide && 'broad'}"
    >${words.map((word) => html`<span>${word}</span> `)}</code
  >`;
}

/**
 * What to do, with its commands set apart so that they can be copied.
 *
 * @param {string | undefined} next steps such as "echofield task retry 3f2a, to try it again"; the
 *   value "nothing" stands for none
 * @param {string} [command] follows the words, which then stay as they are
 * @param {{nodes?: string[], typeOn?: string}} [where] of that command
 */
export function advice(next, command, where) {
  const words = next === 'nothing' ? '' : next;
  if (!words && !command) {
    return '';
  }
  const steps = command
    ? [words && html`<p>${unbroken(words)}</p>`, typed(command, where)]
    : words.split('; ').map(step);
  return html`<div class="do"><div>${steps}</div></div>`;
}

/** The words of a step come before its command. */
function step(text) {
  const [, before, command, after] = /^(.*?)(?:(echofield [^,]+)(?:, (.*))?)?$/s.exec(text);
  if (!command) {
    return html`<p>${unbroken(sentence(text))}</p>`;
  }
  const words = [before.replace(/[:,]? *$/, ''), (after || '').replace(/^which /, 'this ')];
  const told = sentence(words.filter(Boolean).join(', ')).replace(/\.$/, ':');
  const [, typeOn] = /type on (.+?):/.exec(before) || [];
  const lead = typeOn && buttonFor(command, { typeOn }) ? '' : told;
  return html`${lead && html`<p>${unbroken(lead)}</p>`}${typed(command, { typeOn })}`;
}
