// The columns of the tables of deposits and withdrawals.

import { chainTransaction } from './bank.js';
import { KINDS, when, words } from './columns.js';
import { showIn } from './decimal.js';
import { copy, h } from './dom.js';
import { isCancellable, statusOf } from './payment-status.js';
import { t } from './texts.js';

/** @typedef {import('./types.js').Payment} Payment */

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

const KIND = words(t`Type`, (/** @type {Payment} */ { kind }) => KINDS[kind]);
const NUMBER = words(t`Number`, (/** @type {Payment} */ { kind, id }) => (kind === 'withdrawal' ? id : '–'));
const AMOUNT = {
  name: t`Amount`,
  text: (/** @type {Payment} */ { amount, asset }) => `${showIn(amount, asset)} ${asset}`,
};
const FEE = { name: t`Fee`, text: feeOf };
const PROGRESS = [
  words(t`Status`, statusOf, { isLong: true, link: (/** @type {Payment} */ payment) => payment.transaction_url }),
  words(t`Network`, (/** @type {Payment} */ { network }) => network ?? '–'),
  words(t`Details`, detailsOf, { isLong: true }),
  words(t`Transaction`, (/** @type {Payment} */ { transaction_id: id }) => shortened(id ?? '–')),
];

/** @typedef {(withdrawal: Payment) => Promise<unknown>} Cancel */

export const depositColumns = () => [when('time'), AMOUNT, ...PROGRESS, actions()];

/** @param {Cancel} cancel */
export const withdrawalColumns = (cancel) => [when('time'), NUMBER, AMOUNT, FEE, ...PROGRESS, actions(cancel)];

/**
 * For a table that has both deposits and withdrawals.
 *
 * @param {Cancel} cancel
 */
export const paymentColumns = (cancel) => [when('time'), KIND, NUMBER, AMOUNT, FEE, ...PROGRESS, actions(cancel)];

/** @param {Cancel} [cancel] */
const actions = (cancel) => ({
  variant: isCancellable,
  build: (/** @type {Payment} */ payment) => [
    payment.transaction_id && copyButton(payment.transaction_id),
    cancel && isCancellable(payment) && cancelButton(payment, cancel),
  ],
});

/**
 * A failed withdrawal has cost nothing, although the API still gives its fee.
 *
 * @param {Payment} payment
 */
function feeOf({ fee, asset, status }) {
  return fee === undefined || status === 'failed' ? '–' : `${showIn(fee, asset)} ${asset}`;
}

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

/**
 * @param {Payment} withdrawal
 * @param {Cancel} cancel
 */
function cancelButton(withdrawal, cancel) {
  const label = t`Cancel withdrawal ${withdrawal.id}`;
  const onclick = () => cancel(withdrawal);
  return h('button', { type: 'button', class: 'small cancel', 'aria-label': label, onclick }, t`withdrawal|Cancel`);
}
