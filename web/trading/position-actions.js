// What a trader can do with a position: give it exits, or sell it.

import { show, smaller, text, units } from './decimal.js';
import { confirmed } from './dialog.js';
import { notify, warnUntilDismissed } from './dom.js';
import { planClose, wholeLots } from './exits.js';
import { t } from './texts.js';
import { action, describe, outcome } from './ticket-words.js';

/** @typedef {import('./types.js').Services} Services */
/** @typedef {import('./types.js').Order} Order */
/** @typedef {{symbol: string, quantity: string}} PositionRow */

const NOTHING_FREE = t`Open orders hold this position, or it is less than one lot.`;

/**
 * Prepares a take profit and a stop-loss in the order form, for the part of the position that has no exits yet.
 *
 * @param {Services} services
 * @param {PositionRow} position
 */
export function protect({ market, account }, { symbol, quantity }) {
  const terms = market.symbols.get(symbol);
  const covered = planClose(units(quantity), 0n, terms, account.orders).quantity;
  const free = wholeLots(smaller(units(quantity) - covered, account.available(terms.base)), terms);
  if (free === 0n) {
    notify(NOTHING_FREE, 'warn');
    return;
  }
  market.choose(symbol);
  market.tell('protect', free);
}

/**
 * Cancels a position's exits and sells it at the market price, after a confirmation.
 *
 * @param {Services} services
 * @param {PositionRow} position
 */
export async function close(services, position) {
  const { market, account } = services;
  const terms = market.symbols.get(position.symbol);
  const { exits, quantity } = planClose(units(position.quantity), account.available(terms.base), terms, account.orders);
  if (quantity === 0n) {
    notify(NOTHING_FREE, 'warn');
    return;
  }
  const label = action({ side: 'sell', quantity: text(quantity) }, terms);
  const warnings = exits.length > 0 ? [t`This also cancels these orders:`, ...exits.map(describe)] : [];
  if (!(await confirmed(t`Sell this position at the market price?`, label, ...warnings))) {
    return;
  }
  if (market.tickers.get(terms.symbol)?.status !== 'open') {
    notify(t`This market takes no new orders at the moment.`, 'error');
    return;
  }
  const unsold = await sell(services, terms, quantity, exits);
  if (unsold > 0n && exits.length > 0) {
    const rest = `${show(text(unsold))} ${terms.base}`;
    warnUntilDismissed(terms.symbol, t`${rest} may be unsold and without a stop-loss. Check your orders.`);
  }
}

/**
 * @param {Services} services
 * @param {import('./types.js').Terms} terms
 * @param {bigint} quantity
 * @param {Order[]} exits
 * @returns {Promise<bigint>} the quantity that is not known to be sold.
 */
async function sell({ api, news }, terms, quantity, exits) {
  let unsold = quantity;
  try {
    for (const exit of exits) {
      const ended = await news.own(end(api, exit), exits);
      // An exit may have traded while the dialog was open.
      unsold -= units(ended.filled_quantity) - units(exit.filled_quantity);
    }
    if (unsold > 0n) {
      const body = { symbol: terms.symbol, side: 'sell', type: 'market', quantity: text(unsold) };
      // By default, a bid of the same firm would stop the sale.
      const sale = await news.own(api.post('/api/v1/orders', { ...body, self_trade_prevention: 'cancel_oldest' }));
      unsold -= units(sale.filled_quantity);
      const [message, kind] = outcome(sale, terms);
      notify(message, kind);
    }
  } catch (error) {
    notify(/** @type {Error} */ (error).message, 'error');
  }
  return unsold;
}

/**
 * Cancels an order that may already have ended with its partner.
 *
 * @param {Services['api']} api
 * @param {Order} order
 * @returns {Promise<Order>} its final state.
 */
async function end(api, order) {
  const path = `/api/v1/orders/${order.order_id}`;
  try {
    return await api.delete(path);
  } catch (error) {
    const latest = await api.get(path);
    if (['new', 'partially_filled'].includes(latest.status)) {
      throw error;
    }
    return latest;
  }
}
