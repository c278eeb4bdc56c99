// Cancels a withdrawal. Its payer may already have sent the money, so the request does not always succeed at once.

import { showIn } from './decimal.js';
import { confirmed } from './dialog.js';
import { notify } from './dom.js';
import { t } from './texts.js';

/** The general explanations of these codes speak of orders. */
const PROBLEMS = new Map([
  ['IN_DOUBT', t`The exchange did not respond in time. If the withdrawal is still pending, cancel it again.`],
  ['UNSUPPORTED', t`The exchange cannot cancel withdrawals yet. Contact support.`],
]);

/**
 * @param {import('./types.js').Services} services
 * @param {import('./types.js').Payment} payment
 * @returns {Promise<boolean>} whether a request was sent.
 */
export async function cancelWithdrawal({ api, account }, { id, amount, asset, address }) {
  const what = t`Withdrawal of ${showIn(amount, asset)} ${asset} to ${address}`;
  if (!(await confirmed(t`Cancel withdrawal ${id}`, t`Cancel the withdrawal`, what))) {
    return false;
  }
  try {
    account.tell('money', { withdrawal: await api.delete(`/api/v1/account/withdrawals/${id}`) });
  } catch (error) {
    const { code, message } = /** @type {import('./request.js').RequestError} */ (error);
    notify(PROBLEMS.get(code) ?? message, 'error');
  }
  await account.askFunds();
  return true;
}
