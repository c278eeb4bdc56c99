// The codes that name a bank where accounts have no IBAN. A withdrawal carries one at the end of its `beneficiary`.
// The exchange checks the code. This module only labels it.

import { asciiDigits } from './decimal.js';
import { t } from './texts.js';

/** A national code has digits where a BIC has its country. */
const BIC = /^[A-Z\d]{4}[A-Z]{2}[A-Z\d]{2,5}$/;

/**
 * @typedef {object} BankCode
 * @property {string} name What operators read in `beneficiary`, in English whatever the page's language.
 * @property {string} label
 */

/** @type {Record<string, BankCode | undefined>} */
const BY_CURRENCY = {
  GBP: { name: 'sort code', label: t`Sort code or BIC, for a bank account without an IBAN` },
  USD: { name: 'routing number', label: t`Routing number or BIC, for a bank account without an IBAN` },
};

/** @type {BankCode} */
const OTHER = { name: 'bank code', label: t`BIC or bank code, for a bank account without an IBAN` };

/** @param {string} asset */
export const bankCodeOf = (asset) => BY_CURRENCY[asset] ?? OTHER;

/** @param {string} typed */
const compact = (typed) =>
  asciiDigits(typed)
    .replace(/[\s\p{Cf}\p{Pd}.]/gu, '')
    .toUpperCase();

/** @type {(kind: BankCode, code: string) => string} */
const nameOf = (kind, code) => (BIC.test(compact(code)) ? 'BIC' : kind.name);

/**
 * Returns a withdrawal's `address` and `beneficiary`. Without a code they stay as typed, so that a code which was typed
 * before the account number never becomes part of it.
 *
 * @param {BankCode | false | undefined} kind
 * @param {{ address: string, holder: string, code: string }} typed
 */
export function withBankCode(kind, { address, holder, code }) {
  const plain = compact(code);
  if (!kind || !plain) {
    return { address, beneficiary: holder };
  }
  const name = nameOf(kind, code);
  const account = compact(address);
  return {
    address: /^\d+$/.test(account) ? account : address,
    beneficiary: `${holder}, ${name} ${name === 'sort code' ? plain.replace(/\d\d(?=\d)/g, '$&-') : plain}`,
  };
}

/**
 * Takes apart the `beneficiary` of an entry in the address book. A code that `withBankCode` would label differently
 * stays with the holder, because the address book compares the label too.
 *
 * @param {BankCode | false | undefined} kind
 * @param {string} beneficiary
 */
export function splitBankCode(kind, beneficiary) {
  const found = kind && beneficiary.match(new RegExp(`^(.+?),? (${kind.name}|BIC):? ([a-z\\d -]+)$`, 'i'));
  return kind && found && found[2].toLowerCase() === nameOf(kind, found[3]).toLowerCase()
    ? { holder: found[1], code: found[3] }
    : { holder: beneficiary, code: '' };
}
