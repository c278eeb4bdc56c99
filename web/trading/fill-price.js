// The price at which the latest part of an order has traded.

import { smaller, units } from './decimal.js';

/**
 * Reads the price from the order's fills. The difference of two rounded averages can be far from any real price.
 *
 * @param {import('./types.js').Order} order
 * @param {bigint} quantity the latest part of its filled quantity.
 * @returns {{price: bigint, isAverage: boolean} | null} null if fills are missing, so that the price is unknown.
 */
export function priceOfLatest(order, quantity) {
  if (!order.fills || order.fills_pending) {
    const isWhole = quantity === units(order.filled_quantity);
    return isWhole ? { price: units(order.average_price), isAverage: true } : null;
  }
  const prices = new Set();
  let value = 0n;
  let rest = quantity;
  for (const fill of [...order.fills].reverse()) {
    /** @type {bigint} */
    const part = smaller(rest, units(fill.quantity));
    if (part > 0n) {
      prices.add(fill.price);
      value += part * units(fill.price);
      rest -= part;
    }
  }
  return { price: value / quantity, isAverage: prices.size > 1 };
}
