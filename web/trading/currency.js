// Which assets are currencies, and how many decimals those are written with.

const CURRENCIES = new Set(Intl.supportedValuesOf('currency'));
/** Tokens that follow a currency, such as USDT, are counted in cents too. */
const TOKENS = /USD|EUR|GBP|CHF|CNY|TRY|BRL|MXN|AED|DAI/;

/**
 * Making a number format takes long, and tables ask for every cell.
 *
 * @type {Map<string, number | undefined>}
 */
const known = new Map();

/** @param {string} asset */
export const isCurrency = (asset) => CURRENCIES.has(asset);

/**
 * Returns 2 for USD, 0 for JPY and 3 for KWD. A coin has no customary decimals.
 *
 * @param {string} asset
 * @returns {number | undefined}
 */
export function currencyDecimals(asset) {
  if (!isCurrency(asset)) {
    return TOKENS.test(asset) ? 2 : undefined;
  }
  if (!known.has(asset)) {
    const format = new Intl.NumberFormat('en', { style: 'currency', currency: asset });
    known.set(asset, format.resolvedOptions().maximumFractionDigits);
  }
  return known.get(asset);
}
