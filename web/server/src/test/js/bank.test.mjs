import assert from 'node:assert/strict';
import { test } from 'node:test';
import { detailsIn } from '../../../../trading/bank-details.js';
import { chainTransaction, writtenReference } from '../../../../trading/bank.js';

/** @param {string} instructions */
const copied = (instructions) => detailsIn(instructions).map((detail) => detail.copied);

test('a bank detail is copied without its label, and an IBAN without its spaces', () => {
  assert.deepEqual(copied('Example Ltd\r\nIBAN DE89 3704 0044 0532 0130 00\nBIC:COBADEFFXXX\nBank: Bic & Sons, Köln'), [
    'Example Ltd',
    'DE89370400440532013000',
    'COBADEFFXXX',
    'Bic & Sons, Köln',
  ]);
  assert.deepEqual(copied('Sort code 20-00-00, account number 12345678'), ['20-00-00', '12345678']);
  assert.deepEqual(copied('收款人：示例公司'), ['示例公司']);
});

test('a name that only resembles a label or an IBAN is copied as it is written', () => {
  for (const line of ['Bicycle Bank', 'Swift Payments Ltd', 'BE68 5390 0754 7034 EUR', 'Open until 17:00']) {
    assert.deepEqual(copied(line), [line]);
  }
});

test('headings and blank lines have nothing to copy', () => {
  assert.deepEqual(copied('From abroad:\n\nSWIFT code BARCGB22'), ['', '', 'BARCGB22']);
});

test("a reference fits a British bank's 18 characters", () => {
  assert.equal(writtenReference('RF33141001'), 'RF33 1410 01');
  assert.equal(writtenReference('RF12201000000000'), 'RF12201000000000');
});

test('only a payment on a chain has a transaction', () => {
  /** @type {(asset: string, address?: string, more?: object) => string | undefined} */
  const shown = (asset, address, more) => chainTransaction({ asset, address, transaction_id: 'ab', ...more });

  assert.equal(shown('USD', 'DE89370400440532013000'), undefined);
  assert.equal(shown('USD', '123456789'), undefined);
  assert.equal(shown('XEUR', '123456789', { beneficiary: 'Zoe' }), undefined);
  assert.equal(shown('BTC', ''), undefined);
  assert.equal(shown('USD', `0x${'12'.repeat(20)}`), 'ab');
  assert.equal(shown('USD', `0x${'12'.repeat(20)}`, { network: 'ethereum', beneficiary: 'Zoe' }), 'ab');
  assert.equal(shown('USD', undefined, { network: 'ethereum' }), 'ab');
  assert.equal(shown('LTC', 'LM2WMpR1Rp6j3Sa59cMXMs1SPzj9eXpGc1', { reference: 'custody-7' }), 'ab');
});
