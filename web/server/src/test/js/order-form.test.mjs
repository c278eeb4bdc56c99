import assert from 'node:assert/strict';
import { test } from 'node:test';
import { units } from '../../../../trading/decimal.js';
import { doubts } from '../../../../trading/doubts.js';
import { review } from '../../../../trading/ticket/review.js';
import { EMPTY, reduce, rulesOf } from '../../../../trading/ticket/state.js';
import { context } from './market.mjs';

/** @typedef {import('../../../../trading/ticket/types.js').Action} Action */
/** @typedef {import('../../../../trading/ticket/types.js').State} State */
/** @typedef {State['values']} Values */

/** @type {(values: Partial<Values>) => Action[]} */
const enter = (values) =>
  Object.entries(values).map(([field, value]) => ({ kind: 'set', field: /** @type {keyof Values} */ (field), value }));

/** @type {(side: 'bid' | 'ask', price: string) => Action} */
const click = (side, price) => ({ kind: 'level', level: { side, price: units(price), quantity: units('7') } });

/** @type {(...actions: (Action | Action[])[]) => State} */
const after = (...actions) => actions.flat().reduce((state, action) => reduce(state, action, context), EMPTY);

/** @type {(state: State) => string} */
const button = (state) => review(state, context).label;

/** @type {(state: State) => Record<string, unknown> | undefined} */
const body = (state) => review(state, context).request?.body;

const BRACKET = enter({ price: '2490', quantity: '2', exits: true, take_profit: '2600', stop_loss: '2400' });

test('a click in the book fills an unused form with the order that trades there', () => {
  assert.equal(button(after(click('bid', '2499'))), 'Sell 7 ETH at 2,499.00');
  assert.equal(button(after(click('ask', '2501'))), 'Buy 7 ETH at 2,501.00');
});

test('a click in the book sets only the price of a form that is begun', () => {
  assert.equal(button(after(enter({ quantity: '3' }), click('bid', '2479'))), 'Buy 3 ETH at 2,479.00');
  assert.equal(button(after(enter({ side: 'buy' }), click('bid', '2479'))), 'Buy ETH');
});

test('a limit order starts at the last price, and other types do not', () => {
  assert.equal(after({ kind: 'prices' }).values.price, '2500');
  assert.equal(after({ kind: 'prices' }).isBegun, false);
  assert.equal(after({ kind: 'prices' }, enter({ type: 'oco' })).values.price, '');
  assert.equal(after(enter({ price: '2400', type: 'stop_limit' })).values.price, '2400');
  assert.equal(after(enter({ price: '' }), { kind: 'prices' }).values.price, '');
  assert.equal(after(enter({ price: '2400' }), { kind: 'market' }).values.price, '2500');
});

test('the book gives the starting price only once the market is known to have no trade', () => {
  /** @type {(areTradesLoaded: boolean) => string} */
  const price = (areTradesLoaded) =>
    reduce(EMPTY, { kind: 'prices' }, { ...context, market: { ...context.market, lastPrice: null, areTradesLoaded } })
      .values.price;

  assert.deepEqual([false, true].map(price), ['', '2499']);
});

test('no price appears in an empty field that has the cursor', () => {
  const state = reduce(EMPTY, { kind: 'focus', field: 'price' }, context);
  assert.equal(reduce(state, { kind: 'prices' }, context).values.price, '');
});

test('new terms round the starting price, and show what no longer fits', () => {
  const terms = { ...context.market.terms, tick_size: '7', min_notional: '5000' };
  const changed = { ...context, market: { ...context.market, terms } };
  /** @type {(values: Partial<Values>) => State} */
  const retermed = (values) => reduce(after(enter(values)), { kind: 'terms' }, changed);
  /** @type {(values: Partial<Values>) => string | undefined} */
  const problem = (values) => review(retermed(values), changed).problem?.message;

  assert.equal(retermed({ side: 'buy' }).values.price, '2499');
  assert.equal(retermed({ side: 'sell' }).values.price, '2506');
  assert.equal(problem({ price: '2400' }), 'Enter a multiple of 7 USD, such as 2,394 or 2,401.');
  assert.equal(problem({ price: '2401', quantity: '2' }), 'An order must be worth at least 5,000.00 USD.');
  assert.equal(problem({ price: '2401', quantity: '3' }), undefined);
});

test('a click in the book sets the trigger of a stop', () => {
  const state = after(enter({ side: 'sell', type: 'stop', quantity: '3' }), click('bid', '2464'));
  assert.equal(button(state), 'Sell 3 ETH, trigger 2,464.00');
});

test('a click in the book fills the price field that had the cursor, but no exit that was just typed', () => {
  const stopLimit = enter({ side: 'sell', type: 'stop_limit', quantity: '3', stop_price: '2400', price: '2390' });
  const moved = after(stopLimit, { kind: 'focus', field: 'stop_price' }, click('bid', '2410'));
  assert.equal(button(moved), 'Sell 3 ETH at 2,390.00, trigger 2,410.00');

  const typing = enter({ stop_loss: '2410' });
  const { values } = after(BRACKET, { kind: 'focus', field: 'stop_loss' }, typing, click('bid', '2480'));
  assert.deepEqual([values.price, values.stop_loss], ['2480', '2410']);
});

test('correcting an exit from the book leaves the entry price alone', () => {
  const entry = enter({ price: '2450', quantity: '2', exits: true });
  const twice = after(entry, { kind: 'focus', field: 'take_profit' }, click('ask', '2541'), click('ask', '2521'));
  assert.deepEqual([twice.values.price, twice.values.take_profit], ['2450', '2521']);

  const revisited = after(BRACKET, { kind: 'focus', field: 'stop_loss' }, click('bid', '2480'));
  assert.deepEqual([revisited.values.price, revisited.values.stop_loss], ['2490', '2480']);
});

test('a number does not outlive its unit', () => {
  const dollars = enter({ type: 'market', unit: 'quote', quantity: '100' });
  assert.equal(button(after(dollars)), 'Buy ETH for 100.00 USD');
  for (const change of enter({ unit: 'base', side: 'sell', type: 'limit' })) {
    assert.equal(after(dollars, change).values.quantity, '');
  }
  assert.equal(after(enter({ type: 'market', quantity: '2', unit: 'quote' })).values.quantity, '');
  assert.equal(after(enter({ type: 'trailing_stop', trailing: '5', trailing_unit: 'price' })).values.trailing, '');
});

test('a total that is typed before the price stays, and decides the quantity', () => {
  const state = after(enter({ total: '1000' }), { kind: 'blur', field: 'total' }, enter({ price: '2400' }));
  assert.equal(state.values.total, '1000');
  assert.equal(button(state), 'Buy 0.4166 ETH at 2,400.00');
  assert.equal(after(enter({ total: '1000', quantity: '2', price: '2400' })).values.total, '4800.00');
});

test('exits are a limit order and a persistent stop, and do not go with the next order', () => {
  const plain = { symbol: 'ETH/USD', side: 'buy', type: 'limit', time_in_force: 'GTC', price: '2490', quantity: '2' };
  assert.deepEqual(body(after(BRACKET)), {
    ...plain,
    take_profit: { price: '2600' },
    stop_loss: { stop_price: '2400', persistent: true, keep_on_disconnect: true },
  });

  const extras = enter({ display_quantity: '1', client_order_id: 'first' });
  assert.deepEqual(body(after(BRACKET, extras, { kind: 'placed' }, enter({ quantity: '2' }))), plain);
});

test('another market gets no numbers, and the next person gets nothing', () => {
  const unused = after({ kind: 'prices' });
  assert.deepEqual(after(BRACKET, { kind: 'market' }).values, unused.values);
  assert.deepEqual(after(enter({ side: 'sell', life: 'IOC', reduce_only: true }), { kind: 'reset' }), unused);
});

test('each type keeps its time in force', () => {
  assert.equal(after(enter({ life: 'DAY', type: 'market' })).values.life, 'IOC');
  assert.equal(after(enter({ life: 'DAY', type: 'market' }), enter({ type: 'limit' })).values.life, 'DAY');
});

test('a market order is not expected to fill far from the last price', () => {
  const sale = after(enter({ side: 'sell', type: 'market', quantity: '2' }));
  /** @type {(...prices: string[]) => string | undefined} */
  const fills = (...prices) => {
    const book = { bids: prices.map((price) => ({ price: units(price), quantity: units('1') })), asks: [] };
    const { rows } = review(sale, { ...context, market: { ...context.market, book } });
    return rows.find(([name]) => name === 'Fills at once')?.[1];
  };

  assert.equal(fills('2250', '2249'), '1 at 2,250.00');
  assert.equal(fills('1'), 'nothing');
});

test('the whole balance pays for the order and its fee', () => {
  const { label, problem, rows } = review(after(enter({ price: '2400' }), { kind: 'share', percent: 100 }), context);
  assert.equal(label, 'Buy 41.5834 ETH at 2,400.00');
  assert.equal(problem, null);
  assert.deepEqual(rows[1], ['Holds', '99,999.77 USD', '99,999.76032']);
});

test('an error appears once its field is left or the form is submitted', () => {
  const typing = enter({ price: '2400.001' });
  assert.equal(review(after(typing), context).problem, null);
  assert.equal(review(after(typing, { kind: 'blur', field: 'price' }), context).problem?.field, 'price');
  const expired = after(BRACKET, enter({ life: 'GTD', expire_time: '2026-01-10T00:00' }), { kind: 'submit' });
  assert.equal(review(expired, context).problem?.field, 'expire_time');
});

test('a saved form gives the same order, without its client order id', () => {
  const saved = after(BRACKET, enter({ client_order_id: 'used' }));
  assert.deepEqual(body(after({ kind: 'restore', saved })), body(after(BRACKET)));
});

test('a limit that a triggered stop cannot reach is questioned', () => {
  /** @type {(values: Partial<Values>) => string} */
  const question = (values) =>
    doubts(review(after(enter({ ...values, quantity: '1' })), context).request?.order, context.market, null).join();

  assert.equal(question({ side: 'sell', type: 'stop_limit', stop_price: '2400', price: '2390' }), '');
  assert.match(question({ side: 'sell', type: 'stop_limit', stop_price: '2400', price: '23900' }), /never fill/);
  assert.match(question({ type: 'stop_limit', stop_price: '2600', price: '2599' }), /never fill/);
  assert.match(question({ type: 'oco', price: '2400', stop_price: '2600', stop_limit_price: '261' }), /never fill/);
  assert.equal(question({ side: 'sell', type: 'take_profit_limit', stop_price: '2600', price: '2610' }), '');
});

test('no sequence of three actions changes its input, overrides a choice or reinterprets a quantity', () => {
  /** @type {Action[]} */
  const actions = [
    ...enter({ side: 'sell', type: 'market', unit: 'quote', quantity: '3', price: '2400', total: '100', exits: true }),
    ...enter({ side: 'buy', type: 'stop_limit', unit: 'base', quantity: 'x', price: '0' }),
    click('bid', '2499'),
    click('ask', '2501'),
    { kind: 'share', percent: 50 },
    { kind: 'step', field: 'quantity', steps: -1n },
    { kind: 'placed' },
  ];
  /** @type {(state: State, depth: number) => void} */
  const explore = (state, depth) => {
    [state, state.values, state.checked, state.lives].forEach(Object.freeze);
    for (const action of actions) {
      const next = reduce(state, action, context);
      assert.ok(rulesOf(next.values).lives.includes(next.values.life));
      if (state.isBegun && action.kind === 'level') {
        for (const field of /** @type {const} */ (['side', 'type', state.sizedBy])) {
          assert.equal(next.values[field], state.values[field]);
        }
      }
      if (state.values.type === 'market' && body(state)?.quote_amount) {
        assert.equal(body(next)?.quantity, undefined);
      }
      if (depth > 1) {
        explore(next, depth - 1);
      }
    }
  };
  explore(EMPTY, 3);
  explore(after(enter({ type: 'market', unit: 'quote', quantity: '100' })), 3);
});

test("the total has its currency's decimals", () => {
  assert.equal(after(enter({ quantity: '1', price: '60006.3' })).values.total, '60006.30');
});

test("a trailing stop's button names its distance", () => {
  const stop = enter({ side: 'sell', type: 'trailing_stop', quantity: '3' });
  assert.equal(button(after(stop, enter({ trailing: '2.5' }))), 'Sell 3 ETH, trailing by 2.5 %');
  assert.equal(button(after(stop, enter({ trailing_unit: 'price', trailing: '50' }))), 'Sell 3 ETH, trailing by 50.00');
});

test('a price may be typed as the page writes it, but an ambiguous quantity is refused', () => {
  const state = after(enter({ quantity: '2', price: '2,400' }));
  assert.equal(button(state), 'Buy 2 ETH at 2,400.00');
  assert.equal(state.values.total, '4800.00');
  assert.equal(button(after(enter({ quantity: '1,250', price: '2400' }))), 'Buy ETH');
});
