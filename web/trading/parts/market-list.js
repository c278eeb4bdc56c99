// The market that is shown, and the way to another.

import { assetIcon } from '../asset-label.js';
import { Part, choices, h, reconcile, write } from '../dom.js';
import { percent, roughly, show } from '../decimal.js';
import { iconButton } from '../icons.js';
import { dialog } from '../dialog.js';
import { STATE_NAMES, openingOf, stateOf } from '../market-state.js';
import { recallJson, remember } from '../store.js';
import { t } from '../texts.js';

const FAVOURITES = 'favourites';
const ORDER = 'market order';
const ALL = '';

/** How the price changed within a day, in words. */
export const change = (ticker) => (ticker ? percent(ticker.change_24h, ticker.open_24h) : '–');

/** Whether it rose or fell, as far as that can be seen. */
export const tone = (ticker) => (!/[1-9]/.test(change(ticker)) ? '' : ticker.change_24h.startsWith('-') ? 'down' : 'up');

const searchable = (text) => text.toUpperCase().replace(/[^\p{L}\p{N}]/gu, '');

const COLUMNS = [
  { name: t`Market`, value: (symbol) => symbol },
  { name: t`Price`, value: (_, ticker) => Number(ticker?.last_price) || 0 },
  { name: t`24 h`, value: (_, ticker) => ticker?.change_24h / ticker?.open_24h || 0 },
  { name: t`Volume`, value: (_, ticker) => Number(ticker?.quote_volume_24h) || 0 },
];

/** All markets with their prices; one click shows another. */
export class MarketTable extends Part {
  group = ALL;
  wanted = '';

  build() {
    this.heads = COLUMNS.map(({ name }, column) => h('th', { scope: 'col' }, h('button', { type: 'button', class: 'plain', onclick: () => this.sort(column) }, name)));
    this.rows = h('tbody');
    this.groups = h('div', { class: 'title' });
    this.empty = h('p', { class: 'empty' });
    this.append(this.groups, h('div', { class: 'scroll' }, h('table', {}, h('thead', {}, h('tr', {}, h('td'), ...this.heads)), this.rows), this.empty));
    this.watch(this.market, 'symbol symbols assets ticker choice');
    this.watch(this.stream, 'state');
  }

  /** Shows only markets whose symbol, or whose coin's name, has this in it. */
  filter(text) {
    this.wanted = searchable(text);
    this.draw();
  }

  /** Names upwards and numbers downwards, then the other way, then as the exchange lists them. */
  sort(column) {
    const before = recallJson(ORDER, {});
    const first = column === 0 ? 1 : -1;
    this.keep(ORDER, before.column !== column ? { column, direction: first } : before.direction === first ? { column, direction: -first } : {});
  }

  keep(name, value) {
    remember(name, JSON.stringify(value));
    this.market.tell('choice');
  }

  offerGroups() {
    const quotes = [...new Set([...this.market.symbols.values()].map(({ quote }) => quote))];
    if (this.quotes !== quotes.join()) {
      this.quotes = quotes.join();
      this.group = [FAVOURITES, ...quotes].includes(this.group) ? this.group : ALL;
      const names = { [ALL]: t`All markets`, [FAVOURITES]: t`Favourites`, ...Object.fromEntries(quotes.map((quote) => [quote, quote])) };
      this.groups.replaceChildren(choices(t`Markets`, names, this.group, (group) => {
        this.group = group;
        this.later();
      }));
    }
  }

  draw() {
    this.offerGroups();
    this.classList.toggle('old', this.stream.state !== 'live');
    const { market, group } = this;
    const favourites = recallJson(FAVOURITES, []);
    const { column, direction } = recallJson(ORDER, {});
    const value = ({ symbol }) => (COLUMNS[column] ? COLUMNS[column].value(symbol, market.tickers.get(symbol)) : favourites.includes(symbol));
    const found = [...market.symbols.values()]
      .filter(({ symbol, base }) => !this.wanted || [symbol, market.assetOf(base).name].some((name) => searchable(name).includes(this.wanted)))
      .filter(({ symbol, quote }) => (group === FAVOURITES ? favourites.includes(symbol) : group === ALL || group === quote))
      .sort((a, b) => ((value(a) > value(b)) - (value(a) < value(b))) * (direction ?? -1));
    this.heads.forEach((head, index) => head.setAttribute('aria-sort', index !== column ? 'none' : direction > 0 ? 'ascending' : 'descending'));
    this.empty.hidden = found.length > 0 || market.symbols.size === 0;
    write(this.empty, group === FAVOURITES && !this.wanted ? t`Star a market to find it here.` : t`No such market.`);
    reconcile(this.rows, found, ({ symbol }) => symbol, (terms) => this.row(terms), (row, terms) => {
      const { symbol, priceDecimals } = terms;
      const ticker = market.tickers.get(symbol);
      this.describe(row, terms, stateOf(terms, ticker));
      row.cells[0].firstChild.setAttribute('aria-pressed', String(favourites.includes(symbol)));
      row.cells[1].firstChild.setAttribute('aria-current', String(symbol === market.symbol));
      write(row.cells[2], show(ticker?.last_price, priceDecimals));
      write(row.cells[3], change(ticker));
      row.cells[3].className = tone(ticker);
      write(row.cells[4], roughly(ticker?.quote_volume_24h));
    });
  }

  /** Below the symbol stands the market's state or, while it is open, its coin's name. An opening time replaces the prices. */
  describe(row, terms, state) {
    const isAnnounced = state === 'announced';
    const stateName = !isAnnounced && STATE_NAMES[state];
    const { name } = this.market.assetOf(terms.base);
    const caption = row.querySelector('small');
    write(caption, stateName || (name === terms.base ? '' : name));
    caption.className = stateName ? 'caution' : '';
    [2, 3, 4].forEach((column) => (row.cells[column].hidden = isAnnounced));
    row.cells[5].hidden = !isAnnounced;
    write(row.cells[5], isAnnounced ? openingOf(terms) : '');
  }

  row({ symbol, base, quote }) {
    const choose = () => {
      this.market.choose(symbol);
      this.market.tell('picked');
      this.closest('dialog')?.close();
    };
    const star = (event) => {
      event.stopPropagation();
      const favourites = recallJson(FAVOURITES, []);
      this.keep(FAVOURITES, favourites.includes(symbol) ? favourites.filter((other) => other !== symbol) : [...favourites, symbol]);
    };
    return h('tr', { onclick: choose }, h('td', {}, iconButton('star', t`Favourite: ${symbol}`, star)),
      h('th', { scope: 'row' }, h('button', { type: 'button', class: 'plain asset' }, assetIcon(base),
        h('span', {}, h('span', { dir: 'ltr' }, base, h('span', { class: 'hint' }, `/${quote}`)), h('small', { dir: 'auto' })))),
      h('td'), h('td'), h('td', { class: 'hint', title: quote }), h('td', { class: 'caution', colspan: 3 }));
  }
}

export class MarketList extends Part {
  build() {
    this.button = h('button', { type: 'button', class: 'plain', 'aria-haspopup': 'dialog', onclick: () => this.open() });
    this.append(this.button);
    this.watch(this.market, 'symbol assets');
  }

  draw() {
    const { symbol = '…', terms } = this.market;
    this.button.replaceChildren(...(terms ? [assetIcon(terms.base)] : []), h('span', {}, symbol));
    this.button.title = terms ? [terms.base, terms.quote].map((asset) => this.market.assetOf(asset).name).join(' / ') : '';
  }

  open() {
    const table = h('market-table');
    const take = (event) => event.key === 'Enter' && table.querySelector('tbody th button')?.click();
    const step = { ArrowDown: 1, ArrowUp: -1 };
    const move = (event) => {
      const stops = [...box.querySelectorAll('input, tbody th button')];
      const next = step[event.key] && stops[stops.indexOf(document.activeElement) + step[event.key]];
      if (next) {
        event.preventDefault();
        next.focus();
      }
    };
    const box = dialog(t`Markets`, h('input', { type: 'search', autofocus: true, 'aria-label': t`Find a market`, placeholder: t`Find a market`,
      oninput: (event) => table.filter(event.target.value), onkeydown: take }), table);
    box.addEventListener('keydown', move);
  }
}
