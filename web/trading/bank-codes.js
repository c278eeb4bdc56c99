// The codes that name a bank where accounts have no IBAN. A withdrawal carries one at the end of its `beneficiary`.

import { asciiDigits } from './decimal.js';
import { t } from './texts.js';

const ROUTING_WEIGHTS = [3, 7, 1];

/**
 * @typedef {object} BankCode
 * @property {string} name What operators read in `beneficiary`, in English whatever the page's language.
 * @property {string} label
 * @property {string} problem What to tell someone who has mistyped it.
 * @property {(digits: string) => boolean} isValid
 * @property {(digits: string) => string} format
 */

/** @type {Record<string, BankCode | undefined>} */
const BY_CURRENCY = {
  GBP: {
    name: 'sort code',
    label: t`Sort code, for a British account`,
    problem: t`A sort code has 6 digits.`,
    isValid: (digits) => /^\d{6}$/.test(digits),
    format: (digits) => digits.replace(/\d\d(?=\d)/g, '$&-'),
  },
  USD: {
    name: 'routing number',
    label: t`Routing number, for a US account`,
    problem: t`This routing number is mistyped. Check its 9 digits.`,
    isValid: (digits) =>
      /^\d{9}$/.test(digits) &&
      [...digits].reduce((sum, digit, at) => sum + Number(digit) * ROUTING_WEIGHTS[at % 3], 0) % 10 === 0,
    format: (digits) => digits,
  },
};

/** @param {string} asset */
export const bankCodeOf = (asset) => BY_CURRENCY[asset];

/** @param {string} typed */
const compact = (typed) => asciiDigits(typed).replace(/[\s\p{Cf}\p{Pd}.]/gu, '');

/**
 * Returns a withdrawal's `address` and `beneficiary`. Without a code they stay as typed, so that a code which was typed
 * before the account number never becomes part of it.
 *
 * @param {BankCode | false | undefined} kind
 * @param {{ address: string, holder: string, code: string }} typed
 * @throws {Error} if the code is mistyped. The message is for the customer.
 */
export function withBankCode(kind, { address, holder, code }) {
  const digits = compact(code);
  if (!kind || !digits) {
    return { address, beneficiary: holder };
  }
  if (!kind.isValid(digits)) {
    throw new Error(kind.problem);
  }
  const account = compact(address);
  return {
    address: /^\d+$/.test(account) ? account : address,
    beneficiary: `${holder}, ${kind.name} ${kind.format(digits)}`,
  };
}

/**
 * Takes apart the `beneficiary` of an entry in the address book.
 *
 * @param {BankCode | false | undefined} kind
 * @param {string} beneficiary
 */
export function splitBankCode(kind, beneficiary) {
  const found = kind && beneficiary.match(new RegExp(`^(.+?),? ${kind.name}:? ([\\d -]+)$`, 'i'));
  return found ? { holder: found[1], code: found[2] } : { holder: beneficiary, code: '' };
}
