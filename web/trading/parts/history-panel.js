// One list of the history page: its records in the chosen period, as far back as they go, and as a file.

import { cancelWithdrawal } from '../cancel-withdrawal.js';
import { ENTRIES, KINDS, SIDES, closedOrderColumns, fillColumns } from '../columns.js';
import { Part, h, options } from '../dom.js';
import { download, fileButton, fileName, saveRows } from '../download.js';
import { STATE_NAMES } from '../market-state.js';
import { asPayment, depositColumns, paymentKey, withdrawalColumns } from '../payments.js';
import { boundsOf, isBefore, isReversed, isWithin, queryOf } from '../period.js';
import { Table } from '../table.js';
import { t } from '../texts.js';

const PAUSE_MS = 1_000;
const ROWS = 100;
/** The exchange does not filter by side or kind, so pages are read until there is enough to show, or up to these. */
const MAX_PAGES = 10;
const MAX_FILE_PAGES = 500;

const BY_SIDE = { field: 'side', label: t`Side`, all: t`Both sides`, names: SIDES };
/** The exchange does not filter these lists by period, so the page does. */
const payments = (label, name, columns) => ({ label, path: `/api/v1/account/${name}?`, columns, keyOf: paymentKey, file: name, isPayments: true });
const LISTS = {
  orders: { label: t`Order history`, path: '/api/v1/orders?status=closed&', most: 500, columns: closedOrderColumns, keyOf: (order) => order.order_id, of: 'symbol', by: BY_SIDE,
    fields: 'order_id created_at updated_at symbol side type time_in_force price stop_price quantity filled_quantity average_price fee status cancel_reason client_order_id' },
  fills: { label: t`Fills`, path: '/api/v1/account/fills?', most: 1_000, columns: fillColumns, keyOf: (fill) => `${fill.trade_id} ${fill.order_id}`, of: 'symbol', by: BY_SIDE,
    file: 'fills' },
  entries: { label: t`Ledger`, path: '/api/v1/account/ledger?', most: 1_000, columns: () => ENTRIES, keyOf: (entry) => `${entry.sequence} ${entry.entry}`, of: 'asset',
    by: { field: 'kind', label: t`Type`, all: t`All types`, names: KINDS },
    file: 'statement' },
  deposits: payments(t`Deposits`, 'deposits', depositColumns),
  withdrawals: payments(t`Withdrawals`, 'withdrawals', (_market, cancel) => withdrawalColumns(cancel)),
};

/** @param {{ to: string }} archived */
const archiveNote = ({ to }) => t`History before ${to.slice(0, 10)} is archived. Support can restore it.`;

export class HistoryPanel extends Part {
  items = [];
  /** Set by the history page. */
  period;

  build() {
    const { account, market, session } = this;
    const list = this.list = LISTS[this.dataset.list];
    const onchange = () => this.restart();
    this.of = list.of && h('select', { name: list.of, 'aria-label': list.of === 'asset' ? t`Asset` : t`Market`, onchange });
    this.by = list.by && h('select', { name: list.by.field, 'aria-label': list.by.label, onchange }, ...options({ '': list.by.all, ...list.by.names }));
    const cancel = (withdrawal) => cancelWithdrawal(this, withdrawal).then((isSent) => isSent && this.ask());
    this.table = new Table(list.label, list.columns(market, cancel), list.keyOf);
    this.more = h('button', { type: 'button', class: 'small older', onclick: () => this.ask(this.next) }, t`Show older ones`);
    this.note = h('p', { class: 'hint' });
    this.table.element.append(this.more, this.note);
    this.table.scrollWith(this.closest('.page'));
    this.classList.add('cards');
    this.append(h('div', { class: 'filters' }, this.of, this.by, h('span', { class: 'files' }, fileButton(t`Download CSV`, () => this.save()))), this.table.element);
    this.closest('history-page').addEventListener('period', onchange);
    market.on('symbols assets', () => this.offer());
    session.on('change', onchange);
    account.on(this.dataset.list === 'orders' ? 'open closed' : list.isPayments ? 'open money' : 'open fill money', () => this.renew());
    new ResizeObserver(() => this.isSeen !== (this.offsetWidth > 0) && this.ask()).observe(this);
  }

  restart() {
    Object.assign(this, { items: [], next: null, archived: null, problem: null });
    this.ask();
    this.later();
  }

  /** An answer that is on its way comes first. Whoever has gone back to older ones is not taken away from them. */
  renew() {
    if (this.isSeen && !this.isBack) {
      this.timer ??= setTimeout(() => {
        this.timer = null;
        return this.asked ? this.renew() : this.ask();
      }, PAUSE_MS);
    }
  }

  offer() {
    const { of, list, market } = this;
    const names = list.of === 'asset' ? market.assets.map((asset) => [asset, asset]) : [
      ...[...market.symbols.keys()].map((symbol) => [symbol, symbol]),
      ...[...market.delisted.keys()].map((symbol) => [symbol, `${symbol} (${STATE_NAMES.delisted})`])];
    if (of && names.join() !== this.offered) {
      const { value } = of;
      this.offered = names.join();
      of.replaceChildren(...[['', list.of === 'asset' ? t`All assets` : t`All markets`], ...names].map(([key, name]) => h('option', { value: key }, name)));
      of.value = value;
    }
    this.table.refresh();
  }

  /** Reads pages until it has `wanted` items; `next` says where to go on. */
  async read(before, wanted, pages) {
    const { list, period } = this;
    if (isReversed(period)) {
      throw new Error(t`The first day is after the last day.`);
    }
    const by = this.by?.value;
    const filters = list.isPayments ? { limit: ROWS } : { [list.of]: this.of.value, limit: by || wanted > ROWS ? list.most : ROWS };
    const bounds = list.isPayments ? {} : boundsOf(period);
    const items = [];
    let next = before;
    let archived;
    for (let page = 0; page === 0 || (next && page < pages && items.length < wanted); page++) {
      const answer = await this.api.get(list.path + queryOf({ ...bounds, ...filters, before: next }));
      const found = list.isPayments ? answer[this.dataset.list].map(asPayment) : answer[this.dataset.list];
      items.push(...found.filter((item) => (list.isPayments ? isWithin(item.time, period) : !by || item[list.by.field] === by)));
      next = found.length >= filters.limit / 2 && !(list.isPayments && isBefore(found.at(-1).time, period)) && answer.next_before;
      archived ??= answer.archived;
    }
    return { items, next, archived };
  }

  /** Asks while somebody looks; older ones come behind those that are shown. */
  async ask(before) {
    clearTimeout(this.timer);
    const asked = this.offsetWidth > 0 && this.session.isOpen ? {} : null;
    Object.assign(this, { asked, timer: null, isBack: Boolean(before), isSeen: this.offsetWidth > 0 });
    if (asked) {
      const { items = [], next = before, archived, message } = await this.read(before, ROWS, MAX_PAGES).catch((error) => error);
      if (asked === this.asked) {
        Object.assign(this, { items: before ? [...this.items, ...items] : items, next, archived, problem: message, asked: null });
      }
    }
    this.later();
  }

  /** All but the orders are the exchange's own files, so a filter does not change their columns. */
  async save() {
    const { list, period } = this;
    if (list.file) {
      const filters = [this.of, this.by].filter(Boolean).map(({ name, value }) => [name, value]);
      await download(this.session, list.file, period, Object.fromEntries(filters));
      return;
    }
    const { items, next, archived } = await this.read(null, Infinity, MAX_FILE_PAGES);
    if (archived) {
      throw new Error(archiveNote(archived));
    }
    if (next) {
      throw new Error(t`Choose fewer days.`);
    }
    saveRows(list.fields.split(' '), items, fileName(this.dataset.list, period));
  }

  draw() {
    this.more.hidden = !this.next;
    this.note.textContent = this.archived ? archiveNote(this.archived) : '';
    this.table.show(this.items, this.problem ?? (this.asked ? t`Loading…` : t`Nothing in these days.`));
  }
}
