// The first view: the problems, one line each, and the table of all machines.
import { html } from './html.js';
import { unbroken } from './names.js';
import { happened } from './parts.js';
import { counted, joined, number } from './text.js';
import { firstSteps } from './first-steps.js';
import { fleetFacts } from './fleet-facts.js';
import { machines } from './machines.js';
import { destinations, headline, troubles } from './troubles.js';

export { shown } from './machines.js';

const OVER_MAX = 6;

/**
 * @param {import('./route.js').Route} route
 * @param {Promise<any>} overview
 */
export const load = async (route, overview) => fleetFacts(await overview);

/** @param {import('./app.js').Page} page */
export function show(page) {
  const { overview, events } = page;
  if (overview.nodes.length === 1) {
    return firstSteps(page);
  }
  const over = events.filter((event) => event.over).slice(0, OVER_MAX);
  return html`<section class="fleet">
    <div class="head">
      <h1 tabindex="-1">${headline(overview)}</h1>
      ${destinations(overview)}
    </div>
    ${troubles(overview.problems, page)}
    <div class="all" data-key="machines">${machines(page)}</div>
    <div class="after" data-key="after">
      ${over.length > 0 && html`<div><h2>Resolved</h2>${happened(over, overview)}</div>`}
      ${repairs(overview.repairs)}
      ${overview.away && html`<div><h2>Away</h2><p>${unbroken(overview.away.text)}</p></div>`}
      ${overview.has_schedules && html`<div><h2>Schedules</h2><p><a href="#schedules">Last and next runs</a></p></div>`}
    </div>
  </section>`;
}

/** What the swarm did without anybody. */
function repairs(done) {
  if (!done || !(done.begun > 0 || done.rehearsed > 0)) {
    return false;
  }
  const parts = [
    done.helped && `${number(done.helped)} helped`,
    done.failed && `${number(done.failed)} did not`,
    done.running && `${number(done.running)} ${done.running === 1 ? 'is' : 'are'} running`,
  ].filter(Boolean);
  return html`<div>
    <h2>Automatic repairs</h2>
    <p>
      ${done.begun > 0 && `${counted(done.begun, 'repair')} started${parts.length ? ': ' + joined(parts) : ''}. `}${
        done.rehearsed > 0 &&
        `${number(done.rehearsed)} ${done.rehearsed === 1 ? 'was' : 'were'} only simulated. `
      }<a href="#log">What happened?</a>
    </p>
  </div>`;
}
