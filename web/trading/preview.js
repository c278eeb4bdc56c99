// What an order would hold and cost, by the exchange's own rules (docs/traders/orders.md and fees-and-limits.md).

import { ONE, ceilDiv, larger, smaller, times, units } from './decimal.js';

const MILLION = 1_000_000n;
const perMillion = (rate) => units(rate) / 100n;
const feeOn = (notional, rate) => ceilDiv(notional * rate, MILLION);

/** Rates to reckon with until the account's own are known. */
export const FREE = { taker_rate: '0', maker_rate: '0' };

/** The higher of the account's two fee rates, in millionths: what is held must cover it. */
export const worstRate = (info) => larger(perMillion(info.taker_rate), perMillion(info.maker_rate));

/** The most that a limit order earns for what it leaves in the order book. A taker's lower fee lessens it. */
export function rebate(order, info, filled) {
  const rate = -perMillion(info.maker_rate);
  return order.type === 'limit' && order.mayRest && rate > 0n ? (times(order.quantity - filled, order.price) * rate) / MILLION : 0n;
}

/** The worst price of a market order that would begin at this one. */
export function protectionPrice(terms, side, price) {
  const tick = units(terms.tick_size);
  const band = times(price, units(terms.protection_band));
  return side === 'buy' ? ((price + band) / tick) * tick : larger(ceilDiv(price - band, tick) * tick, tick);
}

/** What of an order the book would fill at once, in whole lots: quantity and notional. */
export function walk(levels, limit, isWithin, quantity, budget, lot) {
  let filled = 0n;
  let notional = 0n;
  for (const level of levels) {
    if (!isWithin(level.price, limit) || filled >= quantity || notional >= budget) {
      break;
    }
    const affordable = (((budget - notional) * ONE) / level.price / lot) * lot;
    const part = smaller(smaller(level.quantity, quantity - filled), affordable);
    filled += part;
    notional += times(part, level.price);
    if (part < level.quantity) {
      break;
    }
  }
  return { filled, notional };
}

/**
 * Previews an order whose amounts are units.
 *
 * @returns holds {amount, asset}, and for what would trade at once: filled, average, fee and total; null if it waits.
 */
export function preview(order, terms, info, book, lastPrice) {
  const taker = perMillion(info.taker_rate);
  const worst = worstRate(info);
  const isBuy = order.side === 'buy';
  const cover = (price) => {
    const notional = times(order.quantity, price);
    return notional + feeOn(notional, worst);
  };
  const limit = order.type === 'market' ? marketLimit(order.side, terms, book, lastPrice) : limitOf(order, terms, book, lastPrice);
  const holds = isBuy
    ? { asset: terms.quote, amount: order.quoteAmount ?? (limit === null ? null : cover(heldPrice(order, terms, book, lastPrice))) }
    : { asset: terms.base, amount: order.quantity };
  const isImmediate = ['limit', 'market', 'oco'].includes(order.type);
  if (!isImmediate || limit === null) {
    return { holds, trade: null };
  }
  const unlimited = units('90000000000');
  const budget = order.quoteAmount ? (order.quoteAmount * MILLION) / (MILLION + taker) : unlimited;
  const isWithin = isBuy ? (price, bound) => price <= bound : (price, bound) => price >= bound;
  const { filled, notional } = walk(
    isBuy ? book.asks : book.bids, limit, isWithin, order.quantity ?? unlimited, budget, units(terms.lot_size));
  if (filled === 0n) {
    return { holds, trade: null };
  }
  const fee = feeOn(notional, taker);
  return {
    holds,
    trade: { filled, average: (notional * ONE) / filled, fee, total: isBuy ? notional + fee : notional - fee },
  };
}

/** The price that a buy must have the money for; null while that is not known. */
export function heldPrice(order, terms, book, lastPrice) {
  const limit = limitOf(order, terms, book, lastPrice);
  return order.type === 'oco' ? larger(limit, order.stopLimitPrice ?? protectionPrice(terms, 'buy', order.stopPrice)) : limit;
}

/** A market order's likely protection price. The exchange's reference price is not published, so its target stands in for it. */
function marketLimit(side, terms, { bids, asks }, lastPrice) {
  const best = (side === 'buy' ? asks : bids)[0]?.price;
  if (best === undefined) {
    return null;
  }
  const last = lastPrice ?? best;
  const notBelowBid = larger(last, bids[0]?.price ?? last);
  return protectionPrice(terms, side, smaller(notBelowBid, asks[0]?.price ?? notBelowBid));
}

/** The worst price that an order may trade at; null while that is not known. */
function limitOf(order, terms, book, lastPrice) {
  const best = (order.side === 'buy' ? book.asks : book.bids)[0]?.price ?? null;
  switch (order.type) {
    case 'market':
      return best === null ? null : protectionPrice(terms, order.side, best);
    case 'stop':
    case 'take_profit':
      return protectionPrice(terms, order.side, order.stopPrice);
    case 'trailing_stop': {
      if (lastPrice === null) {
        return null;
      }
      const offset = order.trailingOffset ?? times(lastPrice, order.trailingRate);
      return protectionPrice(terms, order.side, order.side === 'buy' ? lastPrice + offset : lastPrice - offset);
    }
    default:
      return order.price;
  }
}
