import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bankCodeOf, splitBankCode, withBankCode } from '../../../../trading/bank-codes.js';

/**
 * @param {string} asset
 * @param {string} code
 */
const payee = (asset, code, address = '1234 5678') => withBankCode(bankCodeOf(asset), { address, holder: 'Zoë', code });

test('a sort code follows the holder, however it is typed', () => {
  for (const code of ['200000', ' 20-00-00 ', '20 00 00', '20–00–00', '٢٠٠٠٠٠']) {
    assert.deepEqual(payee('GBP', code), { address: '12345678', beneficiary: 'Zoë, sort code 20-00-00' });
  }
});

test('a routing number keeps its leading zero', () => {
  assert.equal(payee('USD', '0210 0002 1').beneficiary, 'Zoë, routing number 021000021');
});

test('any currency takes a BIC, and other currencies a national code', () => {
  assert.equal(payee('GBP', 'barc gb 22').beneficiary, 'Zoë, BIC BARCGB22');
  assert.equal(payee('AUD', 'CTBAAU2SXXX').beneficiary, 'Zoë, BIC CTBAAU2SXXX');
  assert.equal(payee('AUD', '062-000').beneficiary, 'Zoë, bank code 062000');
  assert.equal(payee('INR', 'HDFC0000123').beneficiary, 'Zoë, bank code HDFC0000123');
});

test('without a code, the account and its holder stay as typed', () => {
  assert.deepEqual(payee('USD', ' ', '021000021 1234'), { address: '021000021 1234', beneficiary: 'Zoë' });
  assert.deepEqual(payee('EUR', ''), { address: '1234 5678', beneficiary: 'Zoë' });
});

test('an entry of the address book gives up the code of its currency only', () => {
  const entry = 'Müller, Zoë, Sort code 20-00-00';

  assert.deepEqual(splitBankCode(bankCodeOf('GBP'), entry), { holder: 'Müller, Zoë', code: '20-00-00' });
  assert.deepEqual(splitBankCode(bankCodeOf('USD'), entry), { holder: entry, code: '' });
  assert.deepEqual(splitBankCode(bankCodeOf('EUR'), entry), { holder: entry, code: '' });
  assert.deepEqual(splitBankCode(bankCodeOf('EUR'), 'Zoë, BIC BARCGB22'), { holder: 'Zoë', code: 'BARCGB22' });
});
