import assert from 'node:assert/strict';
import { test } from 'node:test';
import { showIn, signedIn } from '../../../../trading/decimal.js';

test("an amount has its currency's decimals", () => {
  assert.equal(showIn('250.5', 'USD'), '250.50');
  assert.equal(showIn('20.00000000', 'USD'), '20.00');
  assert.equal(showIn('1000', 'CAD'), '1,000.00');
  assert.equal(showIn('1500.00', 'JPY'), '1,500');
  assert.equal(showIn('1.5', 'KWD'), '1.500');
  assert.equal(showIn('3', 'USDT'), '3.00');
  assert.equal(showIn('100.50', 'BTC'), '100.5');
  assert.equal(showIn(null, 'USD'), '–');
});

test('an amount keeps every digit that it has', () => {
  assert.equal(showIn('92233720368.54775807', 'USD'), '92,233,720,368.54775807');
  assert.equal(showIn('1500.05', 'JPY'), '1,500.05');
  assert.deepEqual(
    ['-0.00000001', '0', '0.999'].map((amount) => signedIn(amount, 'USD')),
    ['−0.00000001', '0.00', '+0.999'],
  );
});
