// What the order form says of an order: before, what it would hold and cost; afterwards, what became of it.

import { decimalsOf, money, round, show, text, units } from './decimal.js';
import { preview, rebate } from './preview.js';
import { t } from './texts.js';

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
  const rows = [[t`Holds`, holds.amount === null ? '–' : `${show(text(holds.amount))} ${holds.asset}`]];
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
    rows.push([t`Maker rebate`, t`up to ${show(text(earned))} ${terms.quote}`]);
  }
  const missing = holds.amount !== null && holds.amount > available
    ? t`This order needs ${show(text(holds.amount))} ${paying}, more than you have available.` : null;
  return { rows, missing };
}

/** What an order is about: each number as it was understood. */
export function wording(body, terms) {
  const what = body.quote_amount ? t`${terms.base} for ${show(body.quote_amount)} ${terms.quote}` : `${body.quantity ? `${show(body.quantity)} ` : ''}${terms.base}`;
  const priced = body.price ? t`${what} at ${show(body.price)}` : what;
  return body.stop_price ? t`${priced}, trigger ${show(body.stop_price)}` : priced;
}

/** The same for its button. */
export const action = (body, terms) => (body.side === 'buy' ? t`Buy ${wording(body, terms)}` : t`Sell ${wording(body, terms)}`);

export const traded = (side, quantity, base, price) => (side === 'buy'
  ? t`Bought ${show(quantity)} ${base} at ${show(price)}.` : t`Sold ${show(quantity)} ${base} at ${show(price)}.`);

const REASONS = {
  user: t`on your request`, mass_cancel: t`on your request`, mass_quote: t`a later quote replaced it`,
  ioc_remainder: t`nobody trades at this price now`, fill_or_kill: t`it could not be filled at once and whole`,
  no_liquidity: t`the other side of the order book is empty`, protection_price: t`the next price is too far from the market`,
  self_trade: t`it would have traded with your own order`, post_only: t`it would have taken liquidity`,
  reduce_only: t`there is no position left to reduce`, price_collar: t`the next price is outside the allowed range, and trading is halted`,
  oco: t`the other order of the pair traded or ended`, oto: t`the order that it belongs to ended`, expired: t`its time is over`,
  disconnect: t`your program was disconnected`, dead_man: t`your dead-man timer ran out`, kill_switch: t`by your kill switch`,
  operator: t`by the exchange’s operator`, maker_protection: t`your market-maker protection was triggered`,
};

/** Why the order, or the rest of it, is gone. */
export const reasonOf = (order) => REASONS[order.cancel_reason] ?? String(order.cancel_reason ?? order.status).replaceAll('_', ' ');

const REFUSALS = {
  INSUFFICIENT_BALANCE: t`Your available balance is too low for this.`, WOULD_TRIGGER: t`The last price has already reached the trigger.`,
  MAKER_PROTECTION: t`Your market-maker protection has frozen post-only orders in this market.`,
  MASTER_ACCOUNT_ONLY: t`Only the master account can do this.`, TOO_MANY_SUB_ACCOUNTS: t`You cannot have more sub-accounts.`,
  ALREADY_EXISTS: t`Another sub-account has this name.`, INVALID_NAME: t`Use up to 64 Latin letters without accents, digits and signs.`,
};

/** What the exchange says to programs, for people: without addresses, and without names of fields. */
export function plainly({ code, message }) {
  if (REFUSALS[code]) {
    return REFUSALS[code];
  }
  const words = message.replace(/[,;:]?( and)? see .*$/, '').replaceAll('stop_price', 'trigger price').replaceAll('tick_size', 'price step')
    .replaceAll('lot_size', 'quantity step').replaceAll('_', ' ');
  return `${words[0].toUpperCase()}${words.slice(1)}${/[.!?]$/.test(words) ? '' : '.'}`;
}

/** The same request, failing in plain words. */
export const inWords = (asked) => asked.catch((error) => Promise.reject(new Error(plainly(error))));

/** What became of an order that was just placed: in words, and whether that is a success. */
export function outcome(order, terms) {
  const isOver = order.status === 'cancelled' || order.status === 'expired';
  if (units(order.filled_quantity) > 0n) {
    const rest = isOver ? t`The rest was cancelled: ${reasonOf(order)}.`
      : order.status === 'partially_filled' ? t`${show(order.remaining_quantity)} remain in the book.` : '';
    const average = text(round(units(order.average_price), decimalsOf(terms.tick_size)));
    return [`${traded(order.side, order.filled_quantity, terms.base, average)} ${rest}`.trim(), isOver ? 'warn' : 'done'];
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
