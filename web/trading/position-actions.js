// What a trader can do with a position: give it exits, or sell it.

import { show, smaller, text, units } from './decimal.js';
import { confirmed } from './dialog.js';
import { notify, warnUntilDismissed } from './dom.js';
import { planClose, wholeLots } from './exits.js';
import { marketSale, sellable } from './sale-check.js';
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
  const plan = planClose(units(position.quantity), account.available(terms.base), terms, account.orders);
  const { exits, entries, quantity } = plan;
  if (quantity === 0n) {
    notify(NOTHING_FREE, 'warn');
    return;
  }
  const ending = [...exits, ...entries];
  const label = action({ side: 'sell', quantity: text(quantity) }, terms);
  const names = ending.map((order) => describe(order, terms));
  const warnings = names.length > 0 ? [t`This also cancels these orders:`, ...names] : [];
  // The order book can change while the dialog is open, so it is checked twice.
  const mayBegin =
    (await canSell(services, terms, quantity)) &&
    (await confirmed(t`Sell this position at the market price?`, label, ...warnings)) &&
    (await canSell(services, terms, quantity));
  if (!mayBegin) {
    return;
  }
  const unsold = await sell(services, terms, quantity, ending);
  if (unsold > 0n && exits.length > 0) {
    const rest = `${show(text(unsold))} ${terms.base}`;
    warnUntilDismissed(terms.symbol, t`${rest} may be unsold and without a stop-loss. Check your orders.`);
  }
}

/**
 * Tells the trader why, if the whole quantity cannot be sold now.
 *
 * @param {Services} services
 * @param {import('./types.js').Terms} terms
 * @param {bigint} quantity
 */
async function canSell(services, terms, quantity) {
  let reason;
  try {
    const offered = await sellable(services, terms, quantity);
    if (offered >= quantity) {
      return true;
    }
    const part = t`${show(text(offered))} of ${show(text(quantity))}`;
    reason = t`Other traders bid near the market price for ${part} ${terms.base}. Use a limit order.`;
  } catch (error) {
    reason = /** @type {Error} */ (error).message;
  }
  notify(t`Nothing was sold or cancelled. ${reason}`, 'error');
  return false;
}

/**
 * @param {Services} services
 * @param {import('./types.js').Terms} terms
 * @param {bigint} quantity
 * @param {Order[]} ending the exits, and then their entries.
 * @returns {Promise<bigint>} the quantity that is not known to be sold.
 */
async function sell({ api, news }, terms, quantity, ending) {
  let unsold = quantity;
  let boughtSince = 0n;
  try {
    for (const order of ending) {
      const ended = await news.own(end(api, order), ending);
      // The order may have traded while the dialog was open.
      const filled = units(ended.filled_quantity) - units(order.filled_quantity);
      if (order.side === 'sell') {
        unsold -= filled;
      } else {
        boughtSince += filled;
      }
    }
    if (unsold > 0n) {
      const sale = await news.own(api.post('/api/v1/orders', marketSale(terms, unsold)));
      unsold -= units(sale.filled_quantity);
      const [message, kind] = outcome(sale, terms);
      notify(message, kind);
    }
  } catch (error) {
    notify(/** @type {Error} */ (error).message, 'error');
  }
  return unsold + boughtSince;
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
