import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readFileSync } from 'node:fs';
import { Api } from '../../../../trading/api.js';
import { explain } from '../../../../trading/errors.js';

const LOST = 0;

/**
 * Posts a request to an exchange that responds with these statuses, repeating the last. Each attempt takes 3 s.
 *
 * @param {import('node:test').TestContext} context
 * @param {number[]} statuses
 */
async function outcomeOf({ mock }, statuses, target = '/api/v1/orders') {
  /** @type {string[]} */
  const keys = [];
  mock.method(Date, 'now', () => 3_000 * keys.length);
  mock.method(globalThis, 'setTimeout', queueMicrotask);
  /** @type {(path: string, request: { headers: Record<string, string> }) => Promise<Response>} */
  const respond = async (path, { headers }) => {
    if (path === '/api/v1/time') {
      return Response.json({ timestamp: Date.now() });
    }
    const status = statuses[keys.length] ?? statuses.at(-1);
    keys.push(headers['Idempotency-Key']);
    if (status === LOST) {
      throw new TypeError('Failed to fetch');
    }
    return Response.json({ error: { code: `HTTP_${status}` } }, { status });
  };
  mock.method(globalThis, 'fetch', respond);
  const api = new Api({ name: 'trader', headers: () => ({}) });
  const outcome = await api.post(target, {}).then(
    () => 'placed',
    (error) => error.code,
  );
  assert.equal(new Set(keys).size, 1);
  return outcome;
}

/** @type {[number[], string][]} */
const OUTCOMES = [
  [[429], 'HTTP_429'],
  [[503], 'HTTP_503'],
  [[LOST, 429, 201], 'placed'],
  [[LOST, 429], 'IN_DOUBT'],
  [[LOST, 408], 'IN_DOUBT'],
  [[504, 503], 'IN_DOUBT'],
  [[LOST, 401], 'IN_DOUBT'],
  [[500], 'IN_DOUBT'],
  [[LOST, 422], 'HTTP_422'],
];
for (const [statuses, expected] of OUTCOMES) {
  test(`the statuses ${statuses} end as ${expected}`, async (context) => {
    assert.equal(await outcomeOf(context, statuses), expected);
  });
}

for (const kind of ['withdrawals', 'transfers']) {
  test(`refused ${kind} stay in doubt after a lost attempt`, async (context) => {
    assert.equal(await outcomeOf(context, [LOST, 422], `/api/v1/account/${kind}`), 'IN_DOUBT');
  });
}

test('a withdrawal that is refused at once is not in doubt', async (context) => {
  assert.equal(await outcomeOf(context, [422], '/api/v1/account/withdrawals'), 'HTTP_422');
});

test('every reject that the page can cause is explained by its code', () => {
  const onlyForPrograms =
    /MALFORMED|ENUM|CONNECTION|REQUEST_ID|INVALID_(QUOTE|ID|ON|ASSET|ACCOUNT|TRADE|WITHDRAW|RESET)$|NOT_WAITING|RESTRICTED/;
  const catalogue = readFileSync(new URL('../../../../../docs/developers/errors.md', import.meta.url), 'utf8');
  const sections = catalogue.split('\n## ').filter((section) => /^(Rejects|User accounts)/.test(section));
  const failures = [...sections.join('\n').matchAll(/^\| `(.*?)` \| (\d{3}) /gm)].flatMap(([, codes, status]) =>
    codes.split('` `').map((code) => ({ code, status: Number(status) })),
  );

  assert.ok(failures.length > 80);
  assert.deepEqual(
    failures.filter((failure) => !onlyForPrograms.test(failure.code) && explain(failure).includes(failure.code)),
    [],
  );
});
