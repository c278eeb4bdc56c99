import assert from 'node:assert/strict';
import { test } from 'node:test';
import { units } from '../../../../trading/decimal.js';
import { cancelledWith, changeableFields, leftByStop, planClose, tradesAtOnce } from '../../../../trading/exits.js';
import { terms } from './market.mjs';

/** @typedef {import('../../../../trading/types.js').Order} Order */

/** @type {(id: string, fields: Partial<Order>) => Order} */
const order = (id, fields) => ({
  order_id: id,
  symbol: 'ETH/USD',
  side: 'sell',
  type: 'limit',
  status: 'new',
  quantity: '5',
  filled_quantity: '0',
  remaining_quantity: '5',
  ...fields,
});

/** @type {(...orders: Order[]) => Map<string, Order>} */
const open = (...orders) => new Map(orders.map((each) => [each.order_id, each]));

const entry = order('9', { side: 'buy', price: '100' });
const profit = order('10', { price: '110', entry_order_id: '9', linked_order_id: '11' });
const stop = order('11', { type: 'stop', stop_price: '95', entry_order_id: '9', linked_order_id: '10' });
const persistent = { ...stop, persistent: true };

test('exits can be moved, and a lone one resized', () => {
  const all = open(entry, profit, stop);
  assert.deepEqual(changeableFields(entry, all), []);
  assert.deepEqual(changeableFields(profit, all), ['price']);
  assert.deepEqual(changeableFields(stop, all), ['stop_price']);
  assert.deepEqual(changeableFields(stop, open(stop)), ['stop_price', 'quantity']);
});

test('an OCO can be moved, but not resized', () => {
  const limit = { ...profit, entry_order_id: undefined };
  assert.deepEqual(changeableFields(limit, open(limit, stop)), ['price']);
});

test('only a persistent stop outlives the cancellation of its take profit', () => {
  assert.deepEqual(cancelledWith(profit, open(profit, stop)), [stop]);
  assert.deepEqual(cancelledWith(profit, open(profit, persistent)), []);
  assert.deepEqual(cancelledWith(persistent, open(entry, profit, persistent)), [profit, entry]);
});

test('a stop leaves what neither it nor its take profit has sold', () => {
  const ended = { ...stop, status: 'cancelled', cancel_reason: 'oco' };
  assert.equal(leftByStop(stop, profit), 0n);
  assert.equal(leftByStop(ended, { ...profit, filled_quantity: '0.001' }), units('4.999'));
  assert.equal(leftByStop(ended, { ...profit, filled_quantity: '5' }), 0n);
  assert.equal(leftByStop({ ...ended, cancel_reason: 'protection_price', filled_quantity: '1' }), units('4'));
  assert.equal(leftByStop({ ...ended, cancel_reason: 'oto' }), 0n);
});

test('closing a position frees the coins of a pair once, and leaves other orders alone', () => {
  const offer = order('12', { price: '120' });
  const inactive = order('14', { type: 'stop', stop_price: '80', entry_order_id: '13', waiting_for_entry: true });
  const plan = planClose(units('20'), units('1.00005'), terms, open(profit, stop, offer, inactive));
  assert.deepEqual(plan, { exits: [profit, stop], entries: [], quantity: units('6') });
});

test('closing a position ends its partly filled entry', () => {
  assert.deepEqual(planClose(units('5'), 0n, terms, open(entry, profit, stop)).entries, [entry]);
});

test('a change trades at once if it takes a resting order across the spread', () => {
  const best = { bid: units('105'), ask: units('106') };
  assert.equal(tradesAtOnce(entry, { price: units('106') }, best), true);
  assert.equal(tradesAtOnce(profit, { price: units('105') }, best), true);
  assert.equal(tradesAtOnce(entry, { price: units('105.99') }, best), false);
  assert.equal(tradesAtOnce(entry, { price: units('106') }, {}), false);
  assert.equal(tradesAtOnce({ ...profit, waiting_for_entry: true }, { price: units('105') }, best), false);
  assert.equal(tradesAtOnce(stop, { stop_price: units('96') }, best), false);
});
