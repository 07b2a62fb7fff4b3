// What became of the last thing that the operator asked for. It stays in sight on every view.
import { html, render } from './html.js';

const DONE_MILLIS = 12000;

const place = document.getElementById('outcome');

let timer = 0;

/** Rises with each message, so that an earlier request stops reporting. */
let turn = 0;

/**
 * Shows a message in place of the last one. Good news go by themselves.
 *
 * @param {'running' | 'done' | 'failed'} state
 * @param {unknown} text
 * @returns {() => boolean} whether it is still shown
 */
export function tell(state, text) {
  clearTimeout(timer);
  render(
    place,
    html`<div class="${state}">
      <p>${text}</p>
      <button type="button" class="act">Close</button>
    </div>`,
  );
  if (state === 'done') {
    timer = setTimeout(() => place.matches(':focus-within') || close(), DONE_MILLIS);
  }
  const own = ++turn;
  return () => own === turn;
}

/** Removes the message. */
export function close() {
  turn++;
  render(place, html``);
}

place.addEventListener('click', (event) => event.target.closest('button, a') && close());
