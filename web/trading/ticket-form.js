// What an order form may ask for, and how its answers become a request.

import { ONE, editable, larger, read, readPrice, show, showIn, smaller, text, times, units } from './decimal.js';
import { PERSISTENT, isStop } from './exits.js';
import { t } from './texts.js';

export const TYPES = {
  limit: { name: t`Limit`, fields: ['price'], lives: ['GTC', 'IOC', 'FOK', 'GTD', 'DAY'], rests: true, hasExits: true },
  market: { name: t`Market`, fields: [], lives: ['IOC', 'FOK'], hasExits: true },
  stop: { name: t`Stop`, fields: ['stop_price'], lives: ['GTC', 'GTD', 'DAY'] },
  stop_limit: { name: t`Stop limit`, fields: ['stop_price', 'price'], lives: ['GTC', 'GTD', 'DAY', 'IOC', 'FOK'], posts: true },
  take_profit: { name: t`Take profit`, fields: ['stop_price'], lives: ['GTC', 'GTD', 'DAY'] },
  take_profit_limit: {
    name: t`Take profit limit`, fields: ['stop_price', 'price'], lives: ['GTC', 'GTD', 'DAY', 'IOC', 'FOK'], posts: true },
  trailing_stop: { name: t`Trailing stop`, fields: ['trailing'], lives: ['GTC', 'GTD', 'DAY'] },
  oco: { name: 'OCO', fields: ['price', 'stop_price', 'stop_limit_price'], lives: ['GTC', 'GTD', 'DAY'], posts: true,
    labels: { price: t`Take profit at`, stop_price: t`Stop at` } },
};

export const LIVES = {
  GTC: t`Good till cancelled`,
  IOC: t`Immediate or cancel`,
  FOK: t`Fill or kill`,
  GTD: t`Good till date`,
  DAY: t`Day (until midnight UTC)`,
};

export const SELF_TRADE = {
  '': t`Automatic`,
  cancel_newest: t`Cancel the new order`,
  cancel_oldest: t`Cancel the resting order`,
  cancel_both: t`Cancel both`,
  decrement_and_cancel: t`Reduce both`,
};

/** Something wrong with one field. */
export class FieldError extends Error {
  constructor(field, message) {
    super(message);
    this.field = field;
  }
}

/** Reads a field's number, which must be a multiple of the step. */
export function amount(values, field, step, unit) {
  let value;
  try {
    // Nothing but the typed number says how large a quantity is meant to be, so an ambiguous one is always refused.
    value = field.endsWith('quantity') ? read(values[field]) : readPrice(values[field], step);
  } catch (error) {
    throw new FieldError(field, error.message);
  }
  if (value === 0n) {
    throw new FieldError(field, t`Enter a number above 0.`);
  }
  const size = units(step);
  if (value % size !== 0n) {
    const below = (value / size) * size;
    const near = below === 0n ? show(text(size)) : t`${show(text(below))} or ${show(text(below + size))}`;
    throw new FieldError(field, t`Enter a multiple of ${show(step)} ${unit}, such as ${near}.`);
  }
  return value;
}

/**
 * Reads the form. `last` is the last price, if there is one.
 *
 * @returns order for the preview, path and body for the exchange.
 * @throws FieldError for the first field that is wrong.
 */
export function readForm(values, terms, last, now) {
  const { order, body } = readPrices(values, terms);
  if (isByAmount(values)) {
    order.quoteAmount = amount(values, 'quantity', '0.00000001', terms.quote);
    body.quote_amount = text(order.quoteAmount);
  } else {
    order.quantity = amount(values, 'quantity', terms.lot_size, terms.base);
    body.quantity = text(order.quantity);
  }
  checkValue(order, terms);
  readOptions(values, terms, TYPES[values.type], body, now);
  if (values.exits && TYPES[values.type].hasExits) {
    readExits(values, terms, order.price ?? last, last, body);
  }
  return { order, path: values.type === 'oco' ? '/api/v1/orders/oco' : '/api/v1/orders', body };
}

/** The exchange values an order without a price itself, at the moment of its arrival. */
function checkValue({ price, quantity, quoteAmount }, { min_notional: minimum = '0', quote }) {
  const value = quoteAmount ?? (price && times(price, quantity));
  if (value !== undefined && value < units(minimum)) {
    throw new FieldError('quantity', t`An order must be worth at least ${showIn(minimum, quote)} ${quote}.`);
  }
}

/** The same without the quantity. */
export function readPrices(values, terms) {
  const type = TYPES[values.type];
  const order = { side: values.side, type: values.type, mayRest: !['IOC', 'FOK'].includes(values.life) };
  const body = { symbol: terms.symbol, side: values.side, time_in_force: values.life };
  if (values.type !== 'oco') {
    body.type = values.type;
  }
  const take = (field, name) => {
    order[name] = amount(values, field, terms.tick_size, terms.quote);
    body[field] = text(order[name]);
  };
  if (type.fields.includes('stop_price')) {
    take('stop_price', 'stopPrice');
  }
  if (type.fields.includes('price')) {
    take('price', 'price');
  }
  if (type.fields.includes('stop_limit_price') && values.stop_limit_price.trim()) {
    take('stop_limit_price', 'stopLimitPrice');
  }
  if (type.fields.includes('trailing')) {
    readTrailing(values, terms, order, body);
  }
  return { order, body };
}

/** Whether a market buy says what it spends instead of what it gets. */
export const isByAmount = (values) => values.type === 'market' && values.side === 'buy' && values.unit === 'quote';

/** The exchange places them for what the order fills. */
function readExits(values, terms, entry, last, body) {
  const isBuy = values.side === 'buy';
  const exit = (field, isAbove, bound) => {
    const price = amount(values, field, terms.tick_size, terms.quote);
    if (bound && (isAbove ? price <= bound : price >= bound)) {
      throw new FieldError(field, isAbove ? t`Enter a price above ${show(text(bound))}.` : t`Enter a price below ${show(text(bound))}.`);
    }
    return text(price);
  };
  if (values.take_profit.trim()) {
    body.take_profit = { price: exit('take_profit', isBuy, entry) };
  }
  if (values.stop_loss.trim()) {
    // A limit beyond the market fills at the market, where a stop-loss between the two would trigger at once.
    const bound = last ? (isBuy ? smaller : larger)(entry, last) : entry;
    body.stop_loss = { stop_price: exit('stop_loss', !isBuy, bound), ...PERSISTENT };
  }
  if (!body.take_profit && !body.stop_loss) {
    throw new FieldError('take_profit', t`Enter a take profit, a stop-loss, or both.`);
  }
}

function readTrailing(values, terms, order, body) {
  if (values.trailing_unit === 'percent') {
    const percent = amount(values, 'trailing', '0.0001', '%');
    order.trailingRate = percent / 100n;
    body.trailing_bps = text(percent * 100n);
  } else {
    order.trailingOffset = amount(values, 'trailing', terms.tick_size, terms.quote);
    body.trailing_offset = text(order.trailingOffset);
  }
}

function readOptions(values, terms, type, body, now) {
  const mayRest = ['GTC', 'GTD', 'DAY'].includes(values.life);
  if (values.life === 'GTD') {
    const until = new Date(values.expire_time);
    if (!(until > now)) {
      throw new FieldError('expire_time', t`Choose a time in the future.`);
    }
    body.expire_time = until.toISOString();
  }
  if (values.post_only && mayRest && (type.rests || type.posts)) {
    body.post_only = true;
  }
  if (mayRest && (isStop(values) || values.type === 'oco')) {
    Object.assign(body, PERSISTENT);
  }
  if (values.reduce_only) {
    body.reduce_only = true;
  }
  if (values.display_quantity.trim() && mayRest && type.rests) {
    body.display_quantity = text(amount(values, 'display_quantity', terms.lot_size, terms.base));
  }
  if (values.self_trade_prevention) {
    body.self_trade_prevention = values.self_trade_prevention;
  }
  if (values.client_order_id.trim()) {
    body.client_order_id = values.client_order_id.trim();
  }
}

/** As much as a part of the available balance pays for at this price and fee, in whole lots, as it would be typed. */
export function quantityFor(hundredths, values, terms, available, price, rate) {
  const part = (available * BigInt(hundredths)) / 100n;
  if (isByAmount(values)) {
    return editable(text(part));
  }
  let quantity = part;
  if (values.side === 'buy') {
    if (!price) {
      return '';
    }
    const notional = (part * 1_000_000n) / (1_000_000n + rate);
    quantity = (notional * ONE) / price;
  }
  const lot = units(terms.lot_size);
  return editable(text((quantity / lot) * lot));
}
