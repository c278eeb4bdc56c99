// What the account's trading has come to: its positions, and its latest fills in the market that is shown.

import { Source } from './dom.js';
import { round, text, times, units } from './decimal.js';
import { entryPrice, positionOf, withinBalances } from './positions.js';

const PAUSE_MS = 1_000;
const MAX_FILLS = 300;
/** From this many fills on, positions are based on the exchange's net figures. */
const MAX_HISTORY = 1_000;

const keyOf = (fill) => `${fill.trade_id} ${fill.order_id}`;

export class Holdings extends Source {
  bought = [];
  fills = [];
  /** The account's fills in all markets. */
  history = new Map();
  hasHistory = false;

  constructor(session, api, market, account) {
    super();
    Object.assign(this, { session, api, market, account });
    session.on('change', () => {
      this.bought = [];
      this.history.clear();
      this.hasHistory = false;
      this.fills = [];
      this.tell('change');
    });
    account.on('open', () => {
      this.askHistory();
      this.askFills();
    });
    market.on('symbol', () => {
      this.fills = [];
      this.askFills();
    });
    account.on('fill', (fill) => {
      if (fill && fill.symbol === market.symbol) {
        this.takeFills([fill]);
      }
      if (fill) {
        this.record([fill]);
        this.timer ??= setTimeout(() => this.askPositions(), PAUSE_MS);
      } else {
        // The stream has reconnected, and may have missed fills.
        this.askHistory();
        this.askFills();
      }
    });
  }

  /** The coins that were bought here and are still in the account, valued at the last price. */
  get positions() {
    const { market, account } = this;
    const balanceOf = (asset) => units(account.balances.get(asset)?.total ?? '0');
    return withinBalances(this.bought.filter(({ symbol }) => market.symbols.has(symbol)), balanceOf).map((position) => {
      const { symbol, quantity, cost, realised } = position;
      const { quote, priceDecimals } = market.symbols.get(symbol);
      const last = (symbol === market.symbol ? market.lastPrice : market.tickers.get(symbol)?.last_price) ?? null;
      const entry = entryPrice(position);
      return { symbol, quote_asset: quote, quantity: text(quantity), last_price: last, realised_pnl: text(realised),
        entry: entry ? text(round(entry, priceDecimals)) : null, unrealised_pnl: last && text(times(quantity, units(last)) - cost) };
    });
  }

  async askFills() {
    const { symbol } = this.market;
    const answer = symbol && await this.ask(`/api/v1/account/fills?symbol=${symbol.replace('/', '-')}&limit=${MAX_FILLS}`);
    if (answer && symbol === this.market.symbol) {
      this.takeFills(answer.fills);
    }
  }

  async askHistory() {
    this.hasHistory = false;
    const response = await this.ask(`/api/v1/account/fills?limit=${MAX_HISTORY}`);
    this.record(response?.fills ?? []);
    this.hasHistory = Boolean(response);
    this.askPositions();
  }

  record(fills) {
    if (this.history.size < MAX_HISTORY) {
      fills.forEach((fill) => this.history.set(keyOf(fill), fill));
    }
  }

  async askPositions() {
    this.timer = null;
    const response = await this.ask('/api/v1/account/positions');
    const fills = this.hasHistory && this.history.size < MAX_HISTORY ? [...this.history.values()] : [];
    this.bought = response?.by_symbol.map((net) => positionOf(net, fills)) ?? this.bought;
    this.tell('change');
  }

  takeFills(fills) {
    const byKey = new Map([...this.fills, ...fills].map((fill) => [keyOf(fill), fill]));
    this.fills = [...byKey.values()].sort((a, b) => (a.time < b.time ? 1 : -1)).slice(0, MAX_FILLS);
    this.tell('change');
  }

  /** Null without an answer, or if another account trades here by now. */
  async ask(path) {
    const whose = this.session.name;
    const answer = this.session.isOpen ? await this.api.get(path).catch(() => null) : null;
    return whose === this.session.name ? answer : null;
  }
}
