// What the account's trading has come to: its positions, and its latest fills in the market that is shown.

import { Source } from './dom.js';
import { round, text, times, units } from './decimal.js';

const PAUSE_MS = 1_000;
const MAX_FILLS = 300;

export class Holdings extends Source {
  asked = [];
  fills = [];

  constructor(session, api, market, account) {
    super();
    Object.assign(this, { session, api, market });
    session.on('change', () => {
      this.asked = [];
      this.fills = [];
      this.tell('change');
    });
    account.on('open', () => this.askAll());
    market.on('symbol', () => {
      this.fills = [];
      this.askAll();
    });
    account.on('fill', (fill) => {
      if (fill && fill.symbol === market.symbol) {
        this.takeFills([fill]);
      }
      this.timer ??= setTimeout(() => (fill ? this.askPositions() : this.askAll()), PAUSE_MS);
    });
  }

  /** The exchange valued each position when it was asked; the price has moved on. */
  get positions() {
    return this.asked.map((position) => {
      const last = this.market.tickers.get(position.symbol)?.last_price ?? position.last_price;
      const moved = last && position.last_price ? times(units(position.quantity), units(last) - units(position.last_price)) : 0n;
      const decimals = this.market.symbols.get(position.symbol)?.priceDecimals ?? 8;
      return { ...position, last_price: last, entry: position.average_entry_price && text(round(units(position.average_entry_price), decimals)),
        unrealised_pnl: position.unrealised_pnl && text(units(position.unrealised_pnl) + moved) };
    });
  }

  async askAll() {
    const { symbol } = this.market;
    this.askPositions();
    const answer = symbol && await this.ask(`/api/v1/account/fills?symbol=${symbol.replace('/', '-')}&limit=${MAX_FILLS}`);
    if (answer && symbol === this.market.symbol) {
      this.takeFills(answer.fills);
    }
  }

  async askPositions() {
    this.timer = null;
    this.asked = (await this.ask('/api/v1/account/positions'))?.by_symbol ?? this.asked;
    this.tell('change');
  }

  takeFills(fills) {
    const byKey = new Map([...this.fills, ...fills].map((fill) => [`${fill.trade_id} ${fill.order_id}`, fill]));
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
