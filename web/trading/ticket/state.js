// The order form as a pure function from state and action to state. Nothing here touches the document.

import { TYPES, isByAmount } from '../ticket-form.js';
import { PRICE_FIELDS, asTyped, parse, quantityOfShare, quantityOfTotal, stepped, totalOfQuantity } from './numbers.js';
import { startingPrice } from './starting-price.js';

/** @typedef {import('./types.js').State} State */
/** @typedef {import('./types.js').Values} Values */
/** @typedef {import('./types.js').Action} Action */
/** @typedef {import('./types.js').Context} Context */

/** These belong to one order, and must not go with the next. */
const OF_ONE_ORDER = {
  quantity: '',
  total: '',
  display_quantity: '',
  exits: false,
  take_profit: '',
  stop_loss: '',
  client_order_id: '',
};

/** These mean nothing in another market. */
const OF_ONE_MARKET = { ...OF_ONE_ORDER, price: '', stop_price: '', stop_limit_price: '', trailing: '' };

/** @type {State} */
export const EMPTY = {
  values: {
    ...OF_ONE_MARKET,
    side: 'buy',
    type: 'limit',
    unit: 'base',
    trailing_unit: 'percent',
    life: 'GTC',
    expire_time: '',
    post_only: false,
    reduce_only: false,
    self_trade_prevention: '',
  },
  isBegun: false,
  isPriceChosen: false,
  sizedBy: 'quantity',
  share: 0,
  focused: null,
  checked: [],
  lives: {},
};

/** @type {(values: Values) => import('./types.js').TypeRules} */
export const rulesOf = ({ type }) => TYPES[type];

/** @type {(state: State, changes: Partial<Values>) => State} */
const withValues = (state, changes) => ({ ...state, values: { ...state.values, ...changes } });

/** @type {(state: State, blanks: Partial<Values>) => State} */
const cleared = (state, blanks) => ({ ...withValues(state, blanks), sizedBy: 'quantity', share: 0, checked: [] });

/**
 * Returns the state after an action, without changing its arguments.
 *
 * @param {State} state
 * @param {Action} action
 * @param {Context} context
 * @returns {State}
 */
export function reduce(state, action, context) {
  const next = withStartingPrice(apply(state, action, context), context);
  const { terms } = context.market;
  return next.sizedBy === 'total'
    ? withValues(next, { quantity: quantityOfTotal(next.values, terms) })
    : withValues(next, { total: totalOfQuantity(next.values, terms) });
}

/**
 * Fills an untouched limit price once. It does not follow the market, so that the order is the one that was seen. Other
 * types use the field for prices away from the market.
 *
 * @param {State} state
 * @param {Context} context
 */
function withStartingPrice(state, { market }) {
  const { type, price, side } = state.values;
  if (state.isPriceChosen) {
    return state;
  }
  return withValues(state, { price: type === 'limit' ? price || startingPrice(market, side) : '' });
}

/**
 * Tells for each optional control whether the order has it.
 *
 * @param {Values} values
 */
export function shownControls(values) {
  const { fields, rests = false, posts = false, hasExits = false } = rulesOf(values);
  const mayRest = !['IOC', 'FOK'].includes(values.life);
  return {
    price: fields.includes('price'),
    stop_price: fields.includes('stop_price'),
    stop_limit_price: fields.includes('stop_limit_price'),
    trailing: fields.includes('trailing'),
    total: fields.includes('price'),
    unit: values.type === 'market' && values.side === 'buy',
    exits: hasExits,
    take_profit: hasExits && values.exits,
    stop_loss: hasExits && values.exits,
    expire_time: values.life === 'GTD',
    post_only: mayRest && (rests || posts),
    display_quantity: mayRest && rests,
  };
}

/**
 * @param {State} state
 * @param {Action} action
 * @param {Context} context
 * @returns {State}
 */
function apply(state, action, context) {
  switch (action.kind) {
    case 'set': {
      const { field, value } = action;
      const next = set(state, field, value);
      // The cursor merely stays in an exit after typing, so a click in the book must not replace what was typed.
      return field === 'take_profit' || field === 'stop_loss' ? { ...next, focused: value ? null : field } : next;
    }
    case 'focus': {
      // A price must not appear in an empty field while somebody starts to type there.
      const isPriceChosen = state.isPriceChosen || (action.field === 'price' && !state.values.price);
      return { ...state, isBegun: true, isPriceChosen, focused: action.field };
    }
    case 'blur':
      return leave(state, action.field, context.market.terms);
    case 'step':
      return set(state, action.field, stepped(state.values, action.field, action.steps, context.market));
    case 'share': {
      const quantity = quantityOfShare(action.percent, state.values, context);
      return { ...set(state, 'quantity', quantity), sizedBy: 'quantity', share: action.percent };
    }
    case 'best': {
      const [best] = context.market.book[action.side];
      return best ? set(state, 'price', asTyped(best.price)) : state;
    }
    case 'level': {
      const { side, price, quantity } = action.level;
      const begun = state.isBegun
        ? state
        : withValues(state, { side: side === 'ask' ? 'buy' : 'sell', quantity: asTyped(quantity) });
      return set(begun, fieldForLevel(begun), asTyped(price));
    }
    case 'protect':
      return withValues(set(EMPTY, 'type', 'oco'), { side: 'sell', quantity: asTyped(action.quantity) });
    case 'restore':
      return restored(action.saved);
    case 'submit':
      return { ...state, checked: Object.keys(state.values) };
    case 'placed':
      return cleared(state, OF_ONE_ORDER);
    case 'market':
      return { ...cleared(state, OF_ONE_MARKET), isPriceChosen: false };
    case 'prices':
      return state;
    case 'terms':
      return rechecked(state.isPriceChosen ? state : withValues(state, { price: '' }));
    case 'reset':
      return EMPTY;
  }
}

/**
 * @param {State} state
 * @param {keyof Values} field
 * @param {string | boolean} value
 * @returns {State}
 */
function set(state, field, value) {
  const before = state.values;
  const next = { ...withValues(state, { [field]: value }), isBegun: true };
  next.isPriceChosen ||= field === 'price';
  if (before[field] === value) {
    return next;
  }
  next.checked = state.checked.filter((other) => other !== field);
  if (field === 'quantity' || field === 'total') {
    next.sizedBy = field;
  }
  if (['quantity', 'total', 'side'].includes(field)) {
    next.share = 0;
  }
  if (field === 'type') {
    next.lives = { ...state.lives, [before.type]: before.life };
    next.values.life = state.lives[next.values.type] ?? rulesOf(next.values).lives[0];
    next.sizedBy = shownControls(next.values).total ? state.sizedBy : 'quantity';
    next.focused = null;
  }
  // A number never outlives its unit: 100 USD must not become 100 BTC, nor 5 USD become 5 %.
  if (field === 'trailing_unit') {
    next.values.trailing = '';
  }
  if (isByAmount(before) !== isByAmount(next.values)) {
    return cleared(next, { quantity: '', unit: isByAmount(next.values) ? 'quote' : 'base' });
  }
  return next;
}

/**
 * @param {State} saved
 * @returns {State}
 */
function restored({ values, isBegun, isPriceChosen, sizedBy }) {
  const changes = { ...values, client_order_id: '', ...(!isPriceChosen && { price: '' }) };
  return withValues({ ...EMPTY, isBegun, isPriceChosen, sizedBy }, changes);
}

/**
 * Shows at once which of the typed numbers no longer fit the market.
 *
 * @param {State} state
 * @returns {State}
 */
function rechecked(state) {
  const filled = Object.entries(state.values).filter(([, value]) => value !== '');
  return { ...state, checked: filled.map(([field]) => field) };
}

/**
 * Shows how a number was understood, or what is wrong with it.
 *
 * @param {State} state
 * @param {import('./types.js').NumberField} field
 * @param {import('../types.js').Terms} terms
 * @returns {State}
 */
function leave(state, field, terms) {
  const typed = state.values[field];
  if (!typed.trim()) {
    return state;
  }
  const value = parse(state.values, field, terms);
  const checked = [...new Set([...state.checked, field])];
  return withValues({ ...state, checked }, { [field]: value === null ? typed : asTyped(value) });
}

/**
 * Chooses the field for a price from the book: the one that had the cursor, or else the order's main price.
 *
 * @param {State} state
 * @returns {import('./types.js').PriceField}
 */
function fieldForLevel({ values, focused }) {
  const shown = shownControls(values);
  const aimedAt = PRICE_FIELDS.find((field) => field === focused && shown[field]);
  if (aimedAt) {
    return aimedAt;
  }
  return shown.stop_price && !(shown.price && values.stop_price) ? 'stop_price' : 'price';
}
