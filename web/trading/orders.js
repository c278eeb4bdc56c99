// Placing and changing an order, from wherever on the page: with the same questions and the same answers.

import { text, units } from './decimal.js';
import { notify } from './dom.js';
import { doubts, isCareful, isReached } from './doubts.js';
import { confirmedOrder } from './dialog.js';
import { hasTrigger, tradesAtOnce } from './exits.js';
import { FREE } from './preview.js';
import { t } from './texts.js';
import { describe, outcome } from './ticket-words.js';

const agreed = ({ side }, question, label, found) => found.length === 0 || !isCareful() || confirmedOrder(side, question, label, ...found);

export const textsOf = (amounts) => Object.fromEntries(Object.entries(amounts).map(([name, value]) => [name, text(value)]));

/** Says whether the order was placed. `label` is what its button said. */
export async function place({ market, account, api, news }, { order, path, body }, label) {
  const { terms } = market;
  // Unless somebody is asked and agrees, the exchange refuses a trigger that has been reached: it knows the price better.
  const mustWait = order.stopPrice && !(isCareful() && isReached(order, market.ticker));
  if (!(await agreed(order, t`Is this order what you want?`, label, doubts(order, market, account.ratesIn(terms.symbol) ?? FREE)))) {
    return false;
  }
  try {
    const answer = await news.own(api.post(path, mustWait ? { ...body, reject_if_triggered: true } : body));
    notify(...outcome(answer.orders?.[0] ?? answer, terms));
    return true;
  } catch (error) {
    notify(error.code === 'IN_DOUBT' ? error.message : t`Order not placed. ${error.message}`, 'error');
    return false;
  }
}

/** Sets price, stop_price or quantity, given as units. Says whether that was done; throws what the exchange refuses. */
export async function change({ market, api }, order, changes, label) {
  const meant = { side: order.side, type: hasTrigger(order) ? order.type : 'limit', price: changes.price, stopPrice: changes.stop_price };
  // Today's prices say nothing about an exit that waits for its entry.
  const isActive = !order.waiting_for_entry;
  const book = isActive && order.symbol === market.symbol ? market.book : { bids: [], asks: [] };
  const state = { terms: market.symbols.get(order.symbol), book, ticker: isActive ? market.tickers.get(order.symbol) : null };
  const found = meant.price || meant.stopPrice ? doubts({ ...pricesOf(order), ...withoutGaps(meant) }, state) : [];
  const best = order.symbol === market.symbol ? { bid: book.bids[0]?.price, ask: book.asks[0]?.price } : bestOf(state.ticker);
  if (state.ticker?.status === 'open' && tradesAtOnce(order, changes, best)) {
    found.unshift(t`At this price the order would execute at once.`);
  }
  if (!(await agreed(order, t`Is this change what you want?`, label, found))) {
    return false;
  }
  const changed = await api.put(`/api/v1/orders/${order.order_id}`, textsOf(changes));
  // The bell reports what the change has traded or ended.
  if (['new', 'partially_filled'].includes(changed.status)) {
    notify(t`Order ${order.order_id} was changed: ${describe(changed, state.terms)}.`, 'done');
  }
  return true;
}

const bestOf = (ticker) => ({ bid: ticker?.bid && units(ticker.bid), ask: ticker?.ask && units(ticker.ask) });

const withoutGaps = (fields) => Object.fromEntries(Object.entries(fields).filter(([, value]) => value));

const pricesOf = (order) => ({ price: order.price && units(order.price), stopPrice: hasTrigger(order) && units(order.stop_price) });
