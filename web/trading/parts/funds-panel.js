// Balances, and money on its way in and out.

import { isEmpty, listed } from '../balances.js';
import { cancelWithdrawal } from '../cancel-withdrawal.js';
import { assetColumn, balanceColumn } from '../columns.js';
import { money, text, units } from '../decimal.js';
import { deposit } from '../deposit.js';
import { Part, h, write } from '../dom.js';
import { go } from '../navigation.js';
import { asPayment, isInProgress, paymentColumns, paymentKey } from '../payments.js';
import { currencyOf, valueNow } from '../portfolio.js';
import { recall, remember } from '../store.js';
import { Table } from '../table.js';
import { t } from '../texts.js';
import { withdraw } from '../withdraw.js';

const ON_ITS_WAY_MS = 3_000;
const LATEST = 5;
const SHOWS_EMPTY = 'zero balances';
const NOTHING = { available: '0', held: '0', total: '0' };

const card = (id, title, tools, ...content) =>
  h('div', { id, class: 'card' }, h('div', { class: 'title' }, h('h3', {}, title), tools), ...content);

function paymentsCard(id, title, cancel, link) {
  const table = new Table(title, paymentColumns(cancel), paymentKey);
  const element = card(id, title, link, table.element);
  element.classList.add('cards');
  return { element, show(payments) {
    element.hidden = payments.length === 0;
    table.show(payments);
  } };
}

export class FundsPanel extends Part {
  /** The values when the page was opened. Rows sorted by the latest ones would change places under the pointer. */
  ranks = new Map();

  build() {
    const { account, market, session } = this;
    this.balances = new Table(t`Balances`, [assetColumn(market), balanceColumn(market, t`Available`, 'available'),
      balanceColumn(market, t`Held`, 'held'), balanceColumn(market, t`Total`, 'total'), { name: t`Value`, text: (row) => this.valueOf(row) },
      { build: ({ asset }) => this.actions(asset), variant: ({ asset }) => Boolean(this.marketOf(asset)) }], ({ asset }) => asset);
    this.balances.scrollWith(this.closest('.page'));
    this.search = h('input', { type: 'search', id: 'find-asset', 'aria-label': t`Find an asset`, placeholder: t`Find an asset`, oninput: () => this.later() });
    this.showsEmpty = h('input', { type: 'checkbox', id: 'zero-balances', checked: recall(SHOWS_EMPTY) === 'true', onchange: ({ target }) => {
      remember(SHOWS_EMPTY, String(target.checked));
      this.later();
    } });
    const tools = h('div', { class: 'tools' }, h('label', { class: 'check' }, this.showsEmpty, t`Show zero balances`), this.search);
    this.problem = h('p', { class: 'hint' });
    const cancel = (withdrawal) => cancelWithdrawal(this, withdrawal);
    this.pending = paymentsCard('pending-funds', t`In progress`, cancel);
    this.past = paymentsCard('past-funds', t`Deposits and withdrawals`, cancel, h('a', { href: '#/history/deposits' }, t`History`));
    this.append(this.pending.element, card('balances', t`Balances`, tools, this.balances.element, this.problem), this.past.element);
    this.watch(account, 'change funds');
    this.watch(market, 'ticker symbols assets');
    new ResizeObserver(() => this.notice()).observe(this);
    // The chain's confirmations are not told by themselves.
    setInterval(() => this.isSeen && session.isOpen && !account.subAccount && account.askFunds(), ON_ITS_WAY_MS);
  }

  /** No message announces a new or renamed asset, so the assets are loaded whenever this page is opened. */
  notice() {
    const wasSeen = this.isSeen;
    this.isSeen = this.offsetWidth > 0;
    if (this.isSeen && !wasSeen) {
      this.ranks.clear();
      this.market.loadAssets();
    }
    this.later();
  }

  actions(asset) {
    const button = (name, label, kind, onclick) => h('button', { type: 'button', class: `small ${kind}`, 'aria-label': label, onclick }, name);
    const trade = () => {
      go('trade');
      this.market.choose(this.marketOf(asset).symbol);
    };
    return [this.marketOf(asset) && button(t`Trade`, `${t`Trade`} ${asset}`, 'plain', trade),
      button(t`Deposit`, t`Deposit ${asset}`, 'pay', () => deposit(asset, this.api)),
      button(t`Withdraw`, t`Withdraw ${asset}`, 'pay', () => withdraw(asset, this))];
  }

  marketOf(asset) {
    const { symbols } = this.market;
    return symbols.get(`${asset}/${this.currency}`) ?? [...symbols.values()].find(({ base }) => base === asset);
  }

  valueOf({ value }) {
    return value === null ? '–' : `${money(text(value), this.currency)} ${this.currency}`;
  }

  draw() {
    const { account, market } = this;
    if (!this.isSeen) {
      return;
    }
    this.classList.toggle('sub-account', Boolean(account.subAccount));
    write(this.problem, account.subAccount ? t`A sub-account gets its funds by transfer from the master account.` : account.fundsProblem ?? '');
    this.currency = currencyOf(market.symbols);
    const assets = account.isKnown ? [...new Set([...account.balances.keys(), ...market.assets])] : [];
    const rows = assets.map((asset) => {
      const balance = account.balances.get(asset) ?? NOTHING;
      const value = isEmpty(balance) ? null : valueNow(units(balance.total), asset, market);
      this.ranks.set(asset, this.ranks.get(asset) ?? value);
      return { ...market.assetOf(asset), ...balance, value, rank: this.ranks.get(asset) };
    });
    this.showsEmpty.parentElement.hidden = rows.every(isEmpty) || !rows.some(isEmpty);
    this.balances.show(listed(rows, { search: this.search.value, showsEmpty: this.showsEmpty.checked }),
      account.isKnown ? t`No such asset.` : t`Loading…`);
    const payments = [...account.deposits, ...account.withdrawals].map(asPayment).sort((a, b) => (a.time < b.time ? 1 : -1));
    this.pending.show(payments.filter(isInProgress));
    this.past.show(payments.filter((payment) => !isInProgress(payment)).slice(0, LATEST));
  }
}
