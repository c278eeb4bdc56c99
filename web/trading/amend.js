// The dialog that changes an open order.

import { editable, units } from './decimal.js';
import { h, write } from './dom.js';
import { dialog } from './dialog.js';
import { changeableFields } from './exits.js';
import { change, textsOf } from './orders.js';
import { t } from './texts.js';
import { amount } from './ticket-form.js';
import { wording } from './ticket-words.js';

const NAMES = { price: t`Price`, stop_price: t`Trigger price`, quantity: t`Quantity, including the filled part` };
const LINKED = t`This linked order cannot be changed. Cancel it and place a new one.`;

export function amend(order, page) {
  const terms = page.market.symbols.get(order.symbol);
  const shown = changeableFields(order, page.account.orders);
  const title = t`Change order ${order.order_id}`;
  if (shown.length === 0) {
    dialog(title, h('p', {}, order.linked_order_id ?? order.entry_order_id ? LINKED
      : t`An order with exits cannot be changed. Change its exits, or cancel it and place a new one.`));
    return;
  }
  const problem = h('p', { class: 'error', role: 'alert' });
  const submit = h('button', { class: `submit ${order.side}` });

  const read = ({ elements }) => Object.fromEntries(shown.map((name) => [name, name === 'quantity'
    ? amount({ quantity: elements.quantity.value }, name, terms.lot_size, terms.base)
    : amount({ [name]: elements[name].value }, name, terms.tick_size, terms.quote)]));

  /** The button says what the numbers were understood as. */
  const say = () => {
    try {
      const changed = { quantity: order.quantity, ...textsOf(read(form)) };
      write(submit, t`Change to ${wording(changed, terms)}`);
      write(problem, '');
    } catch (error) {
      write(submit, t`Change`);
      write(problem, error.message);
    }
  };

  const save = async (event) => {
    event.preventDefault();
    try {
      const changes = Object.entries(read(form)).filter(([name, value]) => value !== units(order[name]));
      if (changes.length === 0) {
        throw new Error(t`Nothing has changed.`);
      }
      submit.disabled = true;
      if (await change(page, order, Object.fromEntries(changes), submit.textContent)) {
        box.close();
      }
    } catch (error) {
      write(problem, error.code === 'UNSUPPORTED' && order.linked_order_id ? LINKED : error.message);
    }
    submit.disabled = false;
  };

  const form = h('form', { onsubmit: save, oninput: say, novalidate: true, autocomplete: 'off' }, ...shown.map((name) => h('div', { class: 'field' },
    h('label', { for: `change-${name}` }, NAMES[name]),
    h('div', { class: 'control' }, h('input', { id: `change-${name}`, name, inputmode: 'decimal', value: editable(order[name]) })))),
  problem, shown.includes('quantity') && h('p', { class: 'hint' }, t`The order keeps its place in the queue if you only reduce its quantity.`), submit);
  say();
  const box = dialog(title, form);
}
