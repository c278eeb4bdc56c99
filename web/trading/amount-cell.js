// An amount in a table. Digits beyond the usual decimals are dimmed, never dropped.

import { digitsOf } from './balances.js';
import { DECIMALS, toneOf } from './decimal.js';
import { h } from './dom.js';
import { t } from './texts.js';

/** @typedef {{asset: string, decimals?: number}} Unit */

/**
 * @param {string} amount
 * @param {Unit} unit
 * @returns {(string | HTMLElement)[]}
 */
export function amountNodes(amount, { asset, decimals = DECIMALS }) {
  const { main, fraction } = digitsOf(amount, { asset, decimals });
  const title = decimals < DECIMALS && t`These digits can be traded, but not withdrawn.`;
  return fraction ? [main, h('span', { class: 'fraction', title }, fraction)] : [main];
}

/**
 * Writes an increase or a decrease with its sign and colour.
 *
 * @param {string} amount
 * @param {Unit} unit
 * @returns {HTMLElement[]}
 */
export function changeNodes(amount, unit) {
  const tone = toneOf(amount);
  return [h('span', { class: tone }, tone === 'up' && '+', ...amountNodes(amount, unit))];
}
