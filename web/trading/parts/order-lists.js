// Open orders and positions: one tab each.

import { amend } from '../amend.js';
import { cancel, cancelAll } from '../cancel.js';
import { openOrderColumns, positionColumns } from '../columns.js';
import { Part, h, write } from '../dom.js';
import { close, protect } from '../position-actions.js';
import { recall, remember } from '../store.js';
import { Table } from '../table.js';
import { Tabs } from '../tabs.js';
import { t } from '../texts.js';

const newestFirst = ({ order_id: a }, { order_id: b }) => b.length - a.length || (a < b ? 1 : -1);
const isHeld = (position) => position.quantity !== '0';
const button = (name, label, onclick) => h('button', { type: 'button', class: 'small plain', 'aria-label': label, onclick }, name);

export class OrderLists extends Part {
  build() {
    const orderActions = { build: (order) => this.actions(order) };
    const positionActions = { build: (position) => this.positionActions(position), variant: isHeld };
    this.orders = new Table(t`Open orders`, [...openOrderColumns(this.market), orderActions], (order) => order.order_id);
    this.positions = new Table(t`Positions`, [...positionColumns(this.market), positionActions], ({ symbol }) => symbol);
    this.tabs = new Tabs(t`Orders and positions`,
      { open: [t`Open orders`, this.orders.element], positions: [t`Positions`, this.positions.element] }, (key) => this.choose(key));
    this.all = h('button', { type: 'button', class: 'small plain down', onclick: () => cancelAll(this) });
    this.append(h('div', { class: 'title' }, this.tabs.list, this.all, h('a', { href: '#/history/orders' }, t`Order history`)), ...this.tabs.panels);
    this.choose(recall('tab', 'sessionStorage'));
    this.watch(this.account, 'change');
    this.watch(this.holdings, 'change');
    this.watch(this.market, 'symbol');
    this.watch(this.stream, 'state');
    this.market.on('symbols', () => this.orders.refresh());
    this.market.on('ticker trades', () => this.tabs.chosen === 'positions' && this.later());
  }

  choose(key) {
    this.tabs.show(key);
    remember('tab', this.tabs.chosen, 'sessionStorage');
    this.later();
  }

  draw() {
    const { account, market, tabs: { chosen } } = this;
    const open = [...account.orders.values()];
    this.classList.toggle('old', this.stream.state !== 'live');
    const nothing = (words) => (this.session.isOpen ? words : t`Start trading to see yours here.`);
    write(this.tabs.buttons[0], `${t`Open orders`}${open.length ? ` (${open.length})` : ''}`);
    this.all.hidden = chosen !== 'open' || !open.some((order) => order.symbol === market.symbol);
    write(this.all, t`Cancel all in ${market.symbol}`);
    this.orders.show(open.sort(newestFirst), nothing(t`No open orders. Click a price in the chart or the order book to place one.`));
    const shownMarketFirst = (a, b) => (b.symbol === market.symbol) - (a.symbol === market.symbol);
    this.positions.show(this.holdings.positions.sort(shownMarketFirst), nothing(t`No positions yet.`));
  }

  positionActions(position) {
    const { symbol } = position;
    const latest = () => this.positions.items.find((item) => item.symbol === symbol);
    const sell = async ({ target }) => {
      target.disabled = true;
      await close(this, latest());
      await this.holdings.askPositions();
      target.disabled = false;
    };
    return isHeld(position) ? [button(t`Add exits`, `${t`Add exits`} ${symbol}`, () => protect(this, latest())),
      button(t`Close position`, `${t`Close position`} ${symbol}`, sell)] : [];
  }

  actions(order) {
    const id = order.order_id;
    const latest = () => this.account.orders.get(id) ?? order;
    const end = async ({ target }) => {
      const row = target.closest('tr');
      const next = row.nextSibling ?? row.previousSibling;
      // The row goes, and would take the focus with it.
      if (await cancel(this, latest()) && [document.body, target].includes(document.activeElement)) {
        (next?.querySelector('button:last-child') ?? this.orders.element).focus();
      }
    };
    return [button(t`Change`, t`Change order ${id}`, () => amend(latest(), this)), button(t`Cancel`, t`Cancel order ${id}`, end)];
  }
}
