// Price alerts. They are kept in this browser and watched while one of its pages is open.

import { Source } from './dom.js';
import { show, text, units } from './decimal.js';
import { recallJson, remember } from './store.js';
import { t } from './texts.js';

const PLACE = 'alerts';
const MAX_ALERTS = 50;

export class Alerts extends Source {
  /** Of {id, symbol, price, isAbove, afterTrade}; the last is the id of the latest trade when the alert was set. */
  list = recallJson(PLACE, []);

  constructor(market, news) {
    super();
    Object.assign(this, { market, news });
    market.on('followed-trades', (message) => this.check(message));
    market.on('symbols', () => this.update((list) => list));
    addEventListener('storage', ({ key }) => key === PLACE && this.update((list) => list));
  }

  /** Adds an alert for the market that is shown. */
  add(price) {
    const { symbol, lastPrice: last, trades } = this.market;
    if (!last) {
      throw new Error(t`This market has no price yet.`);
    }
    if (this.list.length >= MAX_ALERTS) {
      throw new Error(t`You can have at most ${MAX_ALERTS} alerts.`);
    }
    const alert = { id: `alert ${Date.now()} ${price}`, symbol, price: text(price), isAbove: price > units(last) };
    this.update((list) => [...list, { ...alert, afterTrade: trades[0]?.trade_id }]);
  }

  remove(id) {
    this.update((list) => list.filter((alert) => alert.id !== id));
  }

  /** Compares with every trade, because a ticker skips the prices in between. A snapshot also has older trades. */
  check({ symbol, trades, snapshot }) {
    const since = (id) => (id ? trades.filter((trade) => BigInt(trade.trade_id) > BigInt(id)) : trades.slice(-1));
    const isReached = (alert) => alert.symbol === symbol && (snapshot ? since(alert.afterTrade) : trades)
      .some(({ price }) => (alert.isAbove ? units(price) >= units(alert.price) : units(price) <= units(alert.price)));
    if (this.list.some(isReached)) {
      const shown = (price) => show(price, this.market.termsOf(symbol)?.priceDecimals);
      // Another tab may have told of it already.
      recallJson(PLACE, []).filter(isReached).forEach(({ id, price, isAbove }) => this.news.add({ id, time: new Date().toISOString(), kind: 'info',
        message: isAbove ? t`${symbol} has risen to ${shown(price)}.` : t`${symbol} has fallen to ${shown(price)}.` }));
      this.update((list) => list.filter((alert) => !isReached(alert)));
    }
  }

  update(change) {
    this.list = change(recallJson(PLACE, []));
    remember(PLACE, JSON.stringify(this.list));
    this.market.follow(this.list.map(({ symbol }) => symbol));
    this.tell('change');
  }
}
