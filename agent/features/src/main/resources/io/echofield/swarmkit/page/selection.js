// The machines that an operator has ticked in the table, and what can be done to them.
import { button } from './buttons.js';
import { html } from './html.js';
import { counted, number } from './text.js';

/** Names; they stay ticked while the table is sorted or updated. */
const ticked = new Set();

/** @param {{node: string, key?: string}} node */
export const tickBox = ({ node, key }) =>
  key && html`<input type="checkbox" value="${node}" aria-label="Select ${node}" />`;

export const tickAll = html`<input type="checkbox" id="all" value="" aria-label="Select all machines that match" />`;

/**
 * The buttons for the ticked machines. Those that a filter hides stay ticked, and are left out.
 *
 * @param {string[]} names of the machines that match the filter
 * @param {(names: Set<string>) => string[]} downOn finds the services that are down on machines
 */
export function selectionBar(names, downOn) {
  const nodes = names.filter((name) => ticked.has(name));
  const hidden = ticked.size - nodes.length;
  return (
    nodes.length > 0 &&
    html`<div class="selection acts" data-key="selection">
      <b role="status">${counted(nodes.length, 'machine')} selected${hidden > 0 && html` <small>without ${number(hidden)} hidden</small>`}</b>
      ${button('Run a script…', { verb: 'run', nodes })}
      ${button('Restart a service…', { verb: 'run', action: 'restart', nodes, service: downOn(ticked)[0] })}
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
  const count = names.filter((name) => ticked.has(name)).length;
  for (const box of table.querySelectorAll('input')) {
    box.checked = box.value ? ticked.has(box.value) : count > 0 && count === names.length;
    box.indeterminate = !box.value && !box.checked && count > 0;
  }
  table.onchange = ({ target }) => {
    for (const name of target.value ? [target.value] : names) {
      ticked[target.checked ? 'add' : 'delete'](name);
    }
    dispatchEvent(new Event('redraw'));
  };
}
