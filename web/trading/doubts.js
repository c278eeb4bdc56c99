// An order that looks like an expensive mistake is asked about once, before it is sent.

import { decimalsOf, larger, round, show, smaller, text, units } from './decimal.js';
import { preview } from './preview.js';
import { recall, remember } from './store.js';
import { t } from './texts.js';

/** Percent that a price may be beyond the market's without a question. */
const FAR = 5n;
const SETTING = 'questions';

export const isCareful = () => recall(SETTING) !== 'off';
export const beCareful = (on) => remember(SETTING, on ? 'on' : 'off');

/** Whether the last price has reached the order's trigger, so that it would not wait. */
export function isReached(order, ticker) {
  const last = ticker?.last_price && units(ticker.last_price);
  const waitsForRise = (order.side === 'buy') !== order.type.startsWith('take_profit');
  return Boolean(order.stopPrice && last && (waitsForRise ? last >= order.stopPrice : last <= order.stopPrice));
}

/** What the market pays or asks now; a book with nothing but an odd order in it is compared with the last trade. */
function marketPrice(isBuy, book, ticker) {
  const known = [(isBuy ? book.asks : book.bids)[0]?.price, ticker?.last_price && units(ticker.last_price)].filter(Boolean);
  return known.length ? known.reduce(isBuy ? smaller : larger) : null;
}

/** Reasons to ask before this order is sent, in words; none for most. */
export function doubts(order, { terms, ticker, book }, rates) {
  const isBuy = order.side === 'buy';
  const market = marketPrice(isBuy, book, ticker);
  const price = (value) => show(text(value), decimalsOf(terms.tick_size));
  const found = [];
  const compare = (value, base, say) => {
    const beyond = value && base ? ((isBuy ? value - base : base - value) * 100n) / base : 0n;
    if (beyond >= FAR) {
      found.push(say(price(value), beyond, price(base)));
    }
  };
  const withMarket = (own, far, other) => (isBuy ? t`Your price ${own} is ${far} % above the market price ${other}.` : t`Your price ${own} is ${far} % below the market price ${other}.`);
  const withTrigger = (own, far, other) => t`Your price ${own} is ${far} % away from your trigger ${other}.`;
  const last = ticker?.last_price ? units(ticker.last_price) : null;
  const checkLimit = (limit) => {
    const trigger = order.stopPrice;
    compare(limit, trigger, withTrigger);
    const shortfall = limit && trigger ? (isBuy ? trigger - limit : limit - trigger) : 0n;
    // A stop triggers as the market moves away from such a limit; a take profit, as the market moves towards it.
    if (shortfall > 0n && (!order.type.startsWith('take_profit') || shortfall * 100n >= trigger * FAR)) {
      found.push(t`At the trigger ${price(trigger)}, your limit ${price(limit)} is out of reach: the order may never fill.`);
    }
  };
  if (isReached(order, ticker)) {
    found.push(t`The last price ${price(last)} has already reached the trigger ${price(order.stopPrice)}: the order would execute at once.`);
  }
  if (order.type === 'limit' || order.type === 'oco') {
    compare(order.price, market, withMarket);
  } else {
    checkLimit(order.price);
  }
  checkLimit(order.stopLimitPrice);
  if (order.type === 'market') {
    const { trade } = preview(order, terms, rates, book, last);
    // An order that is expected to fill nothing may still trade at the best price, if the reference price lags behind.
    compare(trade ? round(trade.average, decimalsOf(terms.tick_size)) : (isBuy ? book.asks : book.bids)[0]?.price, market,
      (own, far, other) => t`The average price of about ${own} is ${far} % worse than the market price ${other}.`);
    if (trade && (order.quantity ? trade.filled < order.quantity : trade.total * 100n < order.quoteAmount * (100n - FAR))) {
      found.push(t`The order book offers only about ${show(text(trade.filled))} ${terms.base} near the market price. The rest of your order would be cancelled.`);
    }
  }
  return found;
}
