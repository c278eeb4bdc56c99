// Money is whole units of 10^-8 in BigInt, as in the exchange itself. No amount ever becomes a floating-point number.

import { currencyDecimals } from './currency.js';
import { locale, t } from './texts.js';

export const ONE = 100_000_000n;
export const DECIMALS = 8;

/** Units of an amount as the exchange writes it: "100.5" is 10050000000n. */
export function units(text) {
  const [whole, fraction = ''] = String(text).split('.');
  const size = BigInt(whole.replace('-', '') + fraction.padEnd(DECIMALS, '0'));
  return whole.startsWith('-') ? -size : size;
}

/** The amount as the exchange reads it, without needless zeros. */
export function text(value) {
  const size = value < 0n ? -value : value;
  const fraction = String(size % ONE).padStart(DECIMALS, '0').replace(/0+$/, '');
  return (value < 0n ? '-' : '') + size / ONE + (fraction && '.' + fraction);
}

export const times = (a, b) => (a * b) / ONE;
export const smaller = (a, b) => (a < b ? a : b);
export const larger = (a, b) => (a > b ? a : b);
export const ceilDiv = (a, b) => (a + b - 1n) / b;

/** To so many decimals. */
export function round(value, decimals) {
  const step = 10n ** BigInt(DECIMALS - decimals);
  return ((value + step / 2n) / step) * step;
}

/** Decimals that a tick or lot needs. */
export const decimalsOf = (step) => (String(step).split('.')[1] ?? '').length;

const whole = new Intl.NumberFormat(locale, { numberingSystem: 'latn' });
const point = new Intl.NumberFormat(locale, { numberingSystem: 'latn', minimumFractionDigits: 1 })
  .formatToParts(0.5)
  .find((part) => part.type === 'decimal').value;

/** An amount of the exchange's for people: grouped, with the decimal sign of their country. */
export function show(amount, minDecimals = 0) {
  if (amount === null || amount === undefined) {
    return '–';
  }
  const [digits, fraction = ''] = String(amount).split('.');
  const sign = digits.startsWith('-') ? '−' : '';
  const decimals = fraction.padEnd(minDecimals, '0');
  return sign + whole.format(BigInt(digits.replace('-', ''))) + (decimals && point + decimals);
}

/** The decimals that are written even if they are zeros. */
export const centsOf = (asset) => currencyDecimals(asset) ?? 0;

/**
 * Removes the zeros at the end of an amount's decimals.
 *
 * @type {(amount: string) => string}
 */
export const trimmed = (amount) => String(amount).replace(/(\.\d*?)0+$/, '$1');

/**
 * Writes an amount with all its digits, and with at least its currency's decimals.
 *
 * @param {string | null | undefined} amount
 * @param {string} asset
 * @returns {string}
 */
export const showIn = (amount, asset) => show(amount && trimmed(amount), centsOf(asset));

/** @type {(amount: string, asset: string) => string} */
export const signedIn = (amount, asset) => `${toneOf(amount) === 'up' ? '+' : ''}${showIn(amount, asset)}`;

/** The decimals that people read of an amount of this asset. What is less than a cent keeps all. */
export function readable(size, asset) {
  const decimals = currencyDecimals(asset) ?? (size >= 1_000n * ONE ? 4 : size >= ONE ? 6 : DECIMALS);
  return size > 0n && size < 10n ** BigInt(DECIMALS - decimals) ? DECIMALS : decimals;
}

/** An amount with those decimals. It is cut, not rounded, so that nobody seems to have more than there is. */
export function money(amount, asset) {
  if (amount === null || amount === undefined) {
    return '–';
  }
  const value = units(amount);
  const step = 10n ** BigInt(DECIMALS - readable(value < 0n ? -value : value, asset));
  return show(text((value / step) * step), centsOf(asset));
}

/** Units that are needed, rounded up, so that the amount shown is always enough. */
export function moneyAtMost(value, asset) {
  const step = 10n ** BigInt(DECIMALS - readable(value, asset));
  return money(text(ceilDiv(value, step) * step), asset);
}

/** A gain or loss. */
export const signed = (amount, asset) => `${toneOf(amount) === 'up' ? '+' : ''}${money(amount, asset)}`;

export const toneOf = (amount) => (!amount || units(amount) === 0n ? '' : amount.startsWith('-') ? 'down' : 'up');

const short = new Intl.NumberFormat(locale, { numberingSystem: 'latn', notation: 'compact', maximumSignificantDigits: 3 });

/** A volume, such as "1.25M". */
export const roughly = (amount) => (amount ? short.format(Number(amount)) : '–');

const COLUMN_CHARACTERS = 11;
const abbreviated = new Intl.NumberFormat(locale,
  { numberingSystem: 'latn', notation: 'compact', minimumSignificantDigits: 4, maximumSignificantDigits: 4 });

/** A quantity for a narrow column: millions are abbreviated, as in "4.301B", and decimals that do not fit are cut. */
export function narrow(amount, decimals) {
  return units(amount) >= 1_000_000n * ONE
    ? abbreviated.format(Number(amount)) : show(amount, decimals).slice(0, COLUMN_CHARACTERS);
}

/** An amount without groups, to go on typing at. */
export const editable = (amount, sign = point) => String(amount).replace('.', sign);

/** Thousands, or lakhs and crores. */
const GROUPS = /^[1-9]\d{0,2}(G\d{3})+$|^[1-9]\d?(G\d{2})+G\d{3}$/;
const isGrouped = (digits, sign) => GROUPS.test(digits.replaceAll(sign, 'G'));

/** Each script has its digits in a row. */
function asciiDigit(digit) {
  let value = 0;
  while (/\p{Nd}/u.test(String.fromCodePoint(digit.codePointAt(0) - value - 1))) {
    value++;
  }
  return String(value % 10);
}

export const asciiDigits = (typed) => typed.replace(/(?!\d)\p{Nd}/gu, asciiDigit);

/** Digits of all scripts as ASCII has them, and one sign for each purpose: spaces group, ٫ separates decimals. */
function ascii(typed) {
  return asciiDigits(typed.trim()).replace(/[\s'’٬]/g, ' ').replace(/[，،]/g, ',').replace(/[．。]/g, '.');
}

/**
 * What a person typed, as units. A sign that can only separate decimals does so in each language: 0,125 and 0.125 are the
 * same. Where "1,250" could be either, only the sign of the person's own language is taken for decimals; the other is
 * refused, since a guess could be wrong by a thousand. Only a number that never has three decimals can mean thousands.
 */
export function read(typed, sign = point, maxDecimals = DECIMALS) {
  const said = ascii(typed);
  if (!said) {
    throw new Error(t`Enter a number.`);
  }
  const clean = plain(said, typed.trim(), sign, maxDecimals);
  if (!/^(\d+\.?\d*|\.\d+)$/.test(clean)) {
    throw new Error(t`“${typed.trim()}” is not a number like ${editable('1234.5', sign)}.`);
  }
  if (clean.length > 20) {
    throw new Error(t`This number is too large.`);
  }
  if ((clean.split('.')[1] ?? '').length > DECIMALS) {
    throw new Error(t`Enter at most 8 decimals.`);
  }
  return units(clean.startsWith('.') ? '0' + clean : clean);
}

/** A typed price. In a market whose prices have cents, "59,000" is read as the page writes it. */
export const readPrice = (typed, tick) => read(typed, point, decimalsOf(tick));

/** Without groups, and with a point before the decimals. What makes no sense stays as it is. */
function plain(said, typed, sign, maxDecimals) {
  const [, before, last, decimals] = said.match(/^(.*)([.,٫])(.*)$/) ?? [null, said, ' ', ''];
  const grouping = before.match(/[ .,]/)?.[0];
  if (last === ' ' || grouping === last) {
    return isGrouped(said, last) ? said.replaceAll(last, '') : said;
  }
  if (grouping) {
    return isGrouped(before, grouping) ? `${before.replaceAll(grouping, '')}.${decimals}` : said;
  }
  if (last !== '٫' && last !== sign && isGrouped(said, last)) {
    if (maxDecimals < decimals.length) {
      return before + decimals;
    }
    throw new Error(t`“${typed}” can mean two numbers. Enter ${before + decimals} or ${before + sign + decimals}.`);
  }
  return `${before}.${decimals}`;
}

/** A change against what it was, such as "+1.25 %". */
export function percent(change, base) {
  if (change === null || base === null || units(base) === 0n) {
    return '–';
  }
  const hundredths = (units(change) * 10_000n) / units(base);
  const size = hundredths < 0n ? -hundredths : hundredths;
  const sign = units(change) < 0n ? '−' : '+';
  return `${sign}${whole.format(size / 100n)}${point}${String(size % 100n).padStart(2, '0')} %`;
}

const clock = new Intl.DateTimeFormat(locale, { numberingSystem: 'latn', timeStyle: 'medium', hourCycle: 'h23' });
const calendar = new Intl.DateTimeFormat(locale, { numberingSystem: 'latn', dateStyle: 'short', timeStyle: 'medium', hourCycle: 'h23' });

/** A time of the exchange's in the person's own zone; with its date unless that is today's. */
export function time(iso) {
  if (!iso) {
    return '–';
  }
  const moment = new Date(iso);
  return moment.toDateString() === new Date().toDateString() ? clock.format(moment) : calendar.format(moment);
}
