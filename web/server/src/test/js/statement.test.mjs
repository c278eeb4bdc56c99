import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readStatement } from '../../../../trading/statement/read.js';

const YEAR = { from: '2026-01-01', through: '2026-12-31' };
const BALANCES = [
  { asset: 'USD', opening: '10', closing: '10.5' },
  { asset: 'ETH', opening: '2', closing: '2' },
];

/** @type {(asset: string, amount: string) => object} */
const entry = (asset, amount) => ({ asset, amount, kind: 'trade', time: '2026-03-01T00:00:00Z' });

/** @param {(after: string | null) => object} pageAfter */
function read(pageAfter) {
  /** @param {string} path */
  const get = async (path) => {
    const query = new URLSearchParams(path.split('?')[1]);
    assert.deepEqual([query.get('from'), query.get('through')], [YEAR.from, YEAR.through]);
    return path.includes('/statement?') ? { account: '7', balances: BALANCES } : pageAfter(query.get('after'));
  };
  return readStatement({ get }, YEAR);
}

test('a statement has the entries of all pages, each with the balance after it', async () => {
  const { sections, warnings } = await read((after) =>
    after === '0'
      ? { entries: [entry('USD', '0.5'), entry('BTC', '1')], next_after: '9' }
      : { entries: [entry('BTC', '-1'), entry('USD', '-0.00000001')], warning: 'late' },
  );

  assert.deepEqual(
    sections.map(({ asset, opening, entries, closing }) => [asset, opening, entries.map((e) => e.balance), closing]),
    [
      ['BTC', '0', ['1', '0'], '0'],
      ['ETH', '2', [], '2'],
      ['USD', '10', ['10.5', '10.49999999'], '10.49999999'],
    ],
  );
  assert.deepEqual(warnings, ['late']);
});

test('a statement that would lack entries is refused', async () => {
  const endless = { entries: Array(1_000).fill(entry('USD', '1')), next_after: '9' };
  const archived = { entries: [], archived: { to: '2026-02-01T00:00:00Z' } };

  await assert.rejects(
    read(() => endless),
    /Choose fewer days/,
  );
  await assert.rejects(
    read(() => archived),
    /before 2026-02-01 is archived/,
  );
});
