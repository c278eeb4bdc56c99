// Words the status of a deposit or a withdrawal. Nothing here touches the document.

import { t } from './texts.js';

/** @typedef {import('./types.js').Payment} Payment */

const CANCELLED = 'cancelled by the customer';

/** @type {Record<string, string | undefined>} */
const STATES = {
  pending: t`pending`,
  credited: t`credited`,
  unclaimed: t`unclaimed`,
  sent: t`sent`,
  completed: t`completed`,
  failed: t`failed`,
};

/** The API's reasons that have a translation. Any other reason is shown as the API gives it. */
const REASONS = new Map([
  ['the account is blocked', t`the account is blocked`],
  ['withdrawals of this asset are disabled', t`withdrawals of this asset are disabled`],
  ['waiting for the payer to confirm that it is unpaid', t`waiting for the payer to confirm that it is unpaid`],
  ['waiting for proof that nothing was paid', t`waiting for proof that nothing was paid`],
  ['withdrawals of this asset are paused', t`withdrawals of this asset are paused`],
  ['waiting for the operator', t`waiting for the operator`],
  ['waiting for the payment to be confirmed', t`waiting for the payment to be confirmed`],
  ['waiting for funds to reach the paying wallet', t`waiting for funds to reach the paying wallet`],
  ["waiting for the network's fees to fall", t`waiting for the network’s fees to fall`],
  ["waiting to be signed within the exchange's limits", t`waiting to be signed within the exchange’s limits`],
  ['waiting for the network', t`waiting for the network`],
  ['waiting for the network to accept the payment', t`waiting for the network to accept the payment`],
]);

/** @type {(withdrawal: Pick<Payment, 'status' | 'reason'>) => boolean} */
export const isCancelled = ({ status, reason }) => status === 'failed' && reason === CANCELLED;

/** @type {(payment: Payment) => boolean} */
const isUnsigned = ({ status, signed }) => status === 'pending' && !signed;

/** @type {(payment: Payment) => boolean} */
export const isBeingCancelled = (payment) => isUnsigned(payment) && payment.cancel_requested === true;

/** @type {(payment: Payment) => boolean} */
export const isCancellable = (payment) =>
  payment.kind === 'withdrawal' && isUnsigned(payment) && !payment.cancel_requested;

/** @param {Payment} payment */
function stateOf(payment) {
  if (isBeingCancelled(payment)) {
    return t`cancellation requested`;
  }
  return payment.status === 'pending' && payment.signed ? t`being paid` : (STATES[payment.status] ?? payment.status);
}

/** @param {Payment} payment */
export function statusOf(payment) {
  if (isCancelled(payment)) {
    return t`withdrawal|cancelled`;
  }
  const { status, reason, confirmations, required_confirmations: required } = payment;
  const state = stateOf(payment);
  if (reason) {
    return `${state}: ${REASONS.get(reason) ?? reason}`;
  }
  if (status !== 'pending' || confirmations === undefined) {
    return state;
  }
  if (required) {
    return t`pending, ${confirmations} of ${required} confirmations`;
  }
  return confirmations ? t`pending until the network calls it final` : t`pending, in no block yet`;
}
