// What the order form says of an order: before, what it would hold and cost; afterwards, what became of it.

import { decimalsOf, money, moneyAtMost, round, show, showIn, text, units } from './decimal.js';
import { isEndedByExit } from './exits.js';
import { priceOfLatest } from './fill-price.js';
import { preview, rebate } from './preview.js';
import { t } from './texts.js';
import { TYPES } from './ticket-form.js';

/** A rate in percent; a negative one is paid to the trader. */
export function rateOf(rate) {
  const size = `${show(text(units(rate.replace('-', '')) * 100n))} %`;
  return units(rate) < 0n ? t`${size} rebate` : size;
}

/** Lines of what an order would do; `missing` is what the account lacks for it, null if nothing. */
export function outlook(order, { terms, ticker, book, isLive }, account) {
  const paying = order.side === 'buy' ? terms.quote : terms.base;
  const available = account.available(paying);
  const last = ticker?.last_price ? units(ticker.last_price) : null;
  const rates = account.ratesIn(terms.symbol);
  const { holds, trade } = preview(order, terms, rates, book, last);
  const worth = (value) => `${money(text(value), terms.quote)} ${terms.quote}`;
  const rows = [holds.amount === null ? [t`Holds`, '–']
    : [t`Holds`, `${moneyAtMost(holds.amount, holds.asset)} ${holds.asset}`, show(text(holds.amount))]];
  if (trade && isLive) {
    const decimals = decimalsOf(terms.tick_size);
    rows.push([t`Fills at once`, t`${show(text(trade.filled))} at ${show(text(round(trade.average, decimals)), decimals)}`]);
    rows.push([t`Estimated fee`, worth(trade.fee)]);
    rows.push([order.side === 'buy' ? t`Estimated cost` : t`Estimated proceeds`, worth(trade.total)]);
  } else if (!trade) {
    rows.push([t`Fills at once`, t`nothing`]);
  }
  const earned = rebate(order, rates, trade?.filled ?? 0n);
  if (earned > 0n) {
    rows.push([t`Maker rebate`, t`up to ${showIn(text(earned), terms.quote)} ${terms.quote}`]);
  }
  const missing = holds.amount !== null && holds.amount > available
    ? t`This order needs ${moneyAtMost(holds.amount, paying)} ${paying}, more than you have available.` : null;
  return { rows, missing };
}

/** The decimals that every price of a market is written with; none for a market that is not known. */
export const priceDecimalsOf = (terms) => decimalsOf(terms?.tick_size ?? '1');

/** A trailing stop's distance; empty for any other order. */
export function trailingOf(order, priceDecimals) {
  const { trailing_bps: points, trailing_offset: offset } = order;
  const distance = points ? `${show(text(units(points) / 100n))} %` : offset && show(offset, priceDecimals);
  return distance ? t`trailing by ${distance}` : '';
}

/** What an order is about: each number as it was understood. */
export function wording(body, terms) {
  const what = body.quote_amount ? t`${terms.base} for ${showIn(body.quote_amount, terms.quote)} ${terms.quote}` : `${body.quantity ? `${show(body.quantity)} ` : ''}${terms.base}`;
  const decimals = priceDecimalsOf(terms);
  const priced = body.price ? t`${what} at ${show(body.price, decimals)}` : what;
  const triggered = body.stop_price ? t`${priced}, trigger ${show(body.stop_price, decimals)}` : priced;
  const trailing = trailingOf(body, decimals);
  return trailing ? t`${triggered}, ${trailing}` : triggered;
}

/** The same for its button. */
export const action = (body, terms) => (body.side === 'buy' ? t`Buy ${wording(body, terms)}` : t`Sell ${wording(body, terms)}`);

/** The limit order among a bracket's exits is its take profit. */
export function typeName({ type, list_type: list, entry_order_id: entry }) {
  return TYPES[type === 'limit' && list === 'bracket' && entry ? 'take_profit' : type]?.name ?? type;
}

/** Names an open order, such as "Sell 2 ETH, trigger 2,490.00 (Stop)". */
export function describe(order, terms) {
  const { side, price, stop_price, remaining_quantity: quantity } = order;
  return `${action({ side, quantity, price, stop_price }, terms)} (${typeName(order)})`;
}

/** Reports the latest part of what an order has filled, given as units. */
export function traded(order, quantity, terms) {
  const what = `${show(text(quantity))} ${terms.base}`;
  const latest = priceOfLatest(order, quantity);
  const decimals = priceDecimalsOf(terms);
  const price = latest && show(text(terms.tick_size && latest.isAverage ? round(latest.price, decimals) : latest.price), decimals);
  const priced = !latest ? what : latest.isAverage ? t`${what} at ${price} on average` : t`${what} at ${price}`;
  return order.side === 'buy' ? t`Bought ${priced}.` : t`Sold ${priced}.`;
}

const REASONS = {
  user: t`on your request`, mass_cancel: t`on your request`, mass_quote: t`a later quote replaced it`,
  ioc_remainder: t`nobody trades at this price now`, fill_or_kill: t`it could not be filled at once and whole`,
  no_liquidity: t`the other side of the order book is empty`, protection_price: t`the next price is too far from the market`,
  self_trade: t`it would have traded with your own order`, post_only: t`it would have taken liquidity`,
  reduce_only: t`there is no position left to reduce`, price_collar: t`the next price is outside the allowed range, and trading is halted`,
  oco: t`the other order of the pair traded or ended`, oto: t`the order that it belongs to ended`, expired: t`its time is over`,
  disconnect: t`your program was disconnected`, dead_man: t`your dead-man timer ran out`, kill_switch: t`the operator or a kill switch blocked your account`,
  operator: t`by the exchange’s operator`, maker_protection: t`your market-maker protection was triggered`,
  delisted: t`the market was delisted`, market_changed: t`it no longer fits the market’s new price step or quantity step`,
  recovery: t`the exchange was recovered after an outage`,
};

/** Why the order, or the rest of it, is gone. */
export const reasonOf = (order) => (isEndedByExit(order) ? t`one of its exits traded or ended`
  : REASONS[order.cancel_reason] ?? String(order.cancel_reason ?? order.status).replaceAll('_', ' '));

/** What became of an order that was just placed: in words, and whether that is a success. */
export function outcome(order, terms) {
  const isOver = order.status === 'cancelled' || order.status === 'expired';
  if (order.triggered_at && !order.price && !isOver && order.status !== 'filled') {
    // It waits outside the book; the bell says for what quantity.
    return [t`${typeName(order)} triggered at ${show(order.stop_price, priceDecimalsOf(terms))}.`, 'warn'];
  }
  if (units(order.filled_quantity) > 0n) {
    const rest = isOver ? t`The rest was cancelled: ${reasonOf(order)}.`
      : order.status === 'partially_filled' ? t`${show(order.remaining_quantity)} remain in the book.` : '';
    return [`${traded(order, units(order.filled_quantity), terms)} ${rest}`.trim(), isOver ? 'warn' : 'done'];
  }
  return isOver ? [t`Nothing filled: ${reasonOf(order)}.`, 'warn']
    : [order.waiting_for_trigger ? t`Order ${order.order_id} is waiting for its trigger.` : t`Order ${order.order_id} is in the book.`, 'done'];
}

/** What of the balance no order can sell. */
export function dust(available, quantity, terms) {
  const rest = available - quantity;
  return rest > 0n && rest < units(terms.lot_size)
    ? t`${show(text(rest))} ${terms.base} stay in your balance: orders are multiples of ${show(terms.lot_size)} ${terms.base}. Withdrawals can include them.` : '';
}
