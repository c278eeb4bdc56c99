// Which balances the funds page lists, and how it writes them. Nothing here touches the document.

import { currencyDecimals } from './currency.js';
import { DECIMALS, centsOf, decimalsOf, show, units } from './decimal.js';

/** @typedef {import('./types.js').Asset} Asset */
/** @typedef {import('./types.js').Balance} Balance */
/** @typedef {Asset & Balance & {rank: bigint | null}} Row The rank is a recent value, or null without a price. */

/**
 * Writes an amount with all its digits. Trading leaves fractions finer than the decimals of the asset or its currency.
 * They are still the customer's money, so they are returned separately.
 *
 * @param {string} amount
 * @param {Pick<Asset, 'asset' | 'decimals'>} asset
 * @returns {{main: string, fraction: string}}
 */
export function digitsOf(amount, { asset, decimals }) {
  const whole = show(amount, decimals < DECIMALS ? decimals : centsOf(asset));
  const usual = decimals < DECIMALS ? decimals : (currencyDecimals(asset) ?? DECIMALS);
  const finer = Math.max(0, decimalsOf(amount) - usual);
  const cut = whole.length - finer - (finer > 0 && usual === 0 ? 1 : 0);
  return { main: whole.slice(0, cut), fraction: whole.slice(cut) };
}

/**
 * Lists the most valuable balances first and the empty ones last. Empty ones are left out unless they are wanted, match
 * a search, or are all there is: a new account needs a way to its first deposit.
 *
 * @param {Row[]} rows
 * @param {{search: string, showsEmpty: boolean}} filter
 * @returns {Row[]}
 */
export function listed(rows, { search, showsEmpty }) {
  const wanted = search.trim().toLowerCase();
  const hidesEmpty = !showsEmpty && !wanted && !rows.every(isEmpty);
  return rows
    .filter((row) => `${row.asset} ${row.name}`.toLowerCase().includes(wanted) && !(hidesEmpty && isEmpty(row)))
    .sort(
      (a, b) =>
        Number(isEmpty(a)) - Number(isEmpty(b)) ||
        Number((b.rank ?? 0n) - (a.rank ?? 0n)) ||
        a.asset.localeCompare(b.asset),
    );
}

/** @type {(balance: Balance) => boolean} */
export const isEmpty = ({ total }) => units(total) === 0n;
