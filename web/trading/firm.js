// A master account with its sub-accounts: their balances, transfers between them, and one statement over all.

import { decimalsOf, editable, read, showIn, text, time, units } from './decimal.js';
import { h, notify, write } from './dom.js';
import { yearFiles } from './download.js';
import { field, form, list } from './forms.js';
import { dialog } from './dialog.js';
import { nameField, showSubAccount } from './sub-account.js';
import { t } from './texts.js';

const BASE = '/api/v1/account';
const LATEST = 10;

export async function showFirm(page) {
  const { api, market, session } = page;
  const members = h('ul', { id: 'firm' });
  const latest = h('div', { class: 'profile', id: 'transfers' });
  let accounts = [];
  const nameOf = (id) => accounts.find(({ account }) => account === id)?.name ?? id;
  /** Shows how things are after the change with this sequence. */
  const draw = async ({ sequence = 0 } = {}) => {
    const ask = (path) => api.get(`${BASE}/${path}min_sequence=${sequence}`);
    const [firm, { balances }] = await Promise.all([ask('sub-accounts?'), ask('balance?')]);
    accounts = [{ account: firm.account, name: t`Master account`, balances }, ...firm.sub_accounts];
    members.replaceChildren(...accounts.map((each, index) => member(each, index > 0 && (() => showSubAccount(page, each, draw)))));
    transfer.offer(accounts);
    shared.hidden = accounts.length === 1;
    // The ledger may be late or away, which holds up nothing else here.
    ask(`transfers?limit=${LATEST}&`).then(({ transfers }) => latest.replaceChildren(transferList(transfers, nameOf)),
      () => latest.replaceChildren(h('p', { class: 'hint' }, t`The history cannot be loaded right now.`)));
  };
  const create = async (values, fields) => {
    const made = await api.post(`${BASE}/sub-accounts`, { name: values['sub-name'].trim() });
    fields.reset();
    await draw(made);
  };
  const transfer = transferForm(api, market, nameOf, draw);
  const shared = h('div', { class: 'profile' }, h('h3', {}, t`Transfer funds`), transfer.element, h('h3', {}, t`Latest transfers`), latest,
    yearFiles(session, { statement: t`Statement of all accounts`, fills: t`Fills` }, { firm: true }));
  const adding = h('details', { id: 'new-sub-account' }, h('summary', {}, t`Create a sub-account`), form(t`Create sub-account`, create, nameField('sub-name')));
  try {
    await Promise.all([draw(), market.loadAssets()]);
    adding.open = shared.hidden;
    dialog(t`Sub-accounts`, h('div', { class: 'profile' },
      h('p', { class: 'hint' }, t`Each sub-account has its own balances, orders, API keys and limits. Only the master account deposits and withdraws.`),
      members, adding, shared));
  } catch (error) {
    notify(error.message, 'error');
  }
}

function member({ account, name, status, balances }, manage) {
  const funds = balances.filter(({ total }) => units(total) !== 0n).map(({ asset, total }) => `${showIn(total, asset)} ${asset}`);
  return h('li', {},
    h('span', {}, h('bdi', {}, name), ' ', h('span', { class: 'hint' }, account), status === 'blocked' && h('span', { class: 'error' }, ` ${t`blocked`}`), h('br'),
      h('bdi', { class: 'hint' }, funds.join(' · ') || t`No funds`)),
    manage && h('button', { type: 'button', class: 'small', 'data-account': account, 'aria-label': t`Manage ${name}`, onclick: manage }, t`Manage`));
}

const transferList = (transfers, nameOf) => (transfers.length === 0 ? h('p', { class: 'hint' }, t`None.`) : h('ul', {}, ...transfers.map((each) =>
  h('li', {}, h('span', {}, moved(each, nameOf)), h('span', { class: 'hint' }, time(each.time))))));

const moved = ({ amount, asset, from_account: from, to_account: to }, nameOf) => t`${showIn(amount, asset)} ${asset} from ${nameOf(from)} to ${nameOf(to)}`;

/** The form keeps what is chosen in it when `offer` brings new accounts or balances. */
function transferForm(api, market, nameOf, draw) {
  const { assets } = market;
  let accounts = [];
  const available = () => accounts.find(({ account }) => account === from.value)?.balances.find((each) => each.asset === asset.value)?.available ?? '0';
  const follow = () => write(hint, `${t`Available`}: ${showIn(available(), asset.value)} ${asset.value}`);
  const fail = (error) => {
    if (error.code !== 'IN_DOUBT') {
      throw error;
    }
    // Another click would be another transfer.
    amount.value = '';
    draw().catch(() => undefined);
    throw new Error(t`The exchange did not respond in time. The transfer may have been made: check the balances before you try again.`);
  };
  const send = async () => {
    write(done, '');
    if (from.value === to.value) {
      throw new Error(t`Choose two different accounts.`);
    }
    const size = read(amount.value);
    if (size === 0n) {
      throw new Error(t`Enter a number above 0.`);
    }
    const { decimals } = market.assetOf(asset.value);
    if (decimalsOf(text(size)) > decimals && size !== units(available())) {
      throw new Error(t`Enter at most ${decimals} decimals of ${asset.value}, or transfer the whole available balance.`);
    }
    const made = await api.post(`${BASE}/transfers`, { from_account: from.value, to_account: to.value, asset: asset.value, amount: text(size) }).catch(fail);
    amount.value = '';
    write(done, t`Transferred: ${moved(made, nameOf)}.`);
    await draw(made);
  };
  const hint = h('p', { class: 'hint', id: 'transfer-available' });
  const done = h('p', { class: 'up', role: 'status' });
  const takeAll = h('button', { type: 'button', id: 'transfer-all', onclick: () => (amount.value = editable(text(units(available())))) }, t`Max`);
  const element = form(t`Transfer now`, send,
    h('div', { class: 'pair' }, list('transfer-from', t`From`, {}, '', follow), list('transfer-to', t`To`, {})),
    h('div', { class: 'pair' }, list('transfer-asset', t`Asset`, Object.fromEntries(assets.map((each) => [each, each])), assets[0], follow),
      field('transfer-amount', t`Amount`, { inputmode: 'decimal', autocomplete: 'off', 'aria-describedby': hint.id })), hint, done);
  const [from, to, asset, amount] = element.elements;
  amount.after(takeAll);
  element.id = 'transfer';
  return { element, offer(all) {
    const isFirst = accounts.length < 2;
    accounts = all;
    [from, to].forEach((select, index) => {
      const chosen = isFirst ? all[index]?.account : select.value;
      select.replaceChildren(...all.map(({ account, name }) => h('option', { value: account, selected: account === chosen }, name)));
    });
    follow();
  } };
}
