// What lies on top of the chart at a price: own orders to drag, the entry price, alerts, the last price, and a new order.

import { amend } from '../amend.js';
import { cancel } from '../cancel.js';
import { SIDES } from '../columns.js';
import { DECIMALS, larger, narrow, show, signed, text, units } from '../decimal.js';
import { h, notify, reconcile, write } from '../dom.js';
import { changeableFields, hasTrigger } from '../exits.js';
import { change, place } from '../orders.js';
import { isolated, t } from '../texts.js';
import { amount } from '../ticket-form.js';
import { action, trailingOf, typeName } from '../ticket-words.js';
import { spread } from './spread.js';

/** Of a market maker's thousands, those next to the last price. */
const MAX_ORDERS = 12;
const DRAG_PX = 4;
const LABEL_PX = 22;
const LEGEND_PX = 52;
/** The width of the stroke from a line to its tag, --leader-width in chart.css. */
const LEADER_PX = 20;

const fieldOf = (order) => (hasTrigger(order) || !order.price ? 'stop_price' : 'price');

function labelOf(order, { priceDecimals }) {
  return [`${SIDES[order.side]} ${narrow(order.remaining_quantity)}`, trailingOf(order, priceDecimals) || typeName(order), order.waiting_for_entry && t`inactive`,
    order.triggered_at && t`triggered`].filter(Boolean).join(' · ');
}

/** Gives each mark the `shift` of its label and tag. The last price has no label, so it can share a row with an equal price. */
function shiftApart(marks, height) {
  const last = marks.find(({ key }) => key === 'last');
  const twin = last && marks.find((mark) => mark !== last && units(mark.price) === units(last.price));
  const rows = marks.filter((mark) => !twin || mark !== last).sort((a, b) => a.y - b.y);
  const room = { top: LABEL_PX / 2, bottom: height - LABEL_PX / 2, gap: LABEL_PX };
  spread(rows.map(({ y }) => y), Math.max(0, rows.indexOf(twin ?? last)), room).forEach((y, index) => (rows[index].shift = y - rows[index].y));
  if (twin) {
    last.shift = twin.shift;
    twin.kind += ' at-last';
  }
}

export class Marks {
  element = h('div', { class: 'marks' });
  orders = [];

  /** `page` has the market and the account; `scale` turns prices into pixels and back. */
  constructor(page, scale) {
    this.page = page;
    this.scale = scale;
    this.lines = this.element.appendChild(h('div'));
  }

  /** The price at a height, on a tick. */
  priceAt(y) {
    const tick = units(this.page.market.terms.tick_size);
    return larger(tick, ((units(Math.max(0, this.scale.price(y)).toFixed(DECIMALS)) + tick / 2n) / tick) * tick);
  }

  isFixed(order) {
    return !changeableFields(order, this.page.account.orders).includes(fieldOf(order));
  }

  chooseOrders() {
    const { account, market } = this.page;
    const last = Number(market.ticker?.last_price ?? 0);
    this.orders = [...account.orders.values()].filter((order) => order.symbol === market.symbol && order[fieldOf(order)])
      .map((order) => [Math.abs(order[fieldOf(order)] - last), order]).sort(([a], [b]) => a - b).slice(0, MAX_ORDERS).map(([, order]) => order);
  }

  /** What there is to mark, given the latest candle. */
  list(candle) {
    const { market, holdings, alerts } = this.page;
    const position = holdings.positions.find(({ symbol, entry, quantity }) => symbol === market.symbol && entry && units(quantity) !== 0n);
    return [
      ...alerts.list.filter(({ symbol }) => symbol === market.symbol).map(({ id, price }) => ({ key: id, kind: 'alert', price, label: t`Alert` })),
      position && { key: 'entry', kind: 'entry', price: position.entry,
        label: `${t`Entry price`} ${show(position.entry, market.terms.priceDecimals)} · ${t`P&L`} `
          + isolated(`${signed(position.unrealised_pnl, market.terms.quote)} ${market.terms.quote}`) },
      ...this.orders.map((order) => ({ key: order.order_id, order,
        kind: `order ${order.side}${this.isFixed(order) ? ' fixed' : ''}${order.waiting_for_entry ? ' inactive' : ''}`,
        price: this.drag?.id === order.order_id ? text(this.drag.price) : order[fieldOf(order)],
        label: labelOf(order, market.terms) })),
      { key: 'last', kind: `last ${Number(candle.close) >= Number(candle.open) ? 'buy' : 'sell'}`, price: market.lastPrice ?? candle.close },
    ].filter(Boolean);
  }

  draw(listed) {
    const { market } = this.page;
    const marks = listed.map((mark) => ({ ...mark, y: this.scale.y(Number(mark.price)) }));
    const height = this.scale.height();
    const shown = marks.filter(({ y }) => y >= 0 && y <= height);
    // The next order beyond each edge stays within reach.
    const beyond = (isOut, edge) => marks.filter((mark) => mark.order && isOut(mark.y)).slice(0, 1).map((mark) => ({ ...mark, y: edge, isOut: true }));
    const all = [...shown, ...beyond((y) => y < 0, LEGEND_PX), ...beyond((y) => y > height, height - LABEL_PX / 2)];
    shiftApart(all, height);
    // A row that moves in the page loses the pointer that drags it, so their order is fixed.
    all.sort((a, b) => (a.key < b.key ? -1 : 1));
    reconcile(this.lines, all, ({ key }) => key, (mark) => this.line(mark), (line, { kind, y, shift, price, label, order, isOut }) => {
      line.order = order;
      line.isOut = isOut;
      if (order) {
        line.firstChild.firstChild.title = isOut || this.isFixed(order) ? t`Change order ${order.order_id}` : t`Drag to move this order, click to change it`;
      }
      line.className = `mark ${kind}${isOut ? ' out' : ''}`;
      line.style.top = `${y}px`;
      line.style.setProperty('--shift', `${shift}px`);
      line.style.setProperty('--leader', `${Math.hypot(LEADER_PX, shift)}px`);
      line.style.setProperty('--slope', `${Math.atan2(shift, LEADER_PX)}rad`);
      write(line.lastChild, show(price, market.terms.priceDecimals));
      write(line.firstChild.firstChild, isOut ? `${y === LEGEND_PX ? '↑' : '↓'} ${label} · ${line.lastChild.textContent}` : label ?? '');
    });
  }

  line({ order }) {
    if (!order) {
      return h('div', {}, h('div', { class: 'label', dir: document.dir }, h('span')), h('span', { class: 'tag' }));
    }
    const grip = h('button', { type: 'button' });
    const line = h('div', { onpointerdown: (event) => this.grab(event, line, grip) }, h('div', { class: 'label', dir: document.dir }, grip,
      h('button', { type: 'button', 'aria-label': t`Cancel order ${order.order_id}`, onclick: () => cancel(this.page, line.order) }, '×')),
    h('span', { class: 'tag' }));
    grip.addEventListener('click', () => this.drag || amend(line.order, this.page));
    return line;
  }

  grab(event, line, grip) {
    const { order } = line;
    // A trailing stop moves by itself, and a line that is pinned to an edge is not at its price.
    const canMove = !this.isFixed(order) && !line.isOut;
    if (event.button !== 0 || event.target.matches('[aria-label]') || !canMove || this.drag) {
      return;
    }
    const life = new AbortController();
    const on = (name, handler) => addEventListener(name, handler, { signal: life.signal });
    const top = line.offsetTop;
    const end = async (isMeant) => {
      life.abort();
      if (isMeant && this.drag && this.drag.price !== units(order[fieldOf(order)])) {
        await this.move(order, this.drag.price);
      }
      // The click that ends a drag comes first, and opens nothing.
      setTimeout(() => {
        this.drag = null;
        this.page.later();
      });
    };
    grip.setPointerCapture(event.pointerId);
    on('pointermove', ({ clientY }) => {
      if (this.drag || Math.abs(clientY - event.clientY) >= DRAG_PX) {
        this.drag = { id: order.order_id, price: this.priceAt(Math.min(this.scale.height() - 1, Math.max(1, top + clientY - event.clientY))) };
        this.page.later();
      }
    });
    on('pointerup', () => end(true));
    on('pointercancel', () => end(false));
    on('keydown', ({ key }) => key === 'Escape' && end(false));
  }

  async move(order, price) {
    const { terms } = this.page.market;
    const shown = show(text(price), terms.priceDecimals);
    const changes = { [fieldOf(order)]: price };
    if (hasTrigger(order) && order.price) {
      // The limit keeps its distance from the trigger.
      changes.price = units(order.price) + price - units(order.stop_price);
      if (changes.price <= 0n) {
        notify(t`The order was not moved: its limit price must stay above 0.`, 'error');
        return;
      }
    }
    try {
      await change(this.page, order, changes, t`Move to ${shown}`);
    } catch (error) {
      notify(error.message, 'error');
    }
  }

  /** Offers a limit order at this height: to buy below the market, to sell above it. */
  offer(x, y, last) {
    const { terms } = this.page.market;
    const price = this.priceAt(y);
    const side = price <= units(last) ? 'buy' : 'sell';
    const quantity = h('input', { inputmode: 'decimal', dir: 'ltr', autocomplete: 'off', 'aria-label': t`Quantity`, placeholder: terms.base, oninput: () => say() });
    const submit = h('button', { class: `submit ${side}` });
    const read = () => {
      const order = { side, type: 'limit', price, quantity: amount({ quantity: quantity.value }, 'quantity', terms.lot_size, terms.base) };
      return { order, path: '/api/v1/orders', body: { symbol: terms.symbol, side, type: 'limit', price: text(price), quantity: text(order.quantity) } };
    };
    const say = () => {
      try {
        write(submit, action(read().body, terms));
      } catch {
        write(submit, action({ side, price: text(price) }, terms));
      }
    };
    const send = async (event) => {
      event.preventDefault();
      submit.disabled = true;
      try {
        if (await place(this.page, read(), submit.textContent)) {
          this.closeOffer();
        }
      } catch (error) {
        notify(error.message, 'error');
      }
      submit.disabled = false;
    };
    say();
    this.form = this.element.appendChild(h('form', { class: 'offer', dir: document.dir, onsubmit: send, onkeydown: ({ key }) => key === 'Escape' && this.closeOffer() }, quantity, submit));
    this.form.style.top = `${y}px`;
    this.form.style.left = `${Math.max(0, Math.min(x, this.element.clientWidth - this.form.offsetWidth))}px`;
    // A finger that only looks at a candle wants no keyboard.
    if (!matchMedia('(pointer: coarse)').matches) {
      quantity.focus();
    }
  }

  /** Says whether there was an offer. */
  closeOffer() {
    const { form } = this;
    if (form?.contains(document.activeElement)) {
      this.page.canvas.focus();
    }
    form?.remove();
    this.form = null;
    return Boolean(form);
  }
}
