// Balances, and money on its way in and out.

import { KINDS, when, words } from '../columns.js';
import { money, show, text, units } from '../decimal.js';
import { deposit } from '../deposit.js';
import { Part, copy, h, write } from '../dom.js';
import { yearFiles } from '../download.js';
import { currencyOf, valueNow } from '../portfolio.js';
import { Table } from '../table.js';
import { t } from '../texts.js';
import { withdraw } from '../withdraw.js';

const ON_ITS_WAY_MS = 3_000;
const FILES = { fills: t`Fills`, deposits: t`Deposits`, withdrawals: t`Withdrawals`, statement: t`Ledger` };
const STATES = { pending: t`pending`, credited: t`credited`, unclaimed: t`unclaimed`, sent: t`sent`, completed: t`completed`, failed: t`failed` };

const ASSET = words(t`Asset`, ({ asset }) => asset);
const share = (name, field) => ({ name, text: (balance) => money(balance[field], balance.asset), exact: (balance) => show(balance[field]) });
const shortened = (id) => (id.length > 16 ? `${id.slice(0, 8)}…${id.slice(-6)}` : id);
const MOVES = [when('at'), words(t`Type`, ({ kind }) => KINDS[kind]), { name: t`Amount`, text: (move) => `${show(move.amount)} ${move.asset}` },
  words(t`Network`, ({ network }) => network ?? '–'), words(t`Status`, stateOf, { link: (move) => move.transaction_url }),
  words(t`Transaction`, ({ transaction_id: id }) => shortened(id ?? '–')), { build: ({ transaction_id: id }) => (id ? [copyButton(id)] : []) },
  words(t`Address`, ({ address }) => address ?? '–')];

const isInProgress = ({ status }) => status === 'pending' || status === 'sent';

function copyButton(transaction) {
  // Without https, copying needs the whole text in the page.
  const whole = h('span', { class: 'hidden' }, transaction);
  return h('button', { type: 'button', class: 'small plain copy', title: transaction, onclick: () => copy(transaction, whole) }, t`Copy`, whole);
}

function movesSection(id, title) {
  // A row is built again when its transaction appears or is replaced.
  const table = new Table(title, MOVES, (move) => `${move.key} ${move.transaction_id}`);
  const element = h('div', { id }, h('h2', {}, title), table.element);
  return { element, show(moves) {
    element.hidden = moves.length === 0;
    table.show(moves);
  } };
}

export class FundsPanel extends Part {
  build() {
    const button = (name, label, onclick) => h('button', { type: 'button', class: 'small plain', 'aria-label': label, onclick }, name);
    const actions = ({ asset }) => [button(t`Deposit`, t`Deposit ${asset}`, () => deposit(asset, this.api)), button(t`Withdraw`, t`Withdraw ${asset}`, () => withdraw(asset, this))];
    this.balances = new Table(t`Balances`, [ASSET, share(t`Available`, 'available'), share(t`Held`, 'held'), share(t`Total`, 'total'),
      { name: t`Value`, text: ({ value }) => value }, { build: actions }], ({ asset }) => asset);
    this.pending = movesSection('pending-funds', t`In progress`);
    this.moves = movesSection('past-funds', t`Deposits and withdrawals`);
    this.problem = h('p', { class: 'hint' });
    this.records = yearFiles(this.session, FILES);
    this.pending.element.append(h('h2', {}, t`Balances`));
    this.append(this.pending.element, this.balances.element, this.problem, this.moves.element, this.records);
    this.watch(this.account, 'change funds');
    this.watch(this.session, 'change');
    this.watch(this.market, 'ticker');
    new ResizeObserver(() => this.later()).observe(this);
    // The chain's confirmations are not told by themselves.
    setInterval(() => this.offsetWidth > 0 && this.session.isOpen && !this.account.subAccount && this.account.askFunds(), ON_ITS_WAY_MS);
  }

  draw() {
    const { account, market, session } = this;
    if (this.parentElement.hidden) {
      return;
    }
    this.records.hidden = !session.isOpen;
    this.classList.toggle('sub-account', Boolean(account.subAccount));
    write(this.problem, account.subAccount ? t`A sub-account gets its funds by transfer from the master account.` : account.fundsProblem ?? '');
    const currency = currencyOf(market.symbols);
    // A new account has no balance yet, and needs a way to its first deposit.
    const assets = account.isKnown ? [...new Set([...account.balances.keys(), ...market.assets])] : [];
    const isEmpty = (asset) => units(account.balances.get(asset)?.total ?? '0') === 0n;
    assets.sort((one, other) => isEmpty(one) - isEmpty(other));
    this.balances.show(assets.map((asset) => {
      const balance = account.balances.get(asset) ?? { asset, available: '0', held: '0', total: '0' };
      const value = valueNow(units(balance.total), asset, market);
      return { ...balance, value: value === null ? '–' : `${money(text(value), currency)} ${currency}` };
    }), session.isOpen ? t`Loading…` : t`Start trading to see yours here.`);
    const moves = [
      ...account.deposits.map((one) => ({ ...one, key: `in ${one.deposit_id}`, kind: 'deposit', at: one.seen_at ?? one.credited_at })),
      ...account.withdrawals.map((one) => ({ ...one, key: `out ${one.withdrawal_id}`, kind: 'withdrawal', at: one.requested_at })),
    ].sort((a, b) => (a.at < b.at ? 1 : -1));
    this.pending.show(moves.filter(isInProgress));
    this.moves.show(moves.filter((move) => !isInProgress(move)));
  }
}

function stateOf(move) {
  const state = STATES[move.status] ?? move.status;
  if (move.reason) {
    return `${state}: ${move.reason}`;
  }
  if (move.status !== 'pending' || move.confirmations === undefined) {
    return state;
  }
  if (move.required_confirmations) {
    return t`pending, ${move.confirmations} of ${move.required_confirmations} confirmations`;
  }
  return move.confirmations ? t`pending until the network calls it final` : t`pending, in no block yet`;
}
