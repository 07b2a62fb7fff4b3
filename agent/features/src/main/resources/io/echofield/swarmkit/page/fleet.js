// The first view: what needs a person, what recovers without one, and all machines.
import { html } from './html.js';
import { unbroken } from './names.js';
import { happened, roll } from './parts.js';
import { counted, joined, number } from './text.js';
import { firstSteps } from './first-steps.js';
import { machines, tally } from './machines.js';
import { destinations, headline, troubles } from './troubles.js';

export { shown } from './machines.js';

const OVER_MAX = 6;

/** @param {import('./app.js').Page} page */
export function show(page) {
  const { overview, events } = page;
  if (overview.nodes.length === 1) {
    return firstSteps(page);
  }
  const needsNobody =
    overview.problems.every((problem) => problem.by_itself) && overview.headline?.code !== 'no-operator';
  const over = events.filter((event) => event.over).slice(0, OVER_MAX);
  const sections = troubles(page).filter(Boolean);
  const aside = over.length > 0 || repairs(overview.repairs);
  return html`<section class="${aside ? 'two' : ''}" style="--rows:${Math.max(1, sections.length)}">
    <div class="head">
      <h1 tabindex="-1">${headline(overview)}</h1>
      ${needsNobody && html`<p>${quiet(overview)}</p>`}
      ${overview.away && html`<p>${unbroken(overview.away.text)}</p>`} ${roll(overview.nodes)}
      ${tally(overview)} ${destinations(overview)}
    </div>
    ${sections}
    <div class="all" data-key="machines">
      ${machines(page)}
      ${overview.has_schedules && html`<p class="more"><a href="#schedules">Schedules: last and next runs</a></p>`}
    </div>
    ${
      aside &&
      html`<div class="side">
        ${
          over.length > 0 &&
          html`<h2>Resolved</h2>
            ${happened(over, overview)}`
        }
        ${repairs(overview.repairs)}
      </div>`
    }
  </section>`;
}

const quiet = ({ nodes }) =>
  nodes.every((node) => node.state !== 'silent' && node.ledger === nodes[0].ledger)
    ? 'Nothing needs you. All have the same tasks.'
    : 'Nothing needs you.';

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
  return html`<h2>Automatic repairs</h2>
    <p>
      ${done.begun > 0 && `${counted(done.begun, 'repair')} started${parts.length ? ': ' + joined(parts) : ''}. `}${
        done.rehearsed > 0 &&
        `${number(done.rehearsed)} ${done.rehearsed === 1 ? 'was' : 'were'} only simulated. `
      }<a href="#log">What happened?</a>
    </p>`;
}
