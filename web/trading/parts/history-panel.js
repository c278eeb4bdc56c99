// Closed orders, fills, or changes of the balances: of any days, as far back as they go, and as a file.

import { ENTRIES, KINDS, SIDES, closedOrderColumns, fillColumns } from '../columns.js';
import { Part, h, notify, options } from '../dom.js';
import { download, saveRows, startOf } from '../download.js';
import { Table } from '../table.js';
import { t } from '../texts.js';

const PAUSE_MS = 1_000;
const ROWS = 100;
/** The exchange does not filter by side or kind, so pages are read until there is enough to show, or up to these. */
const MAX_PAGES = 10;
const MAX_FILE_PAGES = 500;

const BY_SIDE = { field: 'side', label: t`Side`, all: t`Both sides`, names: SIDES };
const LISTS = {
  orders: { label: t`Order history`, path: '/api/v1/orders?status=closed&', most: 500, columns: closedOrderColumns, keyOf: (order) => order.order_id, of: 'symbol', by: BY_SIDE,
    fields: 'order_id created_at updated_at symbol side type time_in_force price stop_price quantity filled_quantity average_price fee status cancel_reason client_order_id' },
  fills: { label: t`Fills`, path: '/api/v1/account/fills?', most: 1_000, columns: fillColumns, keyOf: (fill) => `${fill.trade_id} ${fill.order_id}`, of: 'symbol', by: BY_SIDE,
    file: 'fills' },
  entries: { label: t`Ledger`, path: '/api/v1/account/ledger?', most: 1_000, columns: () => ENTRIES, keyOf: (entry) => `${entry.sequence} ${entry.entry}`, of: 'asset',
    by: { field: 'kind', label: t`Type`, all: t`All types`, names: KINDS },
    file: 'statement' },
};

/** @param {{ to: string }} archived */
const archiveNote = ({ to }) => t`History before ${to.slice(0, 10)} is archived. Support can restore it.`;

export class HistoryPanel extends Part {
  items = [];

  build() {
    const { account, market, session } = this;
    const list = this.list = LISTS[this.dataset.list];
    const onchange = () => this.ask();
    const day = (name, label) => h('input', { type: 'date', name, 'aria-label': label, title: label, onchange });
    this.from = day('from', t`First day`);
    this.to = day('to', t`Last day`);
    this.of = h('select', { name: list.of, 'aria-label': list.of === 'asset' ? t`Asset` : t`Market`, onchange });
    this.by = h('select', { name: list.by.field, 'aria-label': list.by.label, onchange }, ...options({ '': list.by.all, ...list.by.names }));
    this.file = h('button', { type: 'button', class: 'small file', onclick: () => this.save() }, t`Download CSV`);
    this.table = new Table(list.label, list.columns(market), list.keyOf);
    this.more = h('button', { type: 'button', class: 'small older', onclick: () => this.ask(this.next) }, t`Show older ones`);
    this.note = h('p', { class: 'hint' });
    this.table.element.append(this.more, this.note);
    this.filters = h('div', { class: 'filters' }, this.of, this.by, this.from, '–', this.to, this.file);
    this.append(this.filters, this.table.element);
    market.on('symbols', () => this.offer());
    session.on('change', () => {
      this.items = [];
      this.ask();
    });
    account.on(this.dataset.list === 'orders' ? 'open closed' : 'open fill money', () => this.renew());
    new ResizeObserver(() => this.isSeen !== (this.offsetWidth > 0) && this.ask()).observe(this);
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
    const { value } = of;
    const names = list.of === 'asset' ? market.assets : [...market.symbols.keys()];
    of.replaceChildren(h('option', { value: '' }, list.of === 'asset' ? t`All assets` : t`All markets`), ...names.map((name) => h('option', { value: name }, name)));
    of.value = value;
    this.table.refresh();
  }

  get bounds() {
    return { from: this.from.value && startOf(this.from.value), to: this.to.value && startOf(this.to.value, 1) };
  }

  /** Reads pages until it has `wanted` items; `next` says where to go on. */
  async read(before, wanted, pages) {
    const { list, by: { value: by } } = this;
    const filters = { ...this.bounds, [list.of]: this.of.value, limit: by || wanted > ROWS ? list.most : ROWS };
    const items = [];
    let next = before;
    let archived;
    for (let page = 0; page === 0 || (next && page < pages && items.length < wanted); page++) {
      const answer = await this.api.get(list.path + new URLSearchParams(Object.entries({ ...filters, before: next }).filter(([, value]) => value)));
      const found = answer[this.dataset.list];
      items.push(...found.filter((item) => !by || item[list.by.field] === by));
      next = found.length >= filters.limit / 2 && answer.next_before;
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

  /** Fills and the ledger are the exchange's own files, so a filter does not change their columns. */
  async save() {
    const { list } = this;
    const name = [list.file ?? this.dataset.list, this.from.value, this.to.value].filter(Boolean).join('-');
    this.file.disabled = true;
    try {
      if (list.file) {
        const filters = [this.of, this.by].filter(({ value }) => value).map((select) => [select.name, select.value]);
        await download(this.session, list.file, { ...this.bounds, ...Object.fromEntries(filters) }, name);
      } else {
        const { items, next, archived } = await this.read(null, Infinity, MAX_FILE_PAGES);
        if (archived) {
          throw new Error(archiveNote(archived));
        }
        if (next) {
          throw new Error(t`Choose fewer days.`);
        }
        saveRows(list.fields.split(' '), items, name);
      }
    } catch (error) {
      notify(t`No file: ${error.message}`, 'error');
    }
    this.file.disabled = false;
  }

  draw() {
    const { isOpen } = this.session;
    this.filters.hidden = !isOpen;
    this.more.hidden = !isOpen || !this.next;
    this.note.textContent = isOpen && this.archived ? archiveNote(this.archived) : '';
    this.table.show(this.items, !isOpen ? t`Start trading to see yours here.` : this.problem ?? (this.asked ? t`Loading…` : t`Nothing in these days.`));
  }
}
