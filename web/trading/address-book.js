// The addresses that somebody's withdrawals may go to.

import { bankCodeOf, withBankCode } from './bank-codes.js';
import { isCurrency } from './currency.js';
import { time } from './decimal.js';
import { confirmed } from './dialog.js';
import { h, notify } from './dom.js';
import { field, form } from './forms.js';
import { mailNote } from './people.js';
import { codeField, proof } from './second-factor.js';
import { t } from './texts.js';

const isGood = (entry) => Date.parse(entry.good_from) <= Date.now();

const problemOf = ({ problem }) => problem && h('span', { class: 'error' }, h('br'), problem.code === 'INVALID_BANK_CODE'
  ? t`This entry lacks a valid bank code. Remove it, and add it again with the code.`
  : t`This address cannot be paid. Remove it.`);

const bankCodeField = (asset) => (isCurrency(asset)
  ? [field('book-bank-code', bankCodeOf(asset).label, { required: false, spellcheck: 'false', dir: 'ltr' })] : []);

function payee(values) {
  const typed = { address: values['book-address'], holder: values['book-beneficiary'].trim(), code: values['book-bank-code'] ?? '' };
  if (typed.code.trim() && !typed.holder) {
    throw new Error(t`Enter the name of the bank account’s holder.`);
  }
  return withBankCode(bankCodeOf(values['address-asset']), typed);
}

export async function addressBook(profile, assets, ask, draw) {
  const book = await ask('GET', '/addresses');
  const told = async (answer) => {
    await draw();
    notify(mailNote(answer));
  };
  const add = async (values) => told(await ask('POST', '/addresses', {
    label: values['address-label'], asset: values['address-asset'], ...payee(values),
    ...await proof(profile, values['address-code']) }));
  const toggle = async (values) => {
    const answer = await ask('PUT', '/addresses', { on: !book.on, ...await proof(profile, values['book-code']) });
    await (book.on ? told(answer) : draw());
  };
  const remove = async (entry) => {
    if (!await confirmed(t`Remove “${entry.label}”?`, t`Remove`, t`If you add ${entry.address} again, its waiting time starts again.`)) {
      return;
    }
    try {
      await ask('DELETE', `/addresses/${entry.id}`);
      await draw();
    } catch (error) {
      notify(error.message, 'error');
    }
  };
  const bankCode = h('div', {}, ...bankCodeField(assets[0]));
  const chooseAsset = ({ target }) => bankCode.replaceChildren(...bankCodeField(target.value));
  const state = book.ends_at ? t`From ${time(book.ends_at)}, withdrawals can go to any address.`
    : book.on ? t`Withdrawals can go only to these addresses.` : t`Withdrawals can go to any address.`;
  return [
    h('p', { id: 'book-state' }, state),
    h('ul', {}, ...book.addresses.map((entry) => h('li', {},
      h('span', {}, `${entry.label}: ${entry.asset}`, h('br'), h('span', { class: 'hint' }, entry.address, entry.beneficiary ? `, ${entry.beneficiary}` : '', isGood(entry) ? '' : `, ${t`valid from ${time(entry.good_from)}`}`), problemOf(entry)),
      h('button', { type: 'button', class: 'small', 'aria-label': t`Remove ${entry.label}`, onclick: () => remove(entry) }, t`Remove`)))),
    h('details', {}, h('summary', {}, t`Add an address`), form(t`Add address`, add,
      field('address-label', t`Label`, { maxlength: 60 }),
      h('div', { class: 'field' }, h('label', { for: 'address-asset' }, t`Asset`),
        h('div', { class: 'control' }, h('select', { id: 'address-asset', name: 'address-asset', onchange: chooseAsset }, ...assets.map((asset) => h('option', { value: asset }, asset))))),
      field('book-address', t`Address or IBAN`, { maxlength: 64, spellcheck: 'false', autocomplete: 'off' }), bankCode,
      field('book-beneficiary', t`Beneficiary, for a bank account`, { required: false, maxlength: 140, dir: 'auto' }), codeField('address-code', profile))),
    !book.ends_at && h('details', {}, h('summary', {}, book.on ? t`Allow any address` : t`Allow only these addresses`),
      form(book.on ? t`Turn the address book off` : t`Turn the address book on`, toggle,
        h('p', {}, book.on ? t`This takes effect after the same waiting time as a new address.` : t`Then nobody who gets into your account can withdraw to a new address at once.`),
        codeField('book-code', profile))),
  ];
}
