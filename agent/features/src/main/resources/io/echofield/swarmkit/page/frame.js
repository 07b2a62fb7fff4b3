// The frame around each view, and messages in place of a view.
import { html, render, webAddress } from './html.js';
import { whole } from './names.js';
import { number } from './text.js';
import { age, clock } from './time.js';

const OTHER_PAGES_MAX = 3;

/** @param {any} overview */
const titleOf = (overview) => overview.title || overview.swarm;

/**
 * Writes the top line, the marks beside the views and the window's title.
 *
 * @param {import('./app.js').Page} page
 */
export function frame({ overview, answered, route }) {
  const isLost = document.body.classList.contains('lost');
  const seen = isLost
    ? html`as <b class="name">${overview.node}</b> saw it at ${clock(overview.time)}`
    : html`as <b class="name">${overview.node}</b> sees it, ${age(0, answered)} ago`;
  render(document.getElementById('from'), html`<b>${titleOf(overview)}</b> <small>${seen}</small>`);
  document.getElementById('needs').textContent = overview.needs || '';
  const shown = { node: 'fleet', schedules: 'fleet', transfers: 'tasks', ledger: 'tasks' }[route.view] || route.view;
  for (const link of document.querySelectorAll('nav a')) {
    if (link.hash === '#' + shown) {
      link.setAttribute('aria-current', 'page');
    } else {
      link.removeAttribute('aria-current');
    }
  }
  document.title = `${isLost ? 'No answer' : inShort(overview)}: ${titleOf(overview)}`;
}

/** The headline of the first view, as short as a window's title. */
function inShort({ needs, headline }) {
  return needs
    ? `${number(needs)} ${needs === 1 ? 'needs' : 'need'} you`
    : headline.text.replace(/\.$/, '');
}

/**
 * The node does not answer: what is on the page may be old.
 *
 * @param {import('./app.js').Page} page
 * @param {number} heard when the node was last heard, by now()
 * @param {string} excuse what the node says in place of an answer, or empty
 */
export function lostBanner({ overview }, heard, excuse) {
  const others = overview.nodes
    .filter((node) => !node.self && node.state === 'ok' && webAddress(node.page))
    .slice(0, OTHER_PAGES_MAX)
    .map((node) => html`<a class="name" href="${node.page}" rel="noreferrer">${node.node}</a>`);
  return html`<div class="stale">
    <h2>${whole(overview.node)} has not answered for ${age(0, heard, 'words')}.</h2>
    <p>
      What you see is from ${clock(overview.time)} and may have changed. The machines may be well:
      the dashboard cannot reach its node, and retries every 5 s.
    </p>
    ${excuse && html`<p>The node says: ${excuse}</p>`}
    <div class="do">
      <p>
        See whether ${whole(overview.node)} runs and whether you are on its
        network${
          others.length > 0 && [
            ', or open the dashboard of ',
            others.map((link, i) => [i > 0 && ' or ', link]),
          ]
        }.
      </p>
    </div>
  </div>`;
}

/** The reader has no key, or one that no longer serves. */
export const noKey = () =>
  html`<section>
    <div>
      <h1 tabindex="-1">Open the dashboard with the link that <code>echofield open</code> prints.</h1>
      <p>
        The link has a key, so that only you can read what this node knows. Type this on the machine
        where the node runs:
      </p>
      <div class="do">
        <p><code>echofield open</code></p>
      </div>
    </div>
  </section>`;

/** @param {import('./api.js').Refusal} refusal */
export const refused = (refusal) =>
  html`<section>
    <div>
      <h1 tabindex="-1">The node could not answer that.</h1>
      <p>${refusal.message}</p>
      ${refusal.next && html`<div class="do"><p>${refusal.next}</p></div>`}
      <p><a href="#fleet">Back to all machines</a></p>
    </div>
  </section>`;
