// Is all data at home, and which station needs the next visit?
import { waitingTasks } from './fleet-facts.js';
import { html } from './html.js';
import { whole } from './names.js';
import { typed } from './parts.js';
import { fileList, hasGap, isCurrent, isSensor, lostOf, sizeText, sourceTable, waitingOf } from './sources.js';
import { counted, joined, naturally } from './text.js';
import { moment } from './time.js';
import { visitTable, visitsOf } from './visits.js';

/** So many rows are shown until the reader asks for all. */
const VISITS_MAX = 5;
const SOURCES_MAX = 20;

/**
 * @param {import('./route.js').Route} route
 * @param {Promise<any>} overview
 */
export async function load(route, overview) {
  const [list, waiting] = await Promise.all([fileList(), overview.then(waitingTasks)]);
  return { ...list, tasksByNode: waiting.byNode };
}

/** @param {import('./app.js').Page} page */
export function show({ overview, data, route }) {
  const sources = [...data.sources].sort(byConcern);
  const visits = visitsOf(overview, sources, data.tasksByNode);
  const all = route.query.all;
  return html`<section class="data-view">
    <div class="head">
      <h1 tabindex="-1">${headline(sources, overview)}</h1>
      ${sources.length > 0 && totals(sources, data.collected, overview)}
    </div>
    ${sources.length === 0 && firstSource()}
    ${
      visits.length > 0 &&
      html`<div data-key="visits">
        <h2>Next visits <small>stations without a link, the most urgent first</small></h2>
        ${visitTable(all === 'visits' ? visits : visits.slice(0, VISITS_MAX))}
        ${all !== 'visits' && visits.length > VISITS_MAX && html`<p class="more"><a href="#data?all=visits">All ${visits.length} stations</a></p>`}
      </div>`
    }
    ${
      sources.length > 0 &&
      html`<div data-key="sources">
        <h2>Sources ${sources.length > SOURCES_MAX && html`<small>those with a problem, a loss, a backlog or a gap first</small>`}</h2>
        ${sourceTable(all === 'sources' ? sources : sources.slice(0, SOURCES_MAX), overview, true)}
        ${all !== 'sources' && sources.length > SOURCES_MAX && html`<p class="more"><a href="#data?all=sources">All ${sources.length} sources</a></p>`}
      </div>`
    }
  </section>`;
}

const concern = (source) =>
  [source.problems.length > 0, lostOf(source) > 0, !source.complete_until, waitingOf(source) > 0, hasGap(source), true].indexOf(true);

const byConcern = (a, b) =>
  Boolean(a.removed) - Boolean(b.removed) || concern(a) - concern(b) || naturally(a.node, b.node) || naturally(a.source, b.source);

const sum = (sources, amount) => sources.reduce((total, source) => total + (amount(source) || 0), 0);

/** "3 files and 20 messages", and whether that is one thing. */
function amounts(sources, amount) {
  const files = sum(sources.filter((source) => !isSensor(source)), amount);
  const messages = sum(sources.filter(isSensor), amount);
  const parts = [files > 0 && counted(files, 'file'), messages > 0 && counted(messages, 'message')];
  return { text: joined(parts.filter(Boolean)), isOne: files + messages === 1 };
}

function headline(all, overview) {
  if (all.length === 0) {
    return html`${whole(overview.node)} knows of no collected data.`;
  }
  const sources = all.filter(({ removed }) => !removed);
  const lost = amounts(all, lostOf);
  const left = amounts(all, (source) => source.removed && waitingOf(source));
  const waiting = amounts(sources, waitingOf);
  const unknown = sources.filter((source) => !source.complete_until && !waitingOf(source)).length;
  const [until] = sources.filter((source) => !isCurrent(source)).map((source) => source.complete_until).sort();
  const subject = lost.text || left.text ? 'All other data' : 'All data';
  let rest = until ? `${subject} until ${moment(until, overview.time)} is at home.` : `${subject} is at home.`;
  if (waiting.text) {
    rest = `${waiting.text} ${waiting.isOne ? 'is' : 'are'} still waiting.`;
  } else if (!sources.some(({ home, complete_until: time }) => home || time)) {
    rest = 'No data is known to wait.';
  } else if (unknown > 0) {
    rest = `${counted(unknown, 'source')} may have more data.`;
  }
  if (!left.text && sources.length < all.length) {
    rest += ' A removed station may have had more.';
  }
  const missing = [
    lost.text && `${lost.text} ${lost.isOne ? 'is' : 'are'} lost.`,
    left.text && `${left.text} ${left.isOne ? 'was' : 'were'} still waiting on a removed station.`,
  ].filter(Boolean);
  return html`${missing.length > 0 && html`<em class="critical">${missing.join(' ')}</em> `}${rest}`;
}

function totals(sources, disk, overview) {
  if (!disk) {
    return html`<p>Only the base shows what is at home, once a source has reported.</p>`;
  } else if (disk.error) {
    return html`<p>${whole(overview.node)} cannot read <code>${disk.folder}</code>: ${disk.error}</p>`;
  }
  const isPartial = sources.some((source) => !source.home && waitingOf(source) !== undefined);
  return html`<p>
    At home from these sources${isPartial && ', as far as counted'}: <b>${counted(sum(sources, ({ home }) => home?.files), 'file')},
    ${sizeText(sum(sources, ({ home }) => home?.bytes))}</b> in <code>${disk.folder}</code>.
    That disk has <b>${sizeText(disk.free_bytes)} free</b>, of ${sizeText(disk.total_bytes)}.
  </p>`;
}

const firstSource = () =>
  html`<div data-key="first">
    <p>Stations send their files and sensor messages to the base. To add a source, save this on the base as <code>stations.yaml</code>:</p>
    <pre><code>collect:
  - name: camera
    folder: /srv/echofield/camera
    delete: when-full
  - name: sensors
    topics: [sensors/#]</code></pre>
    <div class="do"><div>${typed('sudo echofield config share stations.yaml --on station-1')}</div></div>
  </div>`;
