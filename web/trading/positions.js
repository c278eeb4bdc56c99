// Positions as a spot trader understands them: coins that were bought here and are still in the account.
// The API's position is purchases minus sales, which selling a deposit makes negative and a withdrawal does not reduce.

import { ONE, smaller, times, units } from './decimal.js';

/** @typedef {import('./types.js').Fill} Fill */

/**
 * @typedef {object} Position
 * @property {string} symbol
 * @property {bigint} quantity never negative.
 * @property {bigint} cost of that quantity, at average cost and without fees.
 * @property {bigint} realised profit of earlier sales.
 */

/**
 * Computes a position from the account's fills. If they do not add up to the net position, some are missing, and the
 * exchange's figures are used instead.
 *
 * @param {import('./types.js').NetPosition} net
 * @param {Fill[]} fills of any market, in any order.
 * @returns {Position}
 */
export function positionOf(net, fills) {
  const { symbol } = net;
  const none = { symbol, quantity: 0n, cost: 0n, realised: 0n };
  const own = fills.filter((fill) => fill.symbol === symbol);
  const traded = own.reduce((sum, { side, quantity }) => sum + (side === 'buy' ? 1n : -1n) * units(quantity), 0n);
  if (own.length > 0 && traded === units(net.quantity)) {
    own.sort((a, b) => Number(BigInt(a.trade_id) - BigInt(b.trade_id)));
    return own.reduce(afterFill, none);
  }
  const quantity = units(net.quantity);
  // The profit of a negative position counts purchases as the repayment of a debt.
  return quantity < 0n ? none : { symbol, quantity, cost: units(net.cost), realised: units(net.realised_pnl) };
}

/**
 * Reduces positions to what the account still owns. Markets with the same base asset share its balance.
 *
 * @param {Position[]} positions
 * @param {(asset: string) => bigint} balanceOf
 * @returns {Position[]} without those that have neither coins nor a profit to show.
 */
export function withinBalances(positions, balanceOf) {
  /** @type {Map<string, bigint>} */
  const unassigned = new Map();
  const owned = positions.map((position) => {
    const [base] = position.symbol.split('/');
    const balance = unassigned.get(base) ?? balanceOf(base);
    /** @type {bigint} */
    const quantity = smaller(position.quantity, balance);
    unassigned.set(base, balance - quantity);
    return { ...position, quantity, cost: costOf(quantity, position) };
  });
  return owned.filter(({ quantity, realised }) => quantity > 0n || realised !== 0n);
}

/** @type {(position: Position) => bigint | null} */
export const entryPrice = ({ quantity, cost }) => (quantity > 0n ? (cost * ONE) / quantity : null);

/** @type {(part: bigint, position: Position) => bigint} */
const costOf = (part, { quantity, cost }) => (part > 0n ? (cost * part) / quantity : 0n);

/**
 * Coins sold beyond the position were deposited. Their cost is unknown, so they make neither profit nor debt.
 *
 * @param {Position} position
 * @param {Fill} fill
 * @returns {Position}
 */
function afterFill(position, fill) {
  const { symbol, quantity, cost, realised } = position;
  const price = units(fill.price);
  const filled = units(fill.quantity);
  if (fill.side === 'buy') {
    return { symbol, quantity: quantity + filled, cost: cost + times(filled, price), realised };
  }
  /** @type {bigint} */
  const sold = smaller(filled, quantity);
  const costOfSold = costOf(sold, position);
  return {
    symbol,
    quantity: quantity - sold,
    cost: cost - costOfSold,
    realised: realised + times(sold, price) - costOfSold,
  };
}
