import assert from 'node:assert/strict';
import { test } from 'node:test';
import { spread } from '../../../../trading/chart/spread.js';
import { units } from '../../../../trading/decimal.js';
import { termsInWords } from '../../../../trading/order-terms.js';
import { sellable } from '../../../../trading/sale-check.js';
import { traded } from '../../../../trading/ticket-words.js';
import { refreshTriggers } from '../../../../trading/trailing-stops.js';
import { terms } from './market.mjs';

/** @typedef {import('../../../../trading/types.js').Order} Order */

/** @type {(fields: Partial<Order>) => Order} */
const order = (fields) => ({
  order_id: '7',
  symbol: 'ETH/USD',
  side: 'buy',
  type: 'limit',
  status: 'new',
  time_in_force: 'GTC',
  quantity: '5',
  filled_quantity: '0',
  remaining_quantity: '5',
  ...fields,
});

test("an order's terms name every option that it has", () => {
  /** @type {(fields: Partial<Order>) => string} */
  const said = (fields) => termsInWords(order(fields), 2).join('; ');
  assert.equal(said({}), 'GTC');
  assert.equal(said({ display_quantity: '0.5', post_only: true }), 'iceberg, shows 0.5; post-only; GTC');
  assert.equal(said({ trailing_bps: '250', reduce_only: true }), 'trailing by 2.5 %; reduce-only; GTC');
  assert.equal(said({ trailing_offset: '1500' }), 'trailing by 1,500.00; GTC');
  assert.equal(said({ list_type: 'bracket' }), 'with exits; GTC');
  assert.equal(said({ list_type: 'bracket', entry_order_id: '6', linked_order_id: '8' }), 'exit of 6; GTC');
  assert.equal(said({ list_type: 'oco', linked_order_id: '8' }), 'OCO with 8; GTC');
  assert.match(said({ time_in_force: 'GTD', expire_time: '2099-06-15T12:00:00Z' }), /^until 6\/1\d\/99, \d\d:/);
});

test('a fill is reported at the price at which it traded', () => {
  const fills = ['60000', '60500'].map((price) => ({ price, quantity: '0.1' }));
  const moved = order({ filled_quantity: '0.2', average_price: '60250', fills });
  assert.equal(traded(moved, units('0.1'), terms), 'Bought 0.1 ETH at 60,500.00.');
  assert.equal(traded(moved, units('0.2'), terms), 'Bought 0.2 ETH at 60,250.00 on average.');
  assert.equal(traded({ ...moved, fills: [], fills_pending: true }, units('0.1'), terms), 'Bought 0.1 ETH.');
});

test('a trailing stop takes its trigger from the exchange, unless the stream has ended it meanwhile', async () => {
  const stop = order({ type: 'trailing_stop', stop_price: '95', waiting_for_trigger: true });
  const orders = new Map([['7', stop]]);
  /** @type {(get: () => Promise<Order>) => Promise<void>} */
  const refresh = (get) => refreshTriggers(/** @type {any} */ ({ api: { get }, account: { orders, changed() {} } }));

  await refresh(async () => ({ ...stop, stop_price: '114' }));
  await refresh(() => Promise.reject(new Error('no response')));
  assert.equal(orders.get('7')?.stop_price, '114');

  await refresh(async () => {
    orders.clear();
    return { ...stop, stop_price: '115' };
  });
  assert.equal(orders.size, 0);
});

/** @type {(code: string, bids: string[][], ...own: Order[]) => Promise<bigint>} */
function sellableAfter(code, bids, ...own) {
  const services = {
    api: { preview: () => Promise.reject({ code }), get: async () => ({ bids, asks: [] }) },
    account: { orders: new Map(own.map((each) => [each.order_id, each])) },
    market: { tickers: new Map([['ETH/USD', { last_price: '100' }]]) },
  };
  return sellable(/** @type {any} */ (services), terms, units('10'));
}

test("coins that exits hold can be sold only to others' bids near the market", async () => {
  const bids = Object.entries({ 95: '6', 90: '2', 85: '50' }).reverse();
  assert.equal(await sellableAfter('INSUFFICIENT_BALANCE', bids), units('8'));
  assert.equal(await sellableAfter('INSUFFICIENT_BALANCE', bids, order({ price: '95' })), units('3'));
  assert.equal(await sellableAfter('INSUFFICIENT_BALANCE', []), 0n);
  await assert.rejects(sellableAfter('INSTRUMENT_HALTED', bids), { code: 'INSTRUMENT_HALTED' });
});

test("the chart's labels give way to the last price, and stay within the chart", () => {
  const room = { top: 10, bottom: 200, gap: 20 };
  assert.deepEqual(spread([95, 100, 101, 170], 1, room), [80, 100, 120, 170]);
  assert.deepEqual(spread([0, 5, 198, 199], 1, room), [10, 30, 180, 200]);
});
