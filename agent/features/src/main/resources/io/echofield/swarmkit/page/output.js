// What a script or command has printed.
import { html } from './html.js';

/** The line between standard output and standard error in the stored output of a command. */
const END = /^([^]*)\n--- end of standard output( in Base64)?(, incomplete)? ---(?:\n([^]*))?$/;

const box = (label, text) => html`<pre class="output" role="group" aria-label="${label}" tabindex="0">${text}</pre>`;

/** @param {string} text */
export function printed(text) {
  const [, out = text, isBinary, isIncomplete, errors] = END.exec(text) || [];
  return [
    isBinary ? html`<p>The output is not text.</p>` : out && box('Output', out),
    errors && [html`<p class="small">Standard error:</p>`, box('Standard error', errors)],
    isIncomplete && html`<p class="small">A part of the output is missing.</p>`,
  ];
}
