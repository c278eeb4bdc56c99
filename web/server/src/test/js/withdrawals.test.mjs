import assert from 'node:assert/strict';
import { test } from 'node:test';
import { units } from '../../../../trading/decimal.js';
import { entryDetails } from '../../../../trading/entry-details.js';
import { isCancellable, statusOf } from '../../../../trading/payment-status.js';
import { allowanceOf } from '../../../../trading/withdrawal-allowance.js';

const RULES = { fee: '1', daily_limit: '500' };
const TIME = '2026-01-31T00:00:00Z';

test('the most that can be withdrawn is the smaller of the balance after the fee and the remaining limit', () => {
  /** @type {(available: string, remaining: string) => bigint} */
  const most = (available, remaining) =>
    allowanceOf('EUR', units(available), RULES, { remaining, resets_at: TIME }).most;

  assert.equal(most('1000', '300'), units('300'));
  assert.equal(most('300', '300'), units('299'));
  assert.equal(most('1000', '0'), 0n);
  assert.equal(most('0.5', '300'), 0n);
});

test('the whole limit counts if its remainder is unknown', () => {
  const { most, note } = allowanceOf('EUR', units('1000'), RULES, null);

  assert.deepEqual([most, note], [units('500'), 'Daily limit: 500.00 EUR.']);
});

test('only an unsigned withdrawal without an open cancellation can be cancelled', () => {
  const pending = { id: '4', time: TIME, asset: 'EUR', amount: '1', status: 'pending' };
  const changes = [
    { reason: 'the account is blocked' },
    { cancel_requested: true, reason: 'a new reason' },
    { cancel_requested: true, signed: true },
    { cancel_requested: true, status: 'sent' },
    { status: 'failed', reason: 'cancelled by the customer' },
    { status: 'failed', reason: 'refused' },
  ];

  assert.deepEqual(
    changes.map((change) => {
      const payment = { ...pending, ...change, kind: /** @type {const} */ ('withdrawal') };
      return [statusOf(payment), isCancellable(payment)];
    }),
    [
      ['pending: the account is blocked', true],
      ['cancellation requested: a new reason', false],
      ['being paid', false],
      ['sent', false],
      ['cancelled', false],
      ['failed: refused', false],
    ],
  );
  assert.equal(isCancellable({ ...pending, kind: 'deposit' }), false);
});

test('no entry of the ledger is explained by a bare number', () => {
  const entries = [
    { symbol: 'BTC/EUR', trade_id: '9' },
    { withdrawal_id: '4', address: '0xab', network: 'ethereum' },
    { deposit_id: 'ab'.repeat(32), transaction_id: '0xcd', network: 'ethereum' },
    { deposit_id: 'ab'.repeat(32), reference: 'wire-1', label: 'Airdrop' },
    { deposit_id: 'ab'.repeat(32) },
    { counter_account: '1002', counter_account_name: 'desk', amount: '-1' },
    { counter_account: '1001' },
    { counter_account: '2', label: 'Payment from the exchange', reference: 'refund' },
    {},
  ];

  assert.deepEqual(
    entries.map((entry) => entryDetails({ asset: 'EUR', amount: '1', kind: 'any', time: TIME, ...entry })),
    [
      'BTC/EUR · Trade no. 9',
      'To 0xab on ethereum · Withdrawal no. 4',
      'Transaction 0xcd on ethereum',
      'Airdrop · wire-1',
      'Deposit no. abababababababab',
      'To account 1002 (desk)',
      'From account 1001',
      'Payment from the exchange · refund',
      '–',
    ],
  );
});
