// Explains an entry of the ledger, on the screen and in a printed statement. Nothing here touches the document.

import { t } from './texts.js';

/** @typedef {import('./types.js').LedgerEntry} LedgerEntry */

const DEPOSIT_ID_DIGITS = 16;

/**
 * Names the other party first, and the exchange's own number last.
 *
 * @param {LedgerEntry} entry
 * @returns {string}
 */
export function entryDetails(entry) {
  const parts = [entry.symbol, entry.label ?? partyOf(entry), entry.beneficiary, entry.reference, numberOf(entry)];
  return [...new Set(parts.filter(Boolean))].join(' · ') || '–';
}

/** @param {LedgerEntry} entry */
function partyOf({ amount, address, network, transaction_id: transaction, ...entry }) {
  if (address) {
    return network ? t`To ${address} on ${network}` : t`To ${address}`;
  }
  if (transaction) {
    return t`Transaction ${transaction} on ${network}`;
  }
  if (!entry.counter_account) {
    return undefined;
  }
  const { counter_account: number, counter_account_name: name } = entry;
  const account = name ? `${number} (${name})` : number;
  return amount.startsWith('-') ? t`To account ${account}` : t`From account ${account}`;
}

/**
 * A deposit's id is a hash, so it is shown only if nothing else identifies the deposit.
 *
 * @param {LedgerEntry} entry
 */
function numberOf({ trade_id: trade, withdrawal_id: withdrawal, deposit_id: deposit, ...entry }) {
  if (trade) {
    return t`Trade no. ${trade}`;
  }
  if (withdrawal) {
    return t`Withdrawal no. ${withdrawal}`;
  }
  const isIdentified = entry.reference || entry.label || entry.transaction_id;
  return deposit && !isIdentified ? t`Deposit no. ${deposit.slice(0, DEPOSIT_ID_DIGITS)}` : undefined;
}
