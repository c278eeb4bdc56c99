import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gridPrices } from '../../../../trading/chart/ticks.js';
import { narrow } from '../../../../trading/decimal.js';

test('quantities fit a column of the book', () => {
  assert.equal(narrow('4301234566', 0), '4.301B');
  assert.equal(narrow('22698765420', 0), '22.70B');
  assert.equal(narrow('999999.12345678', 8), '999,999.123');
  assert.equal(narrow('0.00000001', 8), '0.00000001');
  assert.equal(narrow('1.5', 4), '1.5000');
});

test('the price axis steps by whole ticks', () => {
  /** @type {(prices: number[], decimals: number) => string} */
  const labels = (prices, decimals) => prices.map((price) => price.toFixed(decimals)).join(' ');

  assert.equal(labels(gridPrices(0.000012405, 0.000012435, 1e-8, 10), 8), '0.00001241 0.00001242 0.00001243');
  assert.equal(labels(gridPrices(2391, 2560, 0.01, 5), 2), '2400.00 2450.00 2500.00 2550.00');
  assert.equal(labels(gridPrices(-1, 0.6, 0.25, 10), 2), '0.00 0.25 0.50');
});
