// The terms of an order beyond its type, prices and quantity, in words.

import { show, time } from './decimal.js';
import { t } from './texts.js';
import { trailingOf } from './ticket-words.js';

/**
 * @param {import('./types.js').Order} order
 * @param {number} [priceDecimals]
 * @returns {string[]} the time in force comes last.
 */
export function termsInWords(order, priceDecimals) {
  const { time_in_force: life = '', display_quantity: visible } = order;
  return [
    linkOf(order),
    trailingOf(order, priceDecimals),
    visible ? t`iceberg, shows ${show(visible)}` : '',
    order.post_only ? t`post-only` : '',
    order.reduce_only ? t`reduce-only` : '',
    life === 'GTD' ? t`until ${time(order.expire_time)}` : life,
  ].filter(Boolean);
}

/** @param {import('./types.js').Order} order */
function linkOf({ entry_order_id: entry, linked_order_id: partner, list_type: list }) {
  if (entry) {
    return t`exit of ${entry}`;
  }
  if (partner) {
    return t`OCO with ${partner}`;
  }
  return list && list !== 'oco' ? t`with exits` : '';
}
