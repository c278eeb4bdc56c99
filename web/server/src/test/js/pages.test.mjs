import assert from 'node:assert/strict';
import { test } from 'node:test';
import { digitsOf, listed } from '../../../../trading/balances.js';
import { isLine } from '../../../../trading/chart/line.js';
import { simulatedInterval } from '../../../../trading/chart/opening-interval.js';
import { listingNotice, stateOf } from '../../../../trading/market-state.js';
import { boundsOf, isReversed, isWithin, periodOf, queryOf } from '../../../../trading/period.js';
import { routeOf } from '../../../../trading/route.js';
import { terms } from './market.mjs';

test('an address names a view, and any other fragment leads to the trading screen', () => {
  assert.deepEqual(routeOf('#/history/fills'), { view: 'history', isPage: true, tab: 'fills' });
  assert.deepEqual(routeOf('#/history/nothing'), { view: 'history', isPage: true, tab: 'orders' });
  assert.equal(routeOf('#/chart').isPage, false);
  for (const fragment of ['', '#', '#ticket', '#/', '#/constructor', '#token=a/funds']) {
    assert.equal(routeOf(fragment).view, 'trade');
  }
});

test('periods are whole local days, across the ends of months and years', () => {
  const march = new Date(2028, 2, 3, 23, 59);

  assert.deepEqual(periodOf('7d', march), { from: '2028-02-26', through: '' });
  assert.deepEqual(periodOf('last-month', march), { from: '2028-02-01', through: '2028-02-29' });
  assert.deepEqual(periodOf('last-month', new Date(2027, 0, 1)), { from: '2026-12-01', through: '2026-12-31' });
  assert.deepEqual(periodOf('2026', march), { from: '2026-01-01', through: '2026-12-31' });
});

test('a period includes its last day', () => {
  const year = { from: '2026-01-01', through: '2026-12-31' };

  assert.ok(isWithin(new Date(2026, 11, 31, 23, 59, 59).toISOString(), year));
  assert.ok(!isWithin(new Date(2027, 0, 1).toISOString(), year));
  assert.ok(!isWithin(new Date(2025, 11, 31, 23, 59, 59).toISOString(), year));
  assert.ok(!isReversed({ from: '2026-01-01', through: '' }));
});

test('a request names the days of a period and their zone, and nothing for an open one', () => {
  assert.match(
    queryOf({ ...boundsOf({ from: '2026-01-01', through: '2026-12-31' }), asset: '', limit: 5 }),
    /^zone=[^&]+&from=2026-01-01&through=2026-12-31&limit=5$/,
  );
  assert.equal(queryOf(boundsOf({ from: '', through: '' })), '');
});

test("a balance has its asset's decimals, and keeps every digit beyond them", () => {
  /** @type {(amount: string, asset: string, decimals: number) => string} */
  const written = (amount, asset, decimals) => Object.values(digitsOf(amount, { asset, decimals })).join('|');

  assert.equal(written('1000.5', 'USD', 2), '1,000.50|');
  assert.equal(written('99.123456', 'USD', 2), '99.12|3456');
  assert.equal(written('0.00000001', 'USD', 2), '0.00|000001');
  assert.equal(written('1500.25', 'JPY', 0), '1,500|.25');
  assert.equal(written('1500', 'JPY', 0), '1,500|');
  assert.equal(written('12345.12345678', 'BTC', 8), '12,345.12345678|');
  assert.equal(written('7', 'USD', 8), '7.00|');
  assert.equal(written('100008343.02469751', 'USD', 8), '100,008,343.02|469751');
  assert.equal(written('1500.5', 'JPY', 8), '1,500|.5');
});

test('empty balances are listed only when they are wanted, searched for, or all there is', () => {
  /** @type {(asset: string, name: string, total: string, rank: bigint | null) => Parameters<typeof listed>[0][0]} */
  const row = (asset, name, total, rank) => ({ asset, name, decimals: 8, available: total, held: '0', total, rank });
  const rows = [row('BTC', 'Bitcoin', '0', null), row('OLD', 'Old', '0.00000001', null), row('USD', 'Dollar', '5', 5n)];
  /** @type {(some: typeof rows, search: string, showsEmpty: boolean) => string} */
  const assets = (some, search, showsEmpty) =>
    listed(some, { search, showsEmpty })
      .map(({ asset }) => asset)
      .join();

  assert.equal(assets(rows, '', false), 'USD,OLD');
  assert.equal(assets(rows, '', true), 'USD,OLD,BTC');
  assert.equal(assets(rows, ' bitc', false), 'BTC');
  assert.equal(assets(rows.slice(0, 1), '', false), 'BTC');
});

test('announced and delisted markets are not called halted', () => {
  const halted = { status: 'halted' };
  const announced = { ...terms, listing: /** @type {const} */ ('announced') };
  const timed = { ...announced, opens_at: '2027-03-15T12:00:00Z', opening_auction_ms: 60_000 };

  assert.equal(stateOf({ ...terms, listing: 'listed' }, halted), 'halted');
  assert.equal(stateOf({ ...terms, listing: 'delisted' }, halted), 'delisted');
  assert.equal(listingNotice(terms), '');
  assert.equal(listingNotice(announced), 'This market is not open yet.');
  assert.match(listingNotice(timed), /^This market opens with an auction on Mar 1\d/);
});

test('simulated traders are shown in seconds until they have traded in enough minutes', () => {
  /** @type {(traded: number) => {volume: string}[]} */
  const hour = (traded) => Array.from({ length: 60 }, (_, minute) => ({ volume: minute < traded ? '1.5' : '0' }));

  assert.deepEqual([[], hour(39), hour(40)].map(simulatedInterval), ['1s', '1s', '1m']);
});

test('a chart of seconds is a line while many candles have a single price, and does not flicker', () => {
  /** @type {(dashes: number) => {high: number[], low: number[]}} */
  const candles = (dashes) => ({
    high: Array(100).fill(2),
    low: Array.from({ length: 100 }, (_, index) => (index < dashes ? 2 : 1)),
  });
  /** @type {(wasLine: boolean) => boolean[]} */
  const forms = (wasLine) => [90, 10, 2].map((dashes) => isLine(candles(dashes), 1, wasLine));

  assert.deepEqual(forms(false), [true, false, false]);
  assert.deepEqual(forms(true), [true, true, false]);
  assert.equal(isLine(candles(100), 60, true), false);
});
