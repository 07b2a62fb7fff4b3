// The readings of one machine: a strip for each service, and a chart for each disk and other value.
import { html } from './html.js';
import { largeChart } from './large-chart.js';
import { unbroken } from './names.js';
import { STATES, addressOf, signed } from './parts.js';
import { isUpOrDown, label, scaled, valued } from './readings.js';
import { GAP_MILLIS, isKept } from './past.js';
import { strip } from './strip.js';
import { sentence } from './text.js';
import { clock } from './time.js';

const MINUTE_MILLIS = 60000;
const TICK_MINUTES = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720];
const TICKS_MAX = 4;

/** These come first, in this order, and have a card also without a past. */
const MAIN = ['cpu_pct', 'load1', 'mem_pct', 'swap_pct', 'disk_free_pct', 'temp_c', 'battery_pct'];

const diskOf = (name) => !name.endsWith('_inodes_free_pct') && /^(.+)_free_pct$/.exec(name)?.[1];
const rest = (percent) => (percent === undefined ? undefined : 100 - percent);
const rank = ({ state }) => STATES.indexOf(STATES.includes(state) ? state : 'ok');
const place = ({ name }) => (MAIN.indexOf(diskOf(name) ? 'disk_free_pct' : name) + 1 || MAIN.length + 1);

/**
 * Returns the readings to show, the worst first. Those of a disk become one: the part in use, under
 * the name of the free part, which all nodes report and keep.
 *
 * @param {any[]} reported rows of health.show
 * @param {any[]} scales those of health.history, which also has the sensors without a value
 */
export function shownReadings(reported, scales) {
  // A sensor that only says whether it is up never has a number.
  const speaks = (sensor) => reported.some(({ name, value }) => name === sensor || (name === sensor + '_up' && value > 0));
  const silent = scales
    .filter(({ sensor, reading }) => sensor && !speaks(reading))
    .map(({ reading, unit }) => ({ name: reading, unit, state: 'silent' }));
  const all = [...reported, ...silent];
  const byName = new Map(all.map((reading) => [reading.name, reading]));
  const parts = new Set(['links', 'links_up', 'pause']);
  const readings = all.map((reading) => {
    const disk = diskOf(reading.name);
    const limits = scales.find((scale) => scale.reading === reading.name)?.limits ?? [];
    if (reading.name === 'load1') {
      return { ...reading, limits, degraded: undefined, critical: undefined }; // its limits are for each CPU
    } else if (!disk) {
      return { ...reading, limits };
    }
    ['pct', 'free_mb', 'up', 'inodes_free_pct'].forEach((end) => parts.add(`${disk}_${end}`));
    const free = byName.get(disk + '_free_mb');
    return {
      ...reading,
      title: disk === 'disk' ? 'disk in use' : `disk ${label(disk)} in use`,
      value: rest(reading.value),
      degraded: rest(reading.degraded),
      critical: rest(reading.critical),
      limits: limits.map((limit) => ({ ...limit, side: limit.side === 'below' ? 'above' : 'below', value: rest(limit.value) })),
      note: free && `${free.value < 10000 ? valued('_mb', free.value) : valued('_gb', Math.round(free.value / 1000))} free`,
    };
  });
  return readings
    .filter(({ name, state }) => state !== 'ok' || !parts.has(name))
    .sort((a, b) => rank(a) - rank(b) || place(a) - place(b));
}

/** The past of a reading as {@link shownReadings} has it. */
export const shownPoints = (name, points) =>
  diskOf(name) ? points.map((point) => ({ ...point, low: rest(point.high), mean: rest(point.mean), high: rest(point.low) })) : points;

/** Each point lasts until the next, unless the node stopped, or a long time passed without a reading. */
function periods(points) {
  const timed = points.filter(({ from, to }) => from && to);
  return timed.map((point, i) => {
    const [to, next] = [Date.parse(point.to), Date.parse(timed[i + 1]?.from)];
    const isJoined = !point.isLast && next - to <= GAP_MILLIS;
    return { ...point, from: Date.parse(point.from), to: isJoined ? next : to, isJoined };
  });
}

/** Round times of the reader's clock. */
function axis({ from, to }) {
  const minutes = TICK_MINUTES.find((each) => to - from <= TICKS_MAX * each * MINUTE_MILLIS);
  const step = (minutes || 1440) * MINUTE_MILLIS;
  const zone = new Date(to).getTimezoneOffset() * MINUTE_MILLIS;
  const ticks = [];
  for (let time = Math.ceil((from - zone) / step) * step + zone; time <= to; time += step) {
    const percent = (100 * (time - from)) / (to - from);
    ticks.push(html`<span style="--x:${percent.toFixed(1)}%">${clock(time)}</span>`);
  }
  return html`<span class="axis" aria-hidden="true">${ticks}</span>`;
}

/** Percentages have their whole scale, and others begin at 0, so that a small change looks small. */
function scaleOf({ name }, values) {
  if (name.endsWith('_pct')) {
    return [0, Math.max(100, ...values)];
  }
  const round = (value) => {
    const unit = 10 ** Math.floor(Math.log10(value));
    return value > 0 ? Math.ceil(value / unit) * unit : 0;
  };
  return [0 - round(-Math.min(...values)), round(Math.max(...values)) || 1];
}

function chart(reading, points, time) {
  const all = periods(shownPoints(reading.name, points));
  const [low, high] = scaleOf(reading, all.map(({ mean }) => mean));
  const x = (at) => ((100 * (at - time.from)) / (time.to - time.from)).toFixed(2);
  const y = (value) => (100 - (100 * (value - low)) / (high - low)).toFixed(1);
  const runs = [[]];
  for (const { from, to, mean, isJoined } of all) {
    runs[runs.length - 1].push([x(from), y(mean)], ...(isJoined ? [] : [[x(to), y(mean)]]));
    runs.push(...(isJoined ? [] : [[]]));
  }
  const lines = runs.filter((run) => run.length > 0);
  const areas = lines.map((run) => `M${run[0][0]} 100L${run.join('L')}V100Z`);
  const limits = reading.limits.map(({ value }) => value).filter((limit) => limit > low && limit < high);
  return html`<div class="plot">
    <span class="scale" aria-hidden="true"><span>${valued(reading.name, high, reading.unit)}</span><span>${valued(reading.name, low, reading.unit)}</span></span>
    <svg class="day" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <path class="area" d="${areas.join('')}" />
      <path class="lim" d="${limits.map((limit) => `M0 ${y(limit)}H100`).join('')}" />
      <path d="${lines.map((run) => 'M' + run.join('L')).join('')}" />
    </svg>
    ${axis(time)}
  </div>`;
}

function gauge(reading) {
  const scale = reading.value !== undefined && scaled(reading);
  return (
    scale &&
    html`<span class="gauge" style="--v:${scale.value.toFixed(1)}"
      >${scale.limits.map((limit) => html`<u style="--x:${limit.toFixed(1)}"></u>`)}</span
    >`
  );
}

function valueOf({ name, value, state, unit }, isOld) {
  if (value === undefined) {
    return 'no value';
  }
  const warns = isUpOrDown(name) && value > 0 && state !== 'ok';
  const text = warns ? 'warning' : valued(name, name.endsWith('_pct') ? Math.round(value) : value, unit);
  return isOld ? `was ${text}` : text;
}

/** A link that opens the large chart of a reading, or closes it. */
function toggle({ name }, content, { node, chosen }) {
  const isOpen = chosen?.reading.name === name;
  const address = `${addressOf(node)}${isOpen ? '' : '?reading=' + encodeURIComponent(name)}`;
  return isKept(name) ? html`<a href="${address}" aria-expanded="${String(isOpen)}">${content}</a>` : content;
}

function card(reading, about) {
  const { past, time, isOld, chosen } = about;
  const points = past.get(reading.name);
  const isOpen = chosen?.reading.name === reading.name;
  const state = isOld ? 'silent' : reading.state;
  const name = signed(state, reading.title || label(reading.name, reading.unit));
  return html`<li class="card ${state} ${isOpen && 'large'}" data-key="${reading.name}">
    <p>
      ${toggle(reading, name, about)}
      <small>${reading.note}</small> <b>${valueOf(reading, isOld)}</b>
    </p>
    ${reading.reason && html`<p class="small">${unbroken(sentence(reading.reason))}</p>`}
    ${isOpen ? largeChart(chosen) : points ? chart(reading, points, time) : gauge(reading)}
  </li>`;
}

function service(reading, { past, time, isOld, stops }) {
  const spells = periods(past.get(reading.name) || []).map(({ from, to, low, state }) => ({
    from,
    to,
    state: low > 0 ? state : 'critical',
  }));
  const joined = spells.reduce((before, spell) => {
    const last = before[before.length - 1];
    return last?.state === spell.state && last.to >= spell.from
      ? [...before.slice(0, -1), { ...last, to: spell.to }]
      : [...before, spell];
  }, []);
  const stopped = stops
    .filter(({ from, to }) => to > time.from && from < time.to)
    .map((stop) => ({ ...stop, state: 'offline' }));
  const all = [...joined, ...stopped].sort((a, b) => a.from - b.from);
  return html`<div data-key="${reading.name}">
    ${signed(isOld ? 'silent' : reading.state, label(reading.name))} <b>${valueOf(reading, isOld)}</b>
    ${joined.length > 0 && strip(all, time.from, time.to, { ok: 'up', degraded: 'warning', critical: 'down', offline: 'node stopped' })}
    ${reading.reason && html`<small>${unbroken(sentence(reading.reason))}</small>`}
  </div>`;
}

/**
 * @param {any[]} readings those of {@link shownReadings}
 * @param {{past: Map<string, any[]>, node: any, isOld: boolean, stops: any[], chosen?: import('./large-chart.js').Chart}} about
 */
export function readingCards(readings, about) {
  const times = [...about.past.values()].flatMap(periods);
  const time = {
    from: Math.min(...times.map(({ from }) => from)),
    to: Math.max(...times.map(({ to }) => to)),
  };
  const all = { ...about, time };
  const hasPast = ({ name }) => about.past.has(name);
  const services = readings.filter(({ name }) => isUpOrDown(name));
  const values = readings.filter(({ name }) => !isUpOrDown(name));
  const isNamed = ({ name }) => Object.hasOwn(about.node.named ?? {}, name);
  const isChosen = ({ name }) => about.chosen?.reading.name === name;
  const hasCard = (each) => hasPast(each) || isNamed(each) || isChosen(each) || each.state !== 'ok' || place(each) <= MAIN.length;
  const others = values.filter((each) => !hasCard(each));
  return html`<ul class="readings">
      ${
        services.length > 0 &&
        html`<li class="card services" data-key="services">
          ${services.map((each) => service(each, all))}
          ${services.some(hasPast) && html`<div>${axis(time)}</div>`}
        </li>`
      }
      ${values.filter(hasCard).map((each) => card(each, all))}
    </ul>
    ${
      others.length > 0 &&
      html`<details data-key="others">
        <summary>Other readings</summary>
        <dl class="parameters">
          ${others.map((each) => html`<div><dt>${toggle(each, each.name, about)}</dt><dd>${valueOf(each, about.isOld)}</dd></div>`)}
        </dl>
      </details>`
    }`;
}
