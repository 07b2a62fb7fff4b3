// Which machines reach each other over which link. Each line joins a machine to a link, so 200 machines need 200 lines.
import { html, render } from './html.js';
import { separate } from './labels.js';
import { hasRoomForNames, isPhone, loose, place } from './layout.js';
import { unbroken, whole } from './names.js';
import {
  STATES,
  addressOf,
  advice,
  idOf,
  kindOf,
  listAddress,
  overLinks,
  nameList,
  sign,
  signed,
} from './parts.js';
import { counted, number } from './text.js';
import { moment, words } from './time.js';

/** Of more machines with one state on one link, only their number is drawn; a phone has less room. */
const WELL_ON_LINK_MAX = 40;
const UNWELL_ON_LINK_MAX = 12;
const LINKS_ON_PHONE = 5;
const FRESH_SECONDS = 60;
const AWAY = new Set(['silent', 'offline']);

/** The machine whose lines stand out. */
let chosen = '';

/** @param {import('./app.js').Page} page */
export function show({ overview }) {
  const graph = graphOf(overview);
  const away = overview.nodes.filter((node) => AWAY.has(node.state)).length;
  const there = overview.nodes.length - away;
  return html`<section class="two">
    <div class="head">
      <h1 tabindex="-1">
        ${counted(there, 'machine')} ${there === 1 ? 'is' : 'are'}
        reachable${away > 0 && `; ${number(away)} ${away === 1 ? 'is' : 'are'} not`}.
      </h1>
      <p>
        What ${whole(overview.node)} knows: its own links, and the machines that it reached on them.
      </p>
    </div>
    <figure>
      <figcaption class="who small" aria-live="polite" data-own></figcaption>
      <div class="map" style="height:${size(overview.links.length).height}px">
        ${drawing(graph)}
      </div>
      <p class="small">${legend(graph)}</p>
    </figure>
    <div class="side">
      <h2>The map as text</h2>
      ${overview.links.length === 0 && html`<p>${overview.node} has no links.</p>`}
      <ul>
        ${overview.links.map((link) => inWords(link, overview))}
      </ul>
    </div>
  </section>`;
}

/**
 * Points and lines. Many machines with one state on one link are one point.
 *
 * @returns {{points: any[], lines: any[]}}
 */
function graphOf(overview) {
  const links = overview.links.map((link) => ({ id: 'link ' + link.name, link, at: [] }));
  const byName = new Map(links.map((point) => [point.link.name, point]));
  const listeners = new Map(overview.links.map((link) => [link.name, new Set(link.listeners)]));
  const machines = overview.nodes.map((node) => ({ id: idOf(node), node, on: [] }));
  const byNode = new Map(machines.map((point) => [point.node.node, point]));
  for (const machine of machines) {
    const { node } = machine;
    machine.on = links.filter(
      ({ link }) => node.self || link.name === node.link || listeners.get(link.name).has(node.node),
    );
  }
  const share = isPhone(size(links.length).width) ? 1 / (2 * stretch(links.length)) : 1;
  const crowds = [...links, undefined].flatMap((link) => crowdsOn(link, machines, share));
  const hidden = new Set(crowds.flatMap(({ crowd }) => crowd));
  const shown = [...machines.filter((machine) => !hidden.has(machine)), ...crowds];
  const lines = shown.flatMap((point) =>
    point.on.map((link) => ({ source: point.id, target: link.id, old: isOld(point, link.link) })),
  );
  for (const { id, node } of shown.filter((point) => point.node && point.on.length === 0)) {
    const teller = node.via && byNode.get(node.via);
    if (teller && !hidden.has(teller)) {
      lines.push({ source: id, target: teller.id, old: true });
    }
  }
  return { points: [...byName.values(), ...shown], lines };
}

/** The crowds on a link, or of the machines of which no link is known. */
function crowdsOn(link, machines, share) {
  const here = machines.filter(({ node, on }) => !node.self && on.length <= 1 && on[0] === link);
  return STATES.flatMap((state) => {
    const crowd = here.filter(({ node }) => node.state === state);
    const max = share * (state === 'ok' ? WELL_ON_LINK_MAX : UNWELL_ON_LINK_MAX);
    return crowd.length > max
      ? [{ id: `crowd ${state} ${link?.id}`, crowd, state, on: link ? [link] : [] }]
      : [];
  });
}

const isOld = ({ node, state = node.state }, link) =>
  link.state !== 'up' || AWAY.has(state) || node?.age_s > FRESH_SECONDS;

function drawing({ points, lines }) {
  const room = size(points.filter((point) => point.link).length);
  const at = place(points, lines, room);
  const many = !hasRoomForNames(points, room.width);
  const spot = (id) => `left:${at.get(id).x.toFixed(2)}%;top:${at.get(id).y.toFixed(2)}%`;
  const paths = lines.map(({ source, target, old }) => {
    const [a, b] = [at.get(source), at.get(target)];
    const ends = `M${a.x.toFixed(2)} ${a.y.toFixed(2)}L${b.x.toFixed(2)} ${b.y.toFixed(2)}`;
    return html`<path data-ends="${source} ${target}" ${old && html` class="old"`} d="${ends}" />`;
  });
  return html`<svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      ${paths}
    </svg>
    ${points.map((point) => {
      if (point.link) {
        const down = point.link.state !== 'up';
        return html`<b
          data-key="${point.id}"
          ${down && html` class="old"`}
          style="${spot(point.id)}"
          >${point.link.name}</b
        >`;
      } else if (point.crowd) {
        const search = [point.state, ...point.on.map(({ link }) => link.name)].join(' ');
        return html`<p class="crowd" data-key="${point.id}" style="${spot(point.id)}">
          <a href="${listAddress({ search })}"
            >${signed(point.state, `${number(point.crowd.length)} ${point.state}`)}</a
          >
        </p>`;
      }
      const { node } = point;
      const joint = point.on.length > 1 || node.self;
      const quiet = many && node.state === 'ok' && !joint;
      return html`<a
        class="${sign(node.state)}${node.self && ' self'}${quiet && ' quiet'}"
        data-key="${point.id}"
        href="${addressOf(node)}"
        style="${spot(point.id)}"
        ><span class="name long" data-rank="${node.self ? -1 : STATES.indexOf(node.state)}"
          >${node.node}</span
        ></a
      >`;
    })}`;
}

/** The room that the map will have, since positions depend on its shape. */
function size(links) {
  const room = document.getElementById('view').clientWidth;
  const em = 16;
  const width = innerWidth >= 64 * em ? room - 24 * em : room;
  return {
    width,
    height: Math.min(34 * em, 1.5 * innerWidth) * (isPhone(width) ? stretch(links) : 1),
  };
}

/** With more links than a phone has room for, its map is longer. */
const stretch = (links) => Math.max(1, links / LINKS_ON_PHONE);

/** Fingers do not hover: their first tap shows the links, and the second one opens the machine. */
const hasPointer = matchMedia('(hover: hover)');

const legend = ({ points, lines }) => [
  lines.some((line) => line.old) &&
    'Solid line: reachable within the last minute. Dashed: an older state, which may have changed. ',
  loose(points, lines).length > 0 && 'No line: no link to it is known.',
];

function inWords(link, overview) {
  const since = link.since && ` since ${moment(link.since, overview.time)}`;
  const up = link.state === 'up';
  const last = overview.nodes.filter((node) => node.link === link.name).map((node) => node.node);
  const names = up ? link.listeners : last;
  return html`<li data-key="${link.name}">
    <h3>${link.name} <small>${[kindOf(link), link.address].filter(Boolean).join(', ')}</small></h3>
    <p>
      ${signed(link.state)}${since}${link.reason && unbroken(`: ${link.reason}`)}.
      ${
        up
          ? names.length === 0
            ? 'No other machine is reachable on it.'
            : `${counted(names.length, 'other machine')}:`
          : names.length > 0 && 'Last reachable on it:'
      }
    </p>
    ${names.length > 0 && nameList(names, overview.nodes)} ${!up && advice(link.next)}
  </li>`;
}

/** What the map shows now, and the elements that already follow the pointer. */
let seen;
const following = new WeakSet();

/**
 * Shows the lines of the machine that is pointed at, was tapped or has the focus.
 *
 * @param {Element} element
 * @param {import('./app.js').Page} page
 */
export function shown(element, page) {
  const map = element.querySelector('.map');
  const who = element.querySelector('.who');
  seen = page;
  separate(map);
  if (!following.has(map)) {
    following.add(map);
    follow(map, (key) => {
      chosen = key;
      highlight(map, who, seen);
    });
  }
  highlight(map, who, page);
}

/**
 * Calls back with the key of the machine to look at, or with nothing.
 *
 * @param {Element} map
 * @param {(key: string) => void} look
 */
function follow(map, look) {
  const keyAt = ({ target }) => target.closest('.map > a')?.dataset.key || '';
  let byFinger = false;
  const unlessFinger = (key) => byFinger || look(key);
  const pointed = (event) => {
    byFinger = event.pointerType === 'touch';
    unlessFinger(keyAt(event));
  };
  map.addEventListener('pointerover', pointed);
  map.addEventListener('pointerdown', pointed);
  map.addEventListener('pointerleave', () => unlessFinger(''));
  map.addEventListener('keyup', () => (byFinger = false));
  map.addEventListener('focusin', (event) => unlessFinger(keyAt(event)));
  map.addEventListener('focusout', () => unlessFinger(''));
  map.addEventListener('click', (event) => {
    const key = keyAt(event);
    if (byFinger && key !== chosen) {
      event.preventDefault();
      look(key);
    }
  });
}

function highlight(map, who, { overview }) {
  const node = overview.nodes.find((each) => idOf(each) === chosen);
  map.classList.toggle('on', Boolean(node));
  for (const path of map.querySelectorAll('path')) {
    path.classList.toggle('hit', path.dataset.ends.split(' ').includes(chosen));
  }
  const text = node
    ? about(node, overview) + (hasPointer.matches ? '' : ' Tap it again for more.')
    : `${hasPointer.matches ? 'Point at' : 'Tap'} a machine to see its name and its links.`;
  render(who, html`<p>${unbroken(text)}</p>`);
}

function about(node, overview) {
  const links = overview.links
    .filter((link) => node.self || link.name === node.link || link.listeners.includes(node.node))
    .map((link) => link.name);
  const way = overLinks(links) || (node.via ? `through ${node.via}` : '');
  const over = way && ` ${way}`;
  if (node.self) {
    return `${node.node} is the node that serves this dashboard. It has ${counted(links.length, 'link')}.`;
  } else if (node.age_s === undefined) {
    return `${node.node} was never reachable.`;
  }
  return `${node.node} is ${node.state}. Its last message came ${words(node.age_s)} ago${over}.`;
}
