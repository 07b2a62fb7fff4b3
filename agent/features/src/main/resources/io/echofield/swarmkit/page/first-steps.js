// Shown by a node that knows no other one yet.
import { html } from './html.js';
import { typed } from './parts.js';
import { destinations, headline, troubles } from './troubles.js';

/** @param {import('./app.js').Page} page */
export function firstSteps(page) {
  const { overview } = page;
  const steps = [
    overview.open && {
      state: 'open',
      what: 'Close the swarm, so that only invited machines take part.',
      why: 'Until then anyone on a link can write to it, and each node runs only its own tasks.',
      command: 'echofield swarm create "North Sea"',
    },
    {
      state: 'open',
      what: 'Invite a second machine.',
      why: 'This prints one line. Paste it on the other machine.',
      command: 'echofield swarm invite van-1',
    },
    {
      state: 'open',
      what: 'Give it a task.',
      why: 'The task waits until the machine can be reached.',
      command: 'echofield task add notify --on van-1 --param text="check the pump"',
    },
  ].filter(Boolean);
  return html`<section>
    <div>
      <h1 tabindex="-1">${headline(overview)}</h1>
      <p>
        It watches this machine and keeps its tasks.
        <a href="#node/${encodeURIComponent(overview.key)}">Show its health</a>
      </p>
      ${destinations(overview)}
    </div>
    ${troubles(overview.problems, page, true)}
    <div>
      <h2>Next steps</h2>
      <ol class="log">
        ${steps.map(
          (step, i) =>
            html`<li class="${step.state}">
              <time>${i + 1}</time>
              <div>
                <h3>${step.what}</h3>
                <p>${step.why}</p>
                ${typed(step.command)}
              </div>
            </li>`,
        )}
      </ol>
    </div>
  </section>`;
}
