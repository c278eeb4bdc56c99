// Withdrawals that are not paid yet, and money that waits for a second person.

import { h } from '../dom.js';
import { offer } from './actions.js';
import { seesCustomers } from './ask.js';
import { live } from './live.js';
import { accountLink, ageOf, amount, button, capital, checkSubject, copyable, figure, hint, label, menu, section, table } from './table.js';
import { approvals, verdicts } from './waiting.js';

export const endings = ({ id, asset, ending = 'may-be-paid' }) => [
  ['may-be-paid', 'never-payable'].includes(ending) && offer('Mark as paid', 'end-withdrawal', { ID: id, '--completed': '' }, { about: { ASSET: asset }, only: ['--network-fee', '--shared-reference'] }),
  ending === 'may-be-paid' && offer('Mark as not paid', 'end-withdrawal', { ID: id, '--failed': 'true', '--unpaid': 'true' }, { only: [] }),
  ['may-be-paid', 'never-payable', 'by-adapter'].includes(ending) && offer('Stop and refund', 'end-withdrawal', { ID: id, '--failed': 'true' }, { only: [] })].filter(Boolean);

const HEADS = ['Withdrawal', 'Account', '#Amount', '#Fee', 'Pay to', 'Requested'];

const cells = (row) => [[row.id, row.ending === 'may-be-paid' && hint('May have been paid')], accountLink(row.account), amount(row.amount, row.asset), figure(row.fee, row.asset), [copyable(row.beneficiary), copyable(row.address)], ageOf(row.requested)];

const actionsOf = (row) => endings(row).length > 0 && menu(`withdrawal ${row.id}`, ...endings(row));

const payable = (rows) => h('div', { id: 'payable', class: 'stack' }, h('h3', {}, 'Payable'),
  rows.length > 0 && hint('Look for each one on your bank’s statement before you pay or refund it. Leave those that your custodian pays.'),
  table('Payable withdrawals', [...HEADS, ''], rows.map((row) => [...cells(row), actionsOf(row)])));

const unpayable = (rows) => rows.length > 0 && h('div', { id: 'unpayable', class: 'stack' }, h('h3', {}, 'Do not pay'),
  table('Withdrawals that must not be paid', [...HEADS, 'Why not', ''], rows.map((row) => [...cells(row), row.obstacles.map((text) => h('div', {}, capital(text))), actionsOf(row)])));

const open = (rows) => (rows.length === 0 ? hint('None.') : [payable(rows.filter((row) => row.payable)), unpayable(rows.filter((row) => !row.payable))]);

const checked = ({ checks }) => table('Checks', ['Check', 'State', 'Decided by', 'About', ''], checks.filter(({ what }) => what !== 'customer').map((row) => [
  `${row.what} ${row.which.slice(0, 12)}`, label(row.state), row.by, checkSubject(row.about), menu(`check of ${row.what} ${row.which}`, ...verdicts(row))]));

const instructions = (answer) => table('Deposit instructions', ['Asset', 'Customers see', 'Changed', ''], answer['deposit-instructions'].map(({ asset, text, author, time }) => [
  asset, h('pre', {}, text), [ageOf(time), hint(author)], menu(`instructions of ${asset}`, offer('Change', 'deposit-instructions', { ASSET: asset, '--text': '' }, { start: { '--text': text } }),
    offer('Remove', 'deposit-instructions', { ASSET: asset, '--remove': 'true' }))]), 'None: customers can deposit only on networks.');

export const money = () => [
  section('Waiting for approval', h('div', { class: 'waiting' }, approvals(), h('p', { class: 'nothing' }, 'Nothing waits.'))),
  section(['Open withdrawals', button(offer('Import payments', 'import')), button(offer('Book a deposit', 'deposit')), button(offer('Correct a balance', 'adjust'))], live('withdrawals', open)),
  seesCustomers() && section('Checks of withdrawals and deposits', live('checks', checked)),
  section(['Deposit instructions', button(offer('Set instructions', 'deposit-instructions', { '--text': '' }))], live('deposit-instructions', instructions)),
];
