// Balances, and money on its way in and out.

import { Part, h, notify, reconcile, write } from '../dom.js';
import { show, time } from '../decimal.js';
import { deposit } from '../deposit.js';
import { FILES, download, startOf } from '../download.js';
import { withdraw } from '../withdraw.js';

const ON_ITS_WAY_MS = 3_000;
const YEARS = 6;
const AMOUNTS = ['Available', 'Held', 'Total'];
const MOVES = ['Time', 'Type', 'Amount', 'Status', 'Address'];

export class FundsPanel extends Part {
  build() {
    const table = (heads, rows) => h('table', {}, h('thead', {}, h('tr', {}, ...heads.map((name) => (name ? h('th', { scope: 'col' }, name) : h('td'))))), rows);
    this.balances = h('tbody');
    this.moves = h('tbody');
    this.problem = h('p', { class: 'hint' });
    this.movesTable = table(MOVES, this.moves);
    this.append(table(['Asset', ...AMOUNTS, ''], this.balances), this.problem, this.movesTable, this.files());
    this.watch(this.account, 'change funds');
    this.watch(this.session, 'change');
    // The chain's confirmations are not told by themselves.
    setInterval(() => this.offsetWidth > 0 && this.session.isOpen && this.account.askFunds(), ON_ITS_WAY_MS);
  }

  draw() {
    const { account } = this;
    this.records.hidden = !this.session.isOpen;
    write(this.problem, this.session.isOpen ? account.fundsProblem ?? '' : 'Start trading to see your balances here.');
    reconcile(this.balances, [...account.balances.values()], ({ asset }) => asset, ({ asset }) => this.balance(asset), (row, balance) => {
      [balance.available, balance.held, balance.total].forEach((amount, index) => write(row.cells[index + 1], show(amount)));
    });
    const moves = [
      ...account.deposits.map((one) => ({ ...one, key: `in ${one.deposit_id}`, what: 'Deposit', at: one.seen_at ?? one.credited_at })),
      ...account.withdrawals.map((withdrawal) => ({ ...withdrawal, key: `out ${withdrawal.withdrawal_id}`, what: 'Withdrawal', at: withdrawal.requested_at })),
    ].sort((a, b) => (a.at < b.at ? 1 : -1));
    this.movesTable.hidden = moves.length === 0;
    reconcile(this.moves, moves, ({ key }) => key, () => h('tr', {}, ...MOVES.map((name) => h('td', { 'data-name': name }, h('a', { target: '_blank', rel: 'noreferrer' })))), (row, move) => {
      [time(move.at), move.what, `${show(move.amount)} ${move.asset}${move.network ? ` on ${move.network}` : ''}`, stateOf(move), move.address ?? '–']
        .forEach((value, index) => write(row.cells[index].firstChild, value));
      // Without an address of its own it is only text.
      row.cells[MOVES.indexOf('Status')].firstChild.toggleAttribute('href', Boolean(move.transaction_url));
      if (move.transaction_url) {
        row.cells[MOVES.indexOf('Status')].firstChild.href = move.transaction_url;
      }
    });
  }

  /** A year's files for tax returns. */
  files() {
    const now = new Date().getFullYear();
    const year = h('select', { 'aria-label': 'Year' }, ...Array.from({ length: YEARS }, (_, ago) => h('option', {}, now - ago)));
    const save = async ({ target }, file) => {
      target.disabled = true;
      const days = { from: startOf(`${year.value}-01-01`), to: startOf(`${Number(year.value) + 1}-01-01`) };
      await download(this.session, file, days, `${file}-${year.value}`).catch((error) => notify(`No file: ${error.message}`, 'error'));
      target.disabled = false;
    };
    this.records = h('div', { class: 'buttons' }, 'CSV files of', year,
      ...Object.entries(FILES).map(([file, name]) => h('button', { type: 'button', class: 'small', onclick: (event) => save(event, file) }, name)));
    return this.records;
  }

  balance(asset) {
    return h('tr', {}, h('th', { scope: 'row' }, asset),
      ...AMOUNTS.map((name) => h('td', { 'data-name': name })), h('td', {},
      h('button', { type: 'button', class: 'small', 'aria-label': `Deposit ${asset}`, onclick: () => deposit(asset, this.api) }, 'Deposit'),
      h('button', { type: 'button', class: 'small', 'aria-label': `Withdraw ${asset}`, onclick: () => withdraw(asset, this) }, 'Withdraw')));
  }
}

function stateOf(move) {
  if (move.reason) {
    return `${move.status}: ${move.reason}`;
  }
  if (move.status !== 'pending' || move.confirmations === undefined) {
    return move.status;
  }
  if (move.required_confirmations) {
    return `pending, ${move.confirmations} of ${move.required_confirmations} confirmations`;
  }
  return move.confirmations ? 'pending until the network calls it final' : 'pending, in no block yet';
}
