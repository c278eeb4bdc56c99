import assert from 'node:assert/strict';
import { test } from 'node:test';
import { coverageOf } from '../../../../trading/reserve-coverage.js';
import { watchWithdrawal } from '../../../../trading/withdrawal-lookup.js';

const NOW = '2026-01-31T12:00:00Z';
const TERMS = { asset: 'ETH', amount: '0.2', address: '0xab' };
const EARLIER = { ...TERMS, withdrawal_id: '2', requested_at: NOW, status: 'pending' };

/** @param {(typeof EARLIER)[]} history as it is from the third look on. */
function search(history) {
  let looks = 0;
  const account = {
    withdrawals: [EARLIER],
    on() {},
    async askFunds() {
      if (++looks >= 3) {
        account.withdrawals = history;
      }
    },
  };
  return watchWithdrawal(account, TERMS, Date.parse(NOW), new AbortController().signal)();
}

test('a withdrawal is found in the history, however its amount and address are written', async ({ mock }) => {
  mock.method(globalThis, 'setTimeout', queueMicrotask);
  const made = { ...EARLIER, withdrawal_id: '3', amount: '0.20000000', address: '0xAB' };

  assert.equal(await search([made, EARLIER]), made);
});

test('no earlier or different withdrawal is taken for the lost one', async ({ mock }) => {
  mock.method(globalThis, 'setTimeout', queueMicrotask);
  const others = [{ requested_at: '2026-01-31T11:59:00Z' }, { amount: '0.3' }, { asset: 'BTC' }, { address: '0xcd' }];

  assert.equal(
    await search([EARLIER, ...others.map((other) => ({ ...EARLIER, withdrawal_id: '9', ...other }))]),
    undefined,
  );
});

test('a shortfall of one unit is not rounded up to full coverage', () => {
  const owed = new Map([
    ['BTC', { total: 300_000_000n }],
    ['ETH', { total: 0n }],
  ]);
  const reserves = [
    { asset: 'BTC', amount: '1', signature: 'signed' },
    { asset: 'BTC', amount: '1.99999999' },
  ];

  assert.deepEqual(
    coverageOf(owed, reserves).map(({ percent, isShort }) => [percent, isShort]),
    [
      [99.99, true],
      [null, false],
    ],
  );
});
