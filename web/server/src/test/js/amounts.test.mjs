import assert from 'node:assert/strict';
import { test } from 'node:test';
import { money, moneyAtMost, read, showIn, signedIn, units } from '../../../../trading/decimal.js';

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

test("a summary is cut to its currency's decimals, unless nothing would be left", () => {
  assert.deepEqual(
    ['USD', 'CAD', 'JPY', 'KWD', 'BTC'].map((asset) => money('1500.98765', asset)),
    ['1,500.98', '1,500.98', '1,500', '1,500.987', '1,500.9876'],
  );
  assert.equal(money('0.004', 'USD'), '0.004');
  assert.equal(money('0.4', 'JPY'), '0.4');
  assert.equal(moneyAtMost(units('1500.01'), 'JPY'), '1,501');
});

test('a point before three digits groups thousands in Spanish, if the number has fewer decimals', () => {
  assert.equal(read('59.000', ',', 2), units('59000'));
  assert.equal(read('59,000', ',', 2), units('59'));
  assert.equal(read('0.125', ',', 2), units('0.125'));
  assert.throws(() => read('59.000', ',', 3), /can mean two numbers/);
});
