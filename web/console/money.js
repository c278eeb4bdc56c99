// Withdrawals that are not paid yet, and money that waits for a second person.

import { h } from '../dom.js';
import { offer } from './actions.js';
import { seesCustomers } from './ask.js';
import { live } from './live.js';
import { accountLink, ageOf, amount, button, copyable, hint, label, linked, menu, section, table } from './table.js';
import { approvals, verdicts } from './waiting.js';

export const endings = ({ id, asset }) => [offer('Mark as paid', 'end-withdrawal', { ID: id, '--completed': '' }, { about: { ASSET: asset } }),
  offer('Mark as not paid', 'end-withdrawal', { ID: id, '--failed': 'true' }, { only: [] })];

const open = (rows) => table('Withdrawals', ['Withdrawal', 'Account', '#Amount', '#Fee', 'Pay to', 'Requested', ''], rows.map((row) => [
  row.id, accountLink(row.account), amount(row.amount, row.asset), amount(row.fee), [copyable(row.beneficiary), copyable(row.address)], ageOf(row.requested), menu(`withdrawal ${row.id}`, ...endings(row))]));

const checked = ({ checks }) => table('Checks', ['Check', 'State', 'Decided by', 'About', ''], checks.filter(({ what }) => what !== 'customer').map((row) => [
  `${row.what} ${row.which.slice(0, 12)}`, label(row.state), row.by, linked(row.about), menu(`check of ${row.what} ${row.which}`, ...verdicts(row))]));

const paused = ({ checks }) => {
  const ids = checks.filter(({ what, state }) => what === 'withdrawal' && state === 'paused').map(({ which }) => which);
  return ids.length > 0 && h('p', { role: 'alert' }, label('paused', 'stop'), ` Do not pay these withdrawals: ${ids.join(', ')}.`);
};

const instructions = (answer) => table('Deposit instructions', ['Asset', 'Customers see', 'Changed', ''], answer['deposit-instructions'].map(({ asset, text, author, time }) => [
  asset, h('pre', {}, text), [ageOf(time), hint(author)], menu(`instructions of ${asset}`, offer('Change', 'deposit-instructions', { ASSET: asset, '--text': '' }, { start: { '--text': text } }),
    offer('Remove', 'deposit-instructions', { ASSET: asset, '--remove': 'true' }))]), 'None: customers can deposit only on networks.');

export const money = () => [
  section('Waiting for approval', h('div', { class: 'waiting' }, approvals(), h('p', { class: 'nothing' }, 'Nothing waits.'))),
  section(['Open withdrawals', button(offer('Import payments', 'import')), button(offer('Book a deposit', 'deposit')), button(offer('Correct a balance', 'adjust'))], seesCustomers() && live('checks', paused), live('withdrawals', open)),
  seesCustomers() && section('Checks of withdrawals and deposits', live('checks', checked)),
  section(['Deposit instructions', button(offer('Set instructions', 'deposit-instructions', { '--text': '' }))], live('deposit-instructions', instructions)),
];
