// Arithmetic on the numbers in the order form. Results are text to go on typing at; empty if they cannot be computed.

import { ONE, centsOf, editable, read, readPrice, readable, round, text, times, units } from '../decimal.js';
import { FREE, heldPrice, worstRate } from '../preview.js';
import { FieldError, isByAmount, quantityFor, readPrices } from '../ticket-form.js';

/** @typedef {import('./types.js').Values} Values */
/** @typedef {import('./types.js').NumberField} NumberField */
/** @typedef {import('../types.js').Terms} Terms */
/** @typedef {import('../types.js').MarketFacts} MarketFacts */

/** @type {import('./types.js').PriceField[]} */
export const PRICE_FIELDS = ['price', 'stop_price', 'stop_limit_price', 'take_profit', 'stop_loss'];

const PERCENT_STEP = '0.1';

/** @type {(field: NumberField) => boolean} */
const isPrice = (field) => PRICE_FIELDS.some((price) => price === field);

/** @type {(value: bigint) => string} */
export const asTyped = (value) => editable(text(value));

/** @type {(market: MarketFacts) => bigint | null} */
export const lastPriceOf = ({ ticker }) => (ticker?.last_price ? units(ticker.last_price) : null);

/** @type {(values: Values, terms: Terms) => string} */
export const payingAsset = ({ side }, terms) => (side === 'buy' ? terms.quote : terms.base);

/**
 * @param {Values} values
 * @param {NumberField} field
 * @param {Terms} terms
 * @returns {bigint | null} null if the field's text is not a number.
 */
export function parse(values, field, terms) {
  try {
    return isPrice(field) ? readPrice(values[field], terms.tick_size) : read(values[field]);
  } catch {
    return null;
  }
}

/**
 * Returns the whole lots that the total pays for.
 *
 * @param {Values} values
 * @param {Terms} terms
 */
export function quantityOfTotal(values, terms) {
  const total = parse(values, 'total', terms);
  const price = parse(values, 'price', terms);
  const lot = units(terms.lot_size);
  return total && price ? asTyped(((total * ONE) / price / lot) * lot) : '';
}

/**
 * @param {Values} values
 * @param {Terms} terms
 */
export function totalOfQuantity(values, terms) {
  const quantity = parse(values, 'quantity', terms);
  const price = parse(values, 'price', terms);
  if (!quantity || !price) {
    return '';
  }
  const total = times(quantity, price);
  const [whole, fraction = ''] = text(round(total, readable(total, terms.quote))).split('.');
  const decimals = fraction.padEnd(centsOf(terms.quote), '0');
  return editable(decimals ? `${whole}.${decimals}` : whole);
}

/**
 * Returns what a share of the available balance pays for, at the market's price until the form has one.
 *
 * @param {number} percent
 * @param {Values} values
 * @param {import('./types.js').Context} context
 */
export function quantityOfShare(percent, values, { market, account }) {
  if (percent === 0) {
    return '';
  }
  const { terms, book } = market;
  let order = { side: values.side, type: 'market' };
  try {
    ({ order } = readPrices(values, terms));
  } catch (error) {
    if (!(error instanceof FieldError)) {
      throw error;
    }
  }
  const price = values.side === 'buy' ? heldPrice(order, terms, book, lastPriceOf(market)) : null;
  const rate = worstRate(account.ratesIn(terms.symbol) ?? FREE);
  return quantityFor(percent, values, terms, account.available(payingAsset(values, terms)), price, rate);
}

/**
 * Moves a number by ticks or lots, but not to zero. An empty price starts at the last price.
 *
 * @param {Values} values
 * @param {NumberField} field
 * @param {bigint} steps
 * @param {MarketFacts} market
 */
export function stepped(values, field, steps, market) {
  const size = units(stepOf(values, field, market.terms));
  const start = isPrice(field) ? lastPriceOf(market) : null;
  const next = (parse(values, field, market.terms) ?? start ?? 0n) + steps * size;
  return asTyped(next > 0n ? next : size);
}

/**
 * @param {Values} values
 * @param {NumberField} field
 * @param {Terms} terms
 */
function stepOf(values, field, terms) {
  if (field === 'trailing' && values.trailing_unit === 'percent') {
    return PERCENT_STEP;
  }
  return field.endsWith('quantity') && !isByAmount(values) ? terms.lot_size : terms.tick_size;
}
