import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Api } from '../../../../trading/api.js';
import { exchangeClock } from '../../../../trading/clock.js';

const ORDERS = '/api/v1/orders';
const ORDER = { symbol: 'DEC/USD' };
const HOUR = 3_600;

/** @typedef {[status: number, code?: string, body?: object]} Reply */
/** @type {Reply} */
const LOST = [504, 'IN_DOUBT'];
/** @type {Reply} */
const EXPIRED = [503, 'EXPIRED_COMMAND'];
/** @type {Reply} */
const STALE = [401, 'STALE_TIMESTAMP'];
/** @type {Reply} */
const SPARED = [401, '', { error: { code: 'STALE_TIMESTAMP', cancelled_orders: 1, spared_orders: 2 } }];

/**
 * Mocks an exchange whose time passes only with these steps. Times are in seconds from the start of the test.
 *
 * @param {import('node:test').TestContext} context
 * @param {[seconds: number, reply: Reply, clockStep?: number][]} steps
 */
function timed({ mock }, ...steps) {
  const world = { start: 1_800_000_000, now: 0, clockError: 0, attempts: /** @type {string[]} */ ([]) };
  mock.method(Date, 'now', () => (world.start + world.now + world.clockError) * 1_000);
  mock.method(performance, 'now', () => world.now * 1_000);
  mock.method(globalThis, 'setTimeout', queueMicrotask);
  /** @type {(path: string, request: { method: string, headers: Record<string, string> }) => Promise<Response>} */
  const respond = async (path, { method, headers }) => {
    if (path === '/api/v1/time') {
      return Response.json({ timestamp: (world.start + world.now) * 1_000 });
    }
    const time = Number(headers['X-Client-Time']) / 1_000 - world.start;
    world.attempts.push(`${method} ${time}`);
    const [seconds, [status, code, body], step = 0] = steps.shift() ?? [
      0,
      Math.abs(world.now - time) > 10 ? STALE : [200],
    ];
    world.now += seconds;
    world.clockError += step;
    return Response.json(body ?? { error: { code } }, { status });
  };
  mock.method(globalThis, 'fetch', respond);
  exchangeClock.distrust();
  return { world, api: new Api({ name: 'trader', headers: () => ({}) }) };
}

test('an order has the time of the exchange, also after a step of the clock', async (context) => {
  const { world, api } = timed(context);
  for (const error of [9, -HOUR]) {
    world.clockError = error;
    await api.post(ORDERS, ORDER);
  }

  assert.deepEqual(world.attempts, ['POST 0', 'POST 0']);
});

test('a clock that stood still unnoticed is corrected', async (context) => {
  const { world, api } = timed(context);
  await api.post(ORDERS, ORDER);
  world.start += HOUR;
  world.clockError = -HOUR;
  await api.post(ORDERS, ORDER);

  assert.deepEqual(world.attempts, ['POST 0', `POST ${-HOUR}`, 'POST 0']);
});

for (const clockStep of [0, -8]) {
  test(`no retry outlives the exchange's memory, with a clock step of ${clockStep} s`, async (context) => {
    const { world, api } = timed(context, [8, LOST, clockStep], [8, LOST]);

    await assert.rejects(api.post(ORDERS, ORDER), { code: 'IN_DOUBT' });
    assert.deepEqual(world.attempts, ['POST 0', 'POST 8']);
  });
}

for (const reply of [EXPIRED, STALE]) {
  test(`an order that is late with ${reply} is reported as not executed`, async (context) => {
    const { world, api } = timed(context, [11, reply]);

    await assert.rejects(api.post(ORDERS, ORDER), { message: /too long, so it was not executed/ });
    assert.deepEqual(world.attempts, ['POST 0']);
  });
}

test('a late retry leaves the order in doubt', async (context) => {
  const { api } = timed(context, [3, LOST], [11.5, EXPIRED]);

  await assert.rejects(api.post(ORDERS, ORDER), { code: 'IN_DOUBT' });
});

test('a cancel is retried with its first time', async (context) => {
  const { world, api } = timed(context, [11, LOST], [0, [200]]);
  await api.delete(`${ORDERS}/1`);

  assert.deepEqual(world.attempts, ['DELETE 0', 'DELETE 0']);
});

test('a timely mass cancel is sent again if a wrong time has spared orders', async (context) => {
  const { world, api } = timed(context, [0, SPARED], [0, [200, '', { cancelled_orders: 2 }]]);
  await exchangeClock.timestamp();
  world.start += 60;
  world.clockError = -60;

  assert.deepEqual(await api.cancelAll(ORDER.symbol), { cancelled_orders: 3 });
  assert.deepEqual(world.attempts, ['DELETE -60', 'DELETE 0']);
});

test('a delayed mass cancel that has spared orders fails with both counts', async (context) => {
  const { world, api } = timed(context, [11, SPARED]);

  await assert.rejects(api.cancelAll(ORDER.symbol), { message: /cancelled: 1. Still open: 2/ });
  assert.deepEqual(world.attempts, ['DELETE 0']);
});

test('an order waits behind the retry of a mass cancel, and ages meanwhile', async (context) => {
  const { world, api } = timed(context, [3, LOST], [0, [200]], [0, [200]], [11, [200]]);
  await Promise.all([api.cancelAll(ORDER.symbol), api.post(ORDERS, ORDER)]);
  const slow = api.cancelAll(ORDER.symbol);

  await assert.rejects(api.post(ORDERS, ORDER), { code: 'EXPIRED_COMMAND' });
  await slow;
  assert.deepEqual(world.attempts, ['DELETE 0', 'DELETE 0', 'POST 0', 'DELETE 3']);
});
