// The machines that an operator has ticked in the table, and what can be done to them.
import { button } from './buttons.js';
import { html } from './html.js';
import { counted } from './text.js';

/** Names; they stay ticked while the table is sorted or updated. */
const ticked = new Set();

/** @param {{node: string, key?: string}} node */
export const tickBox = ({ node, key }) =>
  key && html`<input type="checkbox" value="${node}" aria-label="Select ${node}" />`;

export const tickAll = html`<input type="checkbox" id="all" value="" aria-label="Select all machines that match" />`;

/**
 * The buttons for the ticked machines. A filter unticks those that it hides.
 *
 * @param {string[]} names of the machines that match the filter
 */
export function selectionBar(names) {
  const nodes = names.filter((name) => ticked.has(name));
  ticked.clear();
  nodes.forEach((name) => ticked.add(name));
  return (
    nodes.length > 0 &&
    html`<div class="selection acts" data-key="selection">
      <b role="status">${counted(nodes.length, 'machine')} selected</b>
      ${button('Run a script…', { verb: 'run', nodes })}
      ${button('Restart a service…', { verb: 'run', action: 'restart', nodes })}
      ${button('Pause…', { verb: 'pause', nodes })} ${button('Resume', { verb: 'resume', nodes })}
      ${button('Away until…', { verb: 'away', nodes })}
    </div>`
  );
}

/**
 * Makes the table's boxes show and change the selection.
 *
 * @param {HTMLTableElement} table
 * @param {string[]} names as for selectionBar
 */
export function followTicks(table, names) {
  for (const box of table.querySelectorAll('input')) {
    box.checked = box.value ? ticked.has(box.value) : ticked.size > 0 && ticked.size === names.length;
    box.indeterminate = !box.value && !box.checked && ticked.size > 0;
  }
  table.onchange = ({ target }) => {
    for (const name of target.value ? [target.value] : names) {
      ticked[target.checked ? 'add' : 'delete'](name);
    }
    dispatchEvent(new Event('redraw'));
  };
}
