// What the deposit and withdrawal dialogs know about banks and units.

import { isCurrency } from './currency.js';
import { show } from './decimal.js';
import { t } from './texts.js';

const IBAN = /^(iban\W*)?[a-z]{2}\s*\d{2}([\s.-]*[a-z\d]){11,30}$/i;
/** The addresses of chains are longer than a national account number. */
const ACCOUNT_NUMBER = /^[a-z\d]{1,24}$/i;
/** British banks take no longer reference. */
const MAX_REFERENCE_LENGTH = 18;

/**
 * Whether a withdrawal of an asset without a network goes to a bank, which needs the name of the account's holder.
 *
 * @param {string} asset
 * @param {string} [address]
 */
export const isToBank = (asset, address = '') => isCurrency(asset) || (/\s/.test(address) && IBAN.test(address));

/**
 * Returns a payment's transaction, if a chain has it. The API also gives a payment by bank or by an operator's booking
 * a `transaction_id`, but that is only a hash of its reference.
 *
 * @param {Omit<import('./types.js').Payment, 'kind' | 'id' | 'time' | 'amount' | 'status'>} payment
 */
export function chainTransaction({ asset, address, network, beneficiary, transaction_id: transaction }) {
  const isAccountNumber = address && (IBAN.test(address) || ACCOUNT_NUMBER.test(address));
  const isBankAccount = beneficiary || (isCurrency(asset) && isAccountNumber);
  // A deposit that an operator has booked has an empty address.
  return address === '' || (isBankAccount && !network) ? undefined : transaction;
}

/**
 * Writes a reference in groups of four, as on paper, unless the spaces would make it too long for a bank.
 *
 * @param {string} reference
 */
export function writtenReference(reference) {
  const grouped = reference.replace(/.{4}(?=.)/g, '$& ');
  return grouped.length > MAX_REFERENCE_LENGTH ? reference : grouped;
}

/**
 * Says what one unit is, if the asset is listed in thousands or millions of coins.
 *
 * @param {{ asset: string, scale?: number }} facts
 */
export const unitNote = ({ asset, scale = 1 }) =>
  scale > 1 && t`Amounts here are in units of ${show(String(scale))} coins: that is 1 ${asset}.`;
