// Cancels orders. The trader is asked first if others would end with them, and is told what has ended.

import { confirmed } from './dialog.js';
import { notify } from './dom.js';
import { cancelledWith, isStop } from './exits.js';
import { t } from './texts.js';
import { describe } from './ticket-words.js';

/** @typedef {import('./types.js').Order} Order */
/** @typedef {import('./types.js').Services} Services */

/** @type {Set<string>} */
const inFlight = new Set();

/**
 * @param {Services} services
 * @param {Order} order
 * @returns {Promise<boolean>} whether this call cancelled the order.
 */
export async function cancel({ api, market, account, news }, order) {
  const id = order.order_id;
  const terms = market.termsOf(order.symbol);
  const others = cancelledWith(order, account.orders);
  if (inFlight.has(id) || !(await agreesToLose(others, id, terms))) {
    return false;
  }
  inFlight.add(id);
  try {
    await news.own(api.delete(`/api/v1/orders/${id}`), [order]);
    notify(t`Order ${id} was cancelled: ${describe(order, terms)}.`, 'done');
    return true;
  } catch (error) {
    notify(/** @type {Error} */ (error).message, 'error');
    return false;
  } finally {
    inFlight.delete(id);
  }
}

/**
 * Cancels the account's orders in the market that is shown, after a confirmation.
 *
 * @param {Services} services
 */
export async function cancelAll({ market: { symbol }, account, api, news }) {
  const open = [...account.orders.values()].filter((order) => order.symbol === symbol);
  const question = t`Cancel all your orders in ${symbol} (${open.length})?`;
  const warnings = open.some(isStop) ? [t`This also cancels your stop-loss.`] : [];
  if (open.length === 0 || !(await confirmed(question, t`Cancel orders`, ...warnings))) {
    return;
  }
  try {
    const response = await news.own(api.cancelAll(symbol), open);
    notify(t`Orders cancelled: ${response.cancelled_orders}.`, 'done');
  } catch (error) {
    notify(/** @type {Error} */ (error).message, 'error');
  }
}

/**
 * @param {Order[]} others
 * @param {string} id
 * @param {import('./types.js').Terms} terms
 */
async function agreesToLose(others, id, terms) {
  const warning = others.some(isStop) ? t`This also cancels your stop-loss.` : t`This also cancels these orders:`;
  const names = others.map((other) => describe(other, terms));
  return others.length === 0 || confirmed(t`Cancel order ${id}`, t`Cancel orders`, warning, ...names);
}
