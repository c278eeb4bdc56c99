// The columns of the tables of deposits and withdrawals.

import { chainTransaction } from './bank.js';
import { KINDS, when, words } from './columns.js';
import { showIn } from './decimal.js';
import { copy, h } from './dom.js';
import { t } from './texts.js';

/** @typedef {import('./types.js').Payment} Payment */

/** @type {Record<string, string | undefined>} */
const STATES = {
  pending: t`pending`,
  credited: t`credited`,
  unclaimed: t`unclaimed`,
  sent: t`sent`,
  completed: t`completed`,
  failed: t`failed`,
};

/**
 * Gives a deposit or a withdrawal of the API the fields that they have under different names.
 *
 * @param {Record<string, any>} item
 * @returns {Payment}
 */
export function asPayment(item) {
  const common = item.withdrawal_id
    ? { kind: 'withdrawal', id: item.withdrawal_id, time: item.requested_at }
    : { kind: 'deposit', id: item.deposit_id, time: item.credited_at ?? item.seen_at };
  const payment = /** @type {Payment} */ ({ ...item, ...common });
  return { ...payment, transaction_id: chainTransaction(payment) };
}

/**
 * A row is built again when its transaction appears or is replaced.
 *
 * @type {(payment: Payment) => string}
 */
export const paymentKey = ({ kind, id, transaction_id: transaction }) => `${kind} ${id} ${transaction}`;

/** @type {(payment: Payment) => boolean} */
export const isInProgress = ({ status }) => status === 'pending' || status === 'sent';

export const PAYMENT_KIND = words(t`Type`, (/** @type {Payment} */ { kind }) => KINDS[kind]);

/** @param {...object} more columns that follow the time. */
export const paymentColumns = (...more) => [
  when('time'),
  ...more,
  { name: t`Amount`, text: (/** @type {Payment} */ { amount, asset }) => `${showIn(amount, asset)} ${asset}` },
  words(t`Status`, stateOf, { link: (/** @type {Payment} */ payment) => payment.transaction_url }),
  words(t`Network`, (/** @type {Payment} */ { network }) => network ?? '–'),
  words(t`Details`, detailsOf, { isLong: true }),
  words(t`Transaction`, (/** @type {Payment} */ { transaction_id: id }) => shortened(id ?? '–')),
  { build: (/** @type {Payment} */ { transaction_id: id }) => (id ? [copyButton(id)] : []) },
];

/** @type {(id: string) => string} */
const shortened = (id) => (id.length > 16 ? `${id.slice(0, 8)}…${id.slice(-6)}` : id);

/** @param {Payment} payment */
function detailsOf({ label, beneficiary, address, reference }) {
  return [label, beneficiary, address, reference].filter(Boolean).join(' · ') || '–';
}

/** @param {string} transaction */
function copyButton(transaction) {
  // Without https, copying needs the whole text in the page.
  const whole = h('span', { class: 'hidden' }, transaction);
  const onclick = () => copy(transaction, whole);
  return h('button', { type: 'button', class: 'small plain copy', title: transaction, onclick }, t`Copy`, whole);
}

/** @param {Payment} payment */
function stateOf({ status, reason, confirmations, required_confirmations: required }) {
  const state = STATES[status] ?? status;
  if (reason) {
    return `${state}: ${reason}`;
  }
  if (status !== 'pending' || confirmations === undefined) {
    return state;
  }
  if (required) {
    return t`pending, ${confirmations} of ${required} confirmations`;
  }
  return confirmations ? t`pending until the network calls it final` : t`pending, in no block yet`;
}
