// The order form: what is typed is checked and priced while it is typed.

import { Part, h, reconcile, write } from '../dom.js';
import { editable, money, show, text, units } from '../decimal.js';
import { deposit } from '../deposit.js';
import { showProtection } from '../maker-protection.js';
import { place } from '../orders.js';
import { FREE, heldPrice, worstRate } from '../preview.js';
import { recall, remember } from '../store.js';
import { t } from '../texts.js';
import { arrange, reset, ticketFields, valuesOf, writeValues } from '../ticket-fields.js';
import { quantityFor, readForm, readPrices } from '../ticket-form.js';
import { quantityOfTotal, step, takeLevel, tidy, totalOfQuantity } from '../ticket-typing.js';
import { action, dust, outlook, rateOf } from '../ticket-words.js';

const CLOSED = { halted: t`Trading in this market is halted.`, cancel_only: t`This market takes no new orders at the moment.` };

export class OrderTicket extends Part {
  build() {
    const { market, account, session } = this;
    this.form = h('form', { novalidate: true, autocomplete: 'off' },
      ...ticketFields((part) => this.fill(part), (side) => this.takeBest(side)),
      this.sums = h('dl', { class: 'sums' }),
      this.submit = h('button', { class: 'submit' }),
      this.funding = h('button', { type: 'button', onclick: () => deposit(this.paying, this.api) }),
      this.hint = h('p', { class: 'hint' }));
    this.form.querySelector('details').append(h('button', { type: 'button', id: 'maker-protection', class: 'small', onclick: () => showProtection(this) }, t`Market-maker protection`));
    this.share = this.form.querySelector('[type=range]');
    this.door = h('sign-in');
    this.append(this.door, this.form);
    this.form.addEventListener('input', (event) => this.changed(event.target));
    this.form.addEventListener('change', () => this.later());
    this.form.addEventListener('focusout', (event) => this.left(event.target));
    this.form.addEventListener('keydown', (event) => step(event, market) && this.changed(event.target));
    this.form.addEventListener('submit', (event) => this.send(event));
    this.watch(market, 'symbol book ticker');
    this.watch(account, 'change');
    this.watch(session, 'change');
    session.on('change', () => {
      this.isEntered = session.isOpen && this.contains(document.activeElement);
      if (!session.isOpen) {
        reset(this.form);
        this.clear();
        remember('order form', '{}', 'sessionStorage');
      }
    });
    market.on('symbol', () => this.clear());
    // The first is for reloading, the other for phones, which end pages without a word.
    addEventListener('pagehide', () => this.keep());
    document.addEventListener('visibilitychange', () => this.keep());
    market.on('invite', () => requestAnimationFrame(() => (session.isOpen ? this.form.elements.price : this.querySelector('input, button'))?.focus()));
    market.on('take', (level) => {
      takeLevel(this.form.elements, level);
      this.later();
    });
  }

  get values() {
    return valuesOf(this.form);
  }

  get paying() {
    return this.market.terms[this.form.elements.side.value === 'buy' ? 'quote' : 'base'];
  }

  clear() {
    this.share.value = 0;
    this.form.querySelectorAll('[data-number]').forEach((input) => (input.value = ''));
    this.touched = new Set();
  }

  takeBest(side) {
    const [best] = this.market.book[side];
    if (best) {
      this.form.elements.price.value = editable(text(best.price));
      this.changed(this.form.elements.price);
    }
  }

  changed(element) {
    const { elements } = this.form;
    if (element === elements.total) {
      elements.quantity.value = quantityOfTotal(elements, this.market.terms);
    }
    if (['total', 'quantity', 'side'].includes(element.name)) {
      this.share.value = 0;
    }
    (this.touched ??= new Set()).delete(element.name);
    this.later();
  }

  left(element) {
    if (tidy(element)) {
      (this.touched ??= new Set()).add(element.name);
      this.later();
    }
  }

  fill(part) {
    const { market, account, values } = this;
    const { terms, book, ticker } = market;
    const isBuy = values.side === 'buy';
    const last = ticker?.last_price ? units(ticker.last_price) : null;
    let order = { side: values.side, type: 'market' };
    try {
      ({ order } = readPrices(values, terms));
    } catch {
      // Then at the market's price.
    }
    this.form.elements.quantity.value = part === 0 ? '' : quantityFor(part, values, terms, account.available(this.paying),
      isBuy ? heldPrice(order, terms, book, last) : null, worstRate(account.ratesIn(terms.symbol) ?? FREE));
    this.later();
  }

  /** Whose numbers these are, and of which market. The browser keeps no API key, not even its id. */
  get owner() {
    return `${this.session.key ? 'key' : this.session.name} ${this.market.symbol}`;
  }

  /** Keeps the form for this tab, so that reloading the page does not empty it. */
  keep() {
    if (!this.form.hidden && this.isRestored) {
      remember('order form', JSON.stringify({ owner: this.owner, values: this.values }), 'sessionStorage');
    }
  }

  restore() {
    this.isRestored = true;
    const { owner, values } = JSON.parse(recall('order form', 'sessionStorage') ?? '{}');
    if (owner === this.owner) {
      writeValues(this.form, values, this.market.terms);
    }
  }

  draw() {
    const { session, market, form } = this;
    this.door.hidden = session.isOpen;
    form.hidden = !session.isOpen;
    if (!market.terms || form.hidden) {
      return;
    }
    if (!this.isRestored) {
      this.restore();
    }
    arrange(form, market.terms);
    this.price();
    if (this.isEntered) {
      this.isEntered = false;
      form.querySelector('input:checked').focus();
    }
  }

  /** What the order would hold and cost, or what is missing. */
  price() {
    const { market, account, values } = this;
    const { terms } = market;
    const { paying, form: { elements } } = this;
    const rates = account.ratesIn(terms.symbol);
    const rows = [...account.subAccount ? [[t`Sub-account`, account.subAccount]] : [], [t`Available`, `${money(text(account.available(paying)), paying)} ${paying}`]];
    if (document.activeElement !== elements.total) {
      elements.total.value = totalOfQuantity(elements, terms);
    }
    write(this.share.nextSibling, `${this.share.value} %`);
    this.readable = null;
    let problem = null;
    try {
      this.readable = readForm(values, terms, market.ticker?.last_price && units(market.ticker.last_price));
    } catch (error) {
      problem = error;
    }
    const { take_profit: profit, stop_loss: loss } = this.readable?.body ?? {};
    if (this.readable && rates) {
      const { rows: more, missing } = outlook(this.readable.order, market, account);
      rows.push(...more, ...[profit && [t`Take profit`, show(profit.price ?? profit.stop_price)], loss && [t`Stop-loss`, show(loss.stop_price)]].filter(Boolean));
      problem = missing && { field: 'quantity', message: missing, always: true };
    }
    if (!this.readable && rates) {
      rows.push([t`Maker / taker fee`, `${rateOf(rates.maker_rate)} / ${rateOf(rates.taker_rate)}`]);
    }
    this.funding.hidden = !account.isKnown || Boolean(account.subAccount) || !(problem?.always || account.available(paying) === 0n);
    write(this.funding, t`Deposit ${paying}`);
    reconcile(this.sums, rows, ([name]) => name, ([name]) => h('div', {}, h('dt', {}, name), h('dd', { dir: 'auto' })), (row, [, value]) => write(row.lastChild, value));
    this.explain(problem);
    write(this.submit, action(this.readable?.body ?? { side: values.side }, terms));
    this.submit.className = `submit ${values.side}`;
    this.submit.disabled = this.isSending || Boolean(CLOSED[market.ticker?.status]);
    write(this.hint, this.advice());
  }

  advice() {
    const { market, account } = this;
    if (account.problem) {
      return account.problem;
    }
    if (CLOSED[market.ticker?.status]) {
      return CLOSED[market.ticker.status];
    }
    if (!market.isLive) {
      return t`This page is not live: prices may have changed.`;
    }
    if (market.book.asks.length + market.book.bids.length === 0) {
      return this.session.account ? t`The order book is empty. Place a limit order, then trade against it as a second trader.` : t`Be the first: place a limit order.`;
    }
    return this.values.side === 'sell' ? dust(account.available(market.terms.base), this.readable?.order.quantity ?? 0n, market.terms) : '';
  }

  explain(problem) {
    this.form.querySelectorAll('.field').forEach((field) => {
      const name = field.dataset.field;
      const control = this.form.elements[name];
      const isSaid = problem?.field === name && (problem.always || this.touched?.has(name) || this.touched?.has('*'));
      write(field.querySelector('.error'), isSaid ? problem.message : '');
      control.setAttribute('aria-invalid', String(Boolean(isSaid)));
    });
  }

  async send(event) {
    event.preventDefault();
    if (this.isSending) {
      return;
    }
    this.touched = new Set(['*']);
    this.draw();
    if (!this.readable) {
      const wrong = this.querySelector('[aria-invalid=true]');
      wrong?.closest('details')?.setAttribute('open', '');
      wrong?.focus();
      return;
    }
    const { form, submit } = this;
    this.isSending = submit.disabled = true;
    const isPlaced = await place(this, this.readable, submit.textContent);
    if (isPlaced) {
      ['client_order_id', 'quantity', 'total'].forEach((name) => (form.elements[name].value = ''));
      this.share.value = 0;
    }
    this.isSending = submit.disabled = false;
    this.touched = new Set();
    this.price();
    // Single keys work again, and nothing is typed into a field by mistake.
    if (isPlaced && (form.contains(document.activeElement) || document.activeElement === document.body)) {
      submit.focus();
    }
  }
}
