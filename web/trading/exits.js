// The exchange's rules for stops and linked orders, as far as the page must know them (docs/traders/lists-and-quotes.md).

import { larger, smaller, units } from './decimal.js';

/** @typedef {import('./types.js').Order} Order */
/** @typedef {Map<string | undefined, Order>} OpenOrders */

/** The options with which a stop lasts until it has traded its quantity. */
export const PERSISTENT = { persistent: true, keep_on_disconnect: true };

/** @type {(order: {type: string}) => boolean} */
export const isStop = ({ type }) => ['stop', 'stop_limit', 'trailing_stop'].includes(type);

/** @type {(order: Order) => boolean} Whether the order's trigger is still ahead of it. */
export const hasTrigger = (order) => Boolean(order.stop_price) && !order.triggered_at;

/** @type {(order: Order) => boolean} Whether the order is an entry whose rest was cancelled because of an exit. */
export const isEndedByExit = (order) => order.cancel_reason === 'oto' && !order.entry_order_id;

/**
 * Returns the fields of an open order that the exchange lets its owner change. It also refuses to move an OCO
 * whose stop does not shrink, which an order's fields do not show.
 *
 * @param {Order} order
 * @param {OpenOrders} open
 * @returns {string[]}
 */
export function changeableFields(order, open) {
  const partner = open.get(order.linked_order_id);
  if (exitsOf(order, open).length > 0) {
    return [];
  }
  const fields = order.price ? ['price'] : [];
  // Moving a stop that has triggered moves the worst price that it accepts.
  if (order.type === 'stop' || (hasTrigger(order) && order.type !== 'trailing_stop')) {
    fields.push('stop_price');
  }
  if (!partner && !open.has(order.entry_order_id)) {
    fields.push('quantity');
  }
  return fields;
}

/**
 * Tells whether a change would take an order across the spread. The exchange refuses that for a post-only order.
 *
 * @param {Order} order
 * @param {{price?: bigint, stop_price?: bigint}} changes
 * @param {{bid?: bigint | null, ask?: bigint | null}} best
 */
export function tradesAtOnce(order, changes, { bid, ask }) {
  const price = changes.price ?? changes.stop_price;
  if (!price || hasTrigger(order) || order.waiting_for_entry || order.post_only) {
    return false;
  }
  return Boolean(order.side === 'buy' ? ask && price >= ask : bid && price <= bid);
}

/**
 * Returns the other orders that end when an exit, or one order of a pair, is cancelled.
 *
 * @param {Order} order
 * @param {OpenOrders} open
 * @returns {Order[]}
 */
export function cancelledWith(order, open) {
  const partner = open.get(order.linked_order_id);
  if (partner?.persistent && isStop(partner)) {
    return [];
  }
  return [partner, open.get(order.entry_order_id)].filter((other) => other !== undefined);
}

/**
 * Returns the quantity that a stop was to trade and has not, once it has triggered or ended.
 *
 * @param {Order} order
 * @param {Order} [partner] the latest state of its take profit.
 * @returns {bigint}
 */
export function leftByStop(order, partner) {
  const isOver = order.status === 'cancelled' || order.status === 'expired';
  const wasNeverActive = order.waiting_for_entry || order.cancel_reason === 'oto';
  if (!isStop(order) || wasNeverActive || !(isOver || order.triggered_at)) {
    return 0n;
  }
  if (order.cancel_reason === 'oco') {
    return partner && !order.persistent ? unfilled(partner) : 0n;
  }
  return unfilled(order);
}

/**
 * Plans the sale of a position: the exits to cancel first, the partly filled entries that end with them, and the whole
 * lots that can be sold then.
 *
 * @param {bigint} position
 * @param {bigint} available
 * @param {import('./types.js').Terms} terms
 * @param {OpenOrders} open
 * @returns {{exits: Order[], entries: Order[], quantity: bigint}}
 */
export function planClose(position, available, terms, open) {
  const exits = [...open.values()]
    .filter((order) => order.symbol === terms.symbol && order.side === 'sell' && !order.waiting_for_entry)
    .filter((order) => order.stop_price ?? order.linked_order_id ?? order.entry_order_id);
  /** @type {Map<string, bigint>} The two orders of a pair hold the same coins. */
  const holds = new Map();
  for (const order of exits) {
    const pair = [order.order_id, order.linked_order_id].sort().join();
    holds.set(pair, larger(holds.get(pair) ?? 0n, unfilled(order)));
  }
  const free = [...holds.values()].reduce((sum, held) => sum + held, available);
  const entries = new Set(exits.flatMap((exit) => open.get(exit.entry_order_id) ?? []));
  return { exits, entries: [...entries], quantity: wholeLots(smaller(position, free), terms) };
}

/** @type {(quantity: bigint, terms: import('./types.js').Terms) => bigint} */
export const wholeLots = (quantity, terms) => quantity - (quantity % units(terms.lot_size));

/** @type {(order: Order) => bigint} */
const unfilled = (order) => units(order.quantity) - units(order.filled_quantity);

/**
 * The orders of a list have consecutive ids, which saves searching a market maker's thousands.
 *
 * @param {Order} entry
 * @param {OpenOrders} open
 */
function exitsOf({ order_id: id }, open) {
  return [1n, 2n].map((offset) => open.get(String(BigInt(id) + offset))).filter((next) => next?.entry_order_id === id);
}
