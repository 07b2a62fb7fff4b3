// Asks the operator before a request is sent.
import { html, render } from './html.js';

const SLIP_MILLIS = 400;

const dialog = document.createElement('dialog');
dialog.setAttribute('aria-labelledby', 'question');
document.body.append(dialog);

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {string} yes the label of the button that confirms
 * @property {(answers: FormData) => unknown} body drawn again whenever an answer changes
 */

/**
 * Shows a question, and returns the answers; null if the operator went back.
 *
 * @param {Question} question
 * @returns {Promise<FormData | null>}
 */
export function confirmed({ title, yes, body }) {
  const draw = (answers) =>
    render(
      dialog,
      html`<form>
        <h2 id="question" tabindex="-1">${title}</h2>
        <div class="fields">${body(answers)}</div>
        <p class="acts">
          <button type="button" class="act" value="back">Back</button>
          <button type="submit" class="act approve">${yes}</button>
        </p>
      </form>`,
    );
  dialog.replaceChildren();
  draw(new FormData());
  const form = dialog.querySelector('form');
  draw(new FormData(form));
  dialog.showModal();
  dialog.querySelector('h2').focus(); // so that a second Enter confirms nothing
  form.classList.add('busy'); // the second half of a double tap may land on its button
  setTimeout(() => form.classList.remove('busy'), SLIP_MILLIS);
  return new Promise((resolve) => {
    let answers = null;
    form.onchange = () => {
      draw(new FormData(form));
      draw(new FormData(form)); // the first may have changed what is ticked
    };
    form.querySelector('button[value=back]').onclick = () => dialog.close();
    form.onsubmit = (event) => {
      event.preventDefault();
      answers = new FormData(form);
      document.body.classList.add('slip'); // on a phone the navigation lies under this button
      setTimeout(() => document.body.classList.remove('slip'), SLIP_MILLIS);
      dialog.close();
    };
    dialog.onclose = () => resolve(answers);
  });
}

/**
 * A choice among a few words.
 *
 * @param {string} label
 * @param {string} name
 * @param {(string | string[])[]} choices each a value, or a value and its label
 */
export const choice = (label, name, choices) =>
  html`<label data-key="${name}"
    >${label}
    <select name="${name}">
      ${choices
        .map((each) => [each].flat())
        .map(([value, text = value]) => html`<option value="${value}">${text}</option>`)}
    </select></label
  >`;

/**
 * A line of text.
 *
 * @param {string} label
 * @param {string} name
 * @param {{needed?: boolean, hint?: string, value?: string, offers?: string[]}} form
 */
export const line = (label, name, { needed, hint, value, offers = [] } = {}) =>
  html`<label data-key="${name}"
    >${label} ${hint && html`<small>${hint}</small>`}
    <input
      name="${name}"
      value="${value}"
      list="offers-${name}"
      autocapitalize="none"
      autocomplete="off"
      ${needed && html`required`}
    />
    <datalist id="offers-${name}">
      ${offers.map((offer) => html`<option value="${offer}"></option>`)}
    </datalist></label
  >`;
