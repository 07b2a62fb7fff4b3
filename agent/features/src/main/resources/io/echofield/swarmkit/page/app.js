// Starts the page, follows the node, and shows the view that the address names.
import { Refusal, ask, onOtherKey, remember as rememberKeys, takeKey } from './api.js';
import { onButtons } from './buttons.js';
import * as fleet from './fleet.js';
import { frame, lostBanner, noKey, refused } from './frame.js';
import { html, render } from './html.js';
import { showLogin, takeCode } from './login.js';
import { shortenNames } from './names.js';
import { Pace } from './pace.js';
import { isSame, route } from './route.js';
import { Stream } from './stream.js';
import { knowNames, naturally } from './text.js';
import { now, tick } from './time.js';

/**
 * What a view shows.
 *
 * @typedef {object} Page
 * @property {any} overview the document of that name
 * @property {number} answered when it came, by now()
 * @property {any[]} events what happened, newest first
 * @property {any} data what the view asked for itself
 * @property {import('./route.js').Route} route
 *
 * @typedef {object} View
 * @property {(route: import('./route.js').Route, overview: Promise<any>) => Promise<any>} [load]
 *   asks for what else it shows
 * @property {(page: Page) => import('./html.js').Markup} show
 * @property {(element: Element, page: Page, before: Page | null) => void} [shown] draws what is
 *   not markup
 */

const EVENTS_MAX = 100;
const INTERVALS_UNTIL_LOST = 3;
const RETRY_MILLIS = 5000;

/** Views that the first one does not need come when they are opened. */
const VIEWS = {
  fleet: async () => fleet,
  data: () => import('./data.js'),
  map: () => import('./map.js'),
  tasks: () => import('./tasks.js'),
  ledger: () => import('./ledger.js'),
  log: () => import('./log.js'),
  schedules: () => import('./schedules.js'),
  transfers: () => import('./transfers.js'),
  node: () => import('./machine.js'),
};

const content = document.getElementById('view');
const lost = document.getElementById('lost');
const openRoute = () => route(Object.keys(VIEWS));

/** @type {Page | null} */
let page = null;
/** @type {View | null} the view that shows the page, unless a refusal stands in its place */
let drawn = null;
/** @type {any[]} */
let events = [];

/** When the node was last heard, and whether it failed to answer since. */
let heard = now();
let failed = false;

/** What the node said in place of its overview, as it does while it stops; else empty. */
let excuse = '';

/** Whether the page has looked for its key and its login. */
let isStarted = false;

/** Asks for what the open view shows, and shows it. */
async function look() {
  const wanted = openRoute();
  try {
    const view = await VIEWS[wanted.view]().catch(noAnswer);
    const asked = askOverview();
    const [overview, data] = await Promise.all([asked, view.load && load(view, wanted, asked)]);
    answered();
    if (isSame(wanted, openRoute()) && !pace.held) {
      const before = page;
      page = { overview, answered: now(), events, data, route: wanted };
      draw(view, before);
      content.dataset.shown = location.hash.slice(1) || 'fleet';
    }
  } catch (e) {
    refusal(e);
  }
  showLogin();
  if (!isSame(wanted, openRoute())) {
    pace.now();
  }
  return failed || !page ? RETRY_MILLIS : page.overview.interval_s * 1000;
}

/** @param {Error} e */
function noAnswer(e) {
  throw new Refusal(0, e.message);
}

/** Without an overview the page keeps what it shows: a node that stops refuses, as does its proxy. */
async function askOverview() {
  try {
    const overview = await ask('overview');
    excuse = '';
    overview.nodes.sort((a, b) => naturally(a.node, b.node));
    knowNames(overview.nodes);
    return overview;
  } catch (e) {
    const keeps = page !== null && e.status !== 401;
    excuse = keeps && [400, 403].includes(e.status) ? e.message : '';
    return keeps ? noAnswer(e) : Promise.reject(e);
  }
}

/** A refusal counts only if the node still answers after it. */
async function load(view, wanted, asked) {
  try {
    return await view.load(wanted, asked);
  } catch (e) {
    await askOverview();
    throw e;
  }
}

/**
 * @param {View} view
 * @param {Page | null} before
 */
function draw(view, before) {
  render(content, view.show(page));
  frame(page);
  shortenNames(content);
  drawn = view;
  if (!before) {
    performance.mark('shown');
  }
  const { route: to } = page;
  if (before && (before.route.view !== to.view || before.route.item !== to.item)) {
    scrollTo(0, 0);
    content.querySelector('h1').focus({ preventScroll: true });
  }
  if (view.shown) {
    view.shown(content, page, before);
  }
}

function answered() {
  heard = now();
  failed = false;
}

/** @param {Error} e */
function refusal(e) {
  if (!(e instanceof Refusal)) {
    throw e;
  } else if (e.status === 0) {
    failed = true;
    return;
  }
  answered();
  drawn = null;
  render(content, e.status === 401 ? noKey() : refused(e));
}

/** @param {any[]} rows of log.list */
function remember(rows) {
  const known = new Map([...rows, ...events].map((event) => [event.id, event]));
  events = [...known.values()].sort((a, b) => b.id - a.id).slice(0, EVENTS_MAX);
}

const pace = new Pace(look);
const stream = new Stream({
  alive: () => excuse || answered(),
  async event(name, data) {
    if (name === 'log') {
      remember([data]);
    } else if (name === 'open' && events.length === 0) {
      remember((await ask('log.list', { limit: EVENTS_MAX })).events);
      stream.lastId = stream.lastId || String(events.length > 0 ? events[0].id : '');
    }
    pace.soon();
  },
  ended(e) {
    failed = failed || e.status === 0;
  },
});

/** Ages go on also while the node does not answer; then the page says so. */
function everySecond() {
  if (pace.held) {
    return;
  }
  tick();
  const isLost =
    failed && page !== null && now() - heard > INTERVALS_UNTIL_LOST * page.overview.interval_s;
  render(lost, isLost ? lostBanner(page, heard, excuse) : html``);
  if (isLost !== document.body.classList.contains('lost')) {
    document.body.classList.toggle('lost', isLost);
    frame(page);
  }
}

/** The page was opened, found again, or got another key. */
function wake() {
  if (isStarted) {
    stream.start();
    pace.now();
  }
}

takeKey();
rememberKeys()
  .then(takeCode)
  .then((hadCode) => {
    isStarted = true;
    pace.now();
    stream.run();
    return hadCode && wake();
  });
onButtons(() => pace.now());
setInterval(everySecond, 1000);
onOtherKey(wake);
for (const type of ['resize', 'redraw']) {
  addEventListener(type, () => drawn && draw(drawn, page));
}
addEventListener('outdated', () => pace.soon());
content.addEventListener('toggle', () => shortenNames(content), true);
addEventListener('online', wake);
addEventListener('hashchange', async () => {
  if (takeKey()) {
    await rememberKeys();
    wake();
  } else if (await takeCode()) {
    wake();
  } else {
    pace.now();
  }
});
addEventListener('pageshow', wake);
addEventListener('pagehide', () => stream.stop());
document.addEventListener('visibilitychange', () => (document.hidden ? stream.stop() : wake()));
