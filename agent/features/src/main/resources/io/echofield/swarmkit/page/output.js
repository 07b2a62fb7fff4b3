// What a script or command has printed.
import { html } from './html.js';

/** The line between standard output and standard error in the stored output of a command. */
const END = /^([^]*)\n--- end of standard output( in Base64)?(, incomplete)? ---(?:\n([^]*))?$/;

/** Escape sequences of a terminal: control strings, control sequences, and all others. */
// eslint-disable-next-line no-control-regex
const CODES = /\x1b[\]PX^_][^\x07\x1b\x9c\n]*|(?:\x1b\[|\x9b)[ -?]*[@-~]?|\x1b[ -/]*[0-~]?/g;

/** A letter with the backspace after it, other control characters, and bidirectional overrides. */
const CONTROLS = /.[\b]|[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/gu;

const plain = (text) => text.replace(CODES, '').replace(/\r+\n?/g, '\n').replace(CONTROLS, '');

const box = (label, text) => html`<pre class="output" role="group" aria-label="${label}" tabindex="0">${plain(text)}</pre>`;

/** Returns a box for standard output and one for standard error, unless they are empty. */
export const streams = (out, errors) => [
  out && box('Output', out),
  errors && [html`<p class="small">Standard error:</p>`, box('Standard error', errors)],
];

/** @param {string} text */
export function printed(text) {
  const [, out = text, isBinary, isIncomplete, errors] = END.exec(text) || [];
  return [
    isBinary && html`<p>The output is not text.</p>`,
    streams(isBinary ? '' : out, errors),
    isIncomplete && html`<p class="small">A part of the output is missing.</p>`,
  ];
}
