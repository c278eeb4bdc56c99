// The order form's controls. They keep no state: each one turns its events into actions.

import { h, options } from '../dom.js';
import { t } from '../texts.js';
import { SELF_TRADE, TYPES } from '../ticket-form.js';

/** @typedef {keyof import('./types.js').Values} Field */
/** @typedef {(action: import('./types.js').Action) => void} Dispatch */

export const PRICE_LABELS = { price: t`Price`, stop_price: t`Trigger price` };
export const FLAG_LABELS = {
  post_only: t`Post only: never take liquidity`,
  reduce_only: t`Reduce only: never increase my position`,
};

/** @type {Record<string, bigint | undefined>} */
const STEPS = { ArrowUp: 1n, ArrowDown: -1n };

export class Controls {
  /** @type {Map<Field, HTMLInputElement>} */
  inputs = new Map();
  /** @type {Map<Field, HTMLSelectElement>} */
  lists = new Map();
  /** @type {Map<string, {label: HTMLElement, control: HTMLElement, error: HTMLElement}>} */
  fields = new Map();

  /** @param {Dispatch} dispatch */
  constructor(dispatch) {
    this.dispatch = dispatch;
    this.sides = [this.side('buy'), this.side('sell')];
    this.tabs = [this.tab('limit'), this.tab('market'), this.tab('stop')];
    this.unit = this.list('unit', { base: '', quote: '' }, { 'aria-label': t`Unit` });
    this.life = this.list('life', {});
    this.share = h('input', { type: 'range', value: '0', step: 5, 'aria-label': t`Share of the available balance` });
    this.share.addEventListener('input', () => dispatch({ kind: 'share', percent: Number(this.share.value) }));
    this.percent = h('span', { class: 'hint', dir: 'ltr' });
    this.exits = h(
      'div',
      { class: 'pair exits' },
      this.number('take_profit', t`Take profit`),
      this.number('stop_loss', t`Stop-loss`),
    );
    this.chosen = h('span', { class: 'chosen' });
    this.protection = h(
      'button',
      { type: 'button', id: 'maker-protection', class: 'small' },
      t`Market-maker protection`,
    );
    this.sums = h('dl', { class: 'sums' });
    this.submit = h('button', { class: 'submit' });
    this.funding = h('button', { type: 'button' });
    this.hint = h('p', { class: 'hint' });
    /** @type {HTMLFormElement} */
    this.form = h(
      'form',
      { novalidate: true, autocomplete: 'off' },
      ...this.sideAndType(),
      ...this.prices(),
      h('div', { class: 'pair' }, this.number('quantity', t`Quantity`, this.unit), this.number('total', t`Total`)),
      h('div', { class: 'share' }, this.share, this.percent),
      this.checkbox('exits', t`Take profit / stop-loss`),
      this.exits,
      this.moreOptions(),
      this.sums,
      h('div', { class: 'send' }, this.submit),
      this.funding,
      this.hint,
    );
  }

  sideAndType() {
    const [buy, sell] = this.sides;
    const names = Object.fromEntries(Object.entries(TYPES).map(([type, { name }]) => [type, name]));
    const types = this.list('type', names, { id: 'ticket-type', class: 'more', 'aria-label': t`Order type` });
    return [
      h(
        'fieldset',
        { class: 'sides' },
        h('legend', { class: 'hidden' }, t`Side`),
        h('label', { class: 'buy' }, buy, t`Buy`),
        h('label', { class: 'sell' }, sell, t`Sell`),
      ),
      h('div', { class: 'types' }, ...this.tabs, types),
    ];
  }

  prices() {
    const unit = this.list('trailing_unit', { percent: '%', price: t`Price` }, { 'aria-label': t`Unit` });
    const price = this.number('price', PRICE_LABELS.price);
    price.firstChild.after(h('span', { class: 'quotes' }, this.best('bids', t`Bid`), this.best('asks', t`Ask`)));
    return [
      this.number('stop_price', PRICE_LABELS.stop_price),
      this.number('trailing', t`Trailing distance`, unit),
      price,
      this.number('stop_limit_price', t`Limit of the stop (empty: at the market price)`),
    ];
  }

  moreOptions() {
    return h(
      'details',
      {},
      h('summary', {}, t`More options`, this.chosen),
      this.field(t`Time in force`, this.life),
      this.field(t`Expires`, this.input('expire_time', { type: 'datetime-local' })),
      this.checkbox('post_only', FLAG_LABELS.post_only),
      this.checkbox('reduce_only', FLAG_LABELS.reduce_only),
      this.number('display_quantity', t`Visible quantity (iceberg)`),
      this.field(t`Self-trade prevention`, this.list('self_trade_prevention', SELF_TRADE)),
      this.field(t`Client order id`, this.input('client_order_id', { maxlength: 36 })),
      this.protection,
    );
  }

  /**
   * A click on the side that is already selected is a choice too, but raises no change event.
   *
   * @param {import('../types.js').Side} value
   * @returns {HTMLInputElement}
   */
  side(value) {
    const onclick = () => this.dispatch({ kind: 'set', field: 'side', value });
    return h('input', { type: 'radio', name: 'side', value, onclick });
  }

  /**
   * @param {import('./types.js').OrderType} type
   * @returns {HTMLButtonElement}
   */
  tab(type) {
    const button = h('button', { type: 'button', value: type }, TYPES[type].name);
    button.addEventListener('click', () => this.dispatch({ kind: 'set', field: 'type', value: button.value }));
    return button;
  }

  /**
   * @param {'bids' | 'asks'} side
   * @param {string} label
   */
  best(side, label) {
    const onclick = () => this.dispatch({ kind: 'best', side });
    return h('button', { type: 'button', class: 'small plain', 'data-best': side, onclick }, label);
  }

  /**
   * @param {Field} field
   * @param {object} attributes
   * @returns {HTMLInputElement}
   */
  input(field, attributes) {
    const input = h('input', { name: field, ...attributes });
    const report = () =>
      this.dispatch({ kind: 'set', field, value: input.type === 'checkbox' ? input.checked : input.value });
    input.addEventListener('input', report);
    input.addEventListener('change', report);
    this.inputs.set(field, input);
    return input;
  }

  /**
   * @param {Field} field
   * @param {Record<string, string>} names of the options, by value.
   * @param {object} [attributes]
   * @returns {HTMLSelectElement}
   */
  list(field, names, attributes) {
    const list = h('select', { name: field, ...attributes }, ...options(names));
    list.addEventListener('change', () => this.dispatch({ kind: 'set', field, value: list.value }));
    this.lists.set(field, list);
    return list;
  }

  /**
   * @param {Field} field
   * @param {string} label
   */
  checkbox(field, label) {
    return h('label', { class: 'check' }, this.input(field, { type: 'checkbox' }), label);
  }

  /**
   * @param {import('./types.js').NumberField} field
   * @param {string} label
   * @param {HTMLElement} [beside]
   */
  number(field, label, beside) {
    const input = this.input(field, { inputmode: 'decimal', dir: 'ltr', 'data-number': true });
    input.addEventListener('focus', () => this.dispatch({ kind: 'focus', field }));
    input.addEventListener('blur', () => this.dispatch({ kind: 'blur', field }));
    input.addEventListener('keydown', (event) => {
      const steps = STEPS[event.key];
      if (steps) {
        event.preventDefault();
        this.dispatch({ kind: 'step', field, steps: event.shiftKey ? 10n * steps : steps });
      }
    });
    return this.field(label, input, beside);
  }

  /**
   * @param {string} caption
   * @param {HTMLInputElement | HTMLSelectElement} control
   * @param {HTMLElement} [beside]
   */
  field(caption, control, beside) {
    control.id = `ticket-${control.name}`;
    const label = h('label', { for: control.id }, caption);
    const error = h('p', { class: 'error', id: `${control.id}-error` });
    control.setAttribute('aria-describedby', error.id);
    const row = h('div', { class: 'control' }, control, beside);
    const box = h('div', { class: 'field', 'data-field': control.name }, label, row, error);
    this.fields.set(control.name, { label, control, error });
    return box;
  }
}
