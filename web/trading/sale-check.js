// Finds out whether a position can be sold at the market price, before its exits are cancelled.

import { smaller, text, units } from './decimal.js';
import { FREE, preview } from './preview.js';

/** @typedef {import('./types.js').Terms} Terms */
/** @typedef {import('./types.js').Order} Order */
/** @typedef {import('./types.js').Level} Level */

const DEPTH = 1_000;

/** @type {(level: [price: string, quantity: string]) => Level} */
const level = ([price, quantity]) => ({ price: units(price), quantity: units(quantity) });

/**
 * By default, a bid of the same firm would stop the sale.
 *
 * @type {(terms: Terms, quantity: bigint) => object}
 */
export const marketSale = ({ symbol }, quantity) => ({
  symbol,
  side: 'sell',
  type: 'market',
  quantity: text(quantity),
  self_trade_prevention: 'cancel_oldest',
});

/**
 * Returns how much of a quantity a market order would sell now. Rejects if the exchange would refuse the order.
 *
 * @param {Pick<import('./types.js').Services, 'api' | 'account' | 'market'>} services
 * @param {Terms} terms
 * @param {bigint} quantity
 * @returns {Promise<bigint>}
 */
export async function sellable({ api, account, market }, terms, quantity) {
  try {
    return units((await api.preview(marketSale(terms, quantity))).filled_quantity);
  } catch (error) {
    // The exchange checks the market before the funds, and gives no estimate while exits hold the coins.
    if (/** @type {{code: string}} */ (error).code !== 'INSUFFICIENT_BALANCE') {
      throw error;
    }
  }
  const { symbol } = terms;
  const { bids, asks } = await api.get(`/api/v1/market/${symbol.replace('/', '-')}/orderbook?depth=${DEPTH}`);
  const book = { bids: withoutOwn(bids.map(level), symbol, account.orders), asks: asks.map(level) };
  const last = market.tickers.get(symbol)?.last_price;
  const { trade } = preview({ side: 'sell', type: 'market', quantity }, terms, FREE, book, last ? units(last) : null);
  return trade?.filled ?? 0n;
}

/**
 * The sale would cancel the trader's own bids instead of trading with them.
 *
 * @param {Level[]} levels
 * @param {string} symbol
 * @param {Map<string, Order>} open
 * @returns {Level[]}
 */
function withoutOwn(levels, symbol, open) {
  const bids = new Map(levels.map(({ price, quantity }) => [price, quantity]));
  for (const order of open.values()) {
    const price = units(order.price ?? '0');
    const isInBook = order.symbol === symbol && !order.waiting_for_trigger && !order.waiting_for_entry;
    const all = bids.get(price);
    if (isInBook && order.side === 'buy' && all) {
      const own = smaller(units(order.remaining_quantity), units(order.display_quantity ?? order.remaining_quantity));
      bids.set(price, all - smaller(all, own));
    }
  }
  return [...bids].map(([price, quantity]) => ({ price, quantity }));
}
