import assert from 'node:assert/strict';
import { test } from 'node:test';
import { text, units } from '../../../../trading/decimal.js';
import { positionOf, withinBalances } from '../../../../trading/positions.js';

const symbol = 'ETH/USD';

/**
 * @param {string} net the quantity bought minus the quantity sold.
 * @param {string} balance
 * @param {...['buy' | 'sell', string, string]} trades side, quantity and price, oldest first.
 */
function shown(net, balance, ...trades) {
  const fills = trades.map(([side, quantity, price], index) => ({
    trade_id: String(9 + index),
    symbol,
    side,
    quantity,
    price,
  }));
  const position = positionOf({ symbol, quantity: net, cost: '700', realised_pnl: '-3' }, fills.reverse());
  return withinBalances([position], () => units(balance))
    .map(({ quantity, cost, realised }) => `${text(quantity)} for ${text(cost)}, realised ${text(realised)}`)
    .join();
}

test('selling a deposit opens no position', () => {
  assert.equal(shown('-10', '0', ['sell', '10', '2499']), '');
});

test('a purchase after that is a position, not the repayment of a debt', () => {
  assert.equal(shown('-6', '4', ['sell', '10', '100'], ['buy', '4', '110']), '4 for 440, realised 0');
});

test('a sale realises profit at average cost', () => {
  assert.equal(
    shown('1', '9', ['buy', '1', '100'], ['buy', '1', '200'], ['sell', '1', '170']),
    '1 for 150, realised 20',
  );
});

test('coins that have left the account are no position', () => {
  assert.equal(shown('5', '2', ['buy', '5', '100']), '2 for 200, realised 0');
  assert.equal(shown('5', '0', ['buy', '5', '100']), '');
});

test('with fills missing, the net position counts, but not below zero', () => {
  assert.equal(shown('7', '9', ['buy', '1', '90']), '7 for 700, realised -3');
  assert.equal(shown('-7', '9'), '');
});

test('markets with one base asset share its balance', () => {
  const position = { symbol, quantity: 5n, cost: 50n, realised: 0n };
  const [first, second] = withinBalances([position, { ...position, symbol: 'ETH/BTC' }], () => 7n);
  assert.deepEqual([first.quantity, second.quantity], [5n, 2n]);
});
