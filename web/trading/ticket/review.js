// What the order form's state amounts to: a request, its cost, or what is missing. Pure, like state.js.

import { decimalsOf, money, show, text } from '../decimal.js';
import { listingNotice } from '../market-state.js';
import { t } from '../texts.js';
import { FieldError, readForm } from '../ticket-form.js';
import { action, dust, outlook, rateOf } from '../ticket-words.js';
import { lastPriceOf, payingAsset } from './numbers.js';

/** @typedef {import('./types.js').State} State */
/** @typedef {import('./types.js').Context} Context */
/** @typedef {import('./types.js').OrderRequest} OrderRequest */

/** @type {Record<string, string | undefined>} */
const CLOSED = {
  halted: t`Trading in this market is halted.`,
  cancel_only: t`This market takes no new orders at the moment.`,
};

/**
 * @param {State} state
 * @param {Context} context
 * @returns {import('./types.js').Review}
 */
export function review(state, context) {
  const { market, account } = context;
  const { terms } = market;
  const { request, problem } = requestOf(state, context);
  const paying = payingAsset(state.values, terms);
  const available = account.available(paying);
  const rates = account.ratesIn(terms.symbol);
  const cost = request && rates && outlook(request.order, market, account);

  const rows = account.subAccount ? [[t`Sub-account`, account.subAccount]] : [];
  if (!context.isVisitor) {
    rows.push([t`Available`, `${money(text(available), paying)} ${paying}`, show(text(available))]);
  }
  if (cost) {
    rows.push(...cost.rows, ...exitRows(request, decimalsOf(terms.tick_size)));
  } else if (rates) {
    rows.push([t`Maker / taker fee`, `${rateOf(rates.maker_rate)} / ${rateOf(rates.taker_rate)}`]);
  }

  const closed = listingNotice(terms) || CLOSED[market.ticker?.status ?? ''];
  const canDeposit = account.isKnown && !account.subAccount;
  return {
    request,
    problem: cost?.missing ? { field: 'quantity', message: cost.missing } : problem,
    rows,
    label: action(request?.body ?? { side: state.values.side }, terms),
    hint: account.problem ?? closed ?? advice(state, request, context),
    isClosed: Boolean(closed),
    lacking: canDeposit && (cost?.missing || available === 0n) ? paying : null,
  };
}

/**
 * @param {State} state
 * @param {Context} context
 * @returns {Pick<import('./types.js').Review, 'request' | 'problem'>}
 */
function requestOf({ values, checked }, { market, now }) {
  try {
    return { request: readForm(values, market.terms, lastPriceOf(market), now), problem: null };
  } catch (error) {
    if (!(error instanceof FieldError)) {
      throw error;
    }
    const { field, message } = error;
    return { request: null, problem: checked.includes(field) ? { field, message } : null };
  }
}

/**
 * @param {OrderRequest} request
 * @param {number} decimals
 */
function exitRows({ body: { take_profit: profit, stop_loss: loss } }, decimals) {
  const rows = [];
  if (profit) {
    rows.push([t`Take profit`, show(profit.price ?? profit.stop_price, decimals)]);
  }
  if (loss) {
    rows.push([t`Stop-loss`, show(loss.stop_price, decimals)]);
  }
  return rows;
}

/**
 * @param {State} state
 * @param {OrderRequest | null} request
 * @param {Context} context
 * @returns {string}
 */
function advice({ values }, request, { market, account, isTestAccount }) {
  const { terms, book } = market;
  if (!market.isLive) {
    return t`This page is not live: prices may have changed.`;
  }
  if (book.asks.length + book.bids.length === 0) {
    return isTestAccount
      ? t`The order book is empty. Place a limit order, then trade against it as a second trader.`
      : t`Be the first: place a limit order.`;
  }
  return values.side === 'sell' ? dust(account.available(terms.base), request?.order.quantity ?? 0n, terms) : '';
}
