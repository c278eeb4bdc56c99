// What happens to orders and money is told to their owner, whoever caused it: once, with a sound, and kept in a list.

import { Source, dismissWarnings, notify, warnUntilDismissed } from './dom.js';
import { show, showIn, text, units } from './decimal.js';
import { isEndedByExit, isStop, leftByStop } from './exits.js';
import { eraseAtLogOut, eraseIfLoggedOut } from './news-storage.js';
import { isBeingCancelled, isCancelled } from './payment-status.js';
import { signal } from './signals.js';
import { recallJson, remember } from './store.js';
import { t } from './texts.js';
import { TYPES } from './ticket-form.js';
import { priceDecimalsOf, reasonOf, traded, wording } from './ticket-words.js';

const TOGETHER_MS = 300;
/** More at once, as after a kill switch, are summed up. */
const MANY = 4;
const MAX_KEPT = 200;
const SAVED_MS = 1_000;
const BY_OWNER = ['user', 'mass_cancel'];
const WITHOUT_NEWS = ['mass_quote', 'oco', 'oto'];

export class News extends Source {
  /** Newest first: {id, time, message, kind}. */
  list = [];
  unread = 0;
  changes = new Map();
  /** The changes of the previous flush. */
  flushed = new Map();
  /** Orders as this page has already told of them. */
  told = new Map();
  /** Orders that their owner has cancelled on this page. */
  ended = new Set();
  asking = 0;

  constructor(account, session, market) {
    super();
    this.account = account;
    this.market = market;
    session.on('change', () => {
      if (!session.isOpen) {
        eraseIfLoggedOut();
      }
      dismissWarnings();
      this.open(null);
    });
    account.on('open', (number) => {
      this.open(number);
      eraseAtLogOut(this.place);
    });
    account.on('order', (change) => this.take(change));
    account.on('money', (move) => this.takeMoney(move));
    account.on('change', () => {
      this.saver ??= setTimeout(() => this.save(), SAVED_MS);
    });
    // The timer ends with the page.
    addEventListener('pagehide', () => this.save());
  }

  /** Whoever comes back hears what happened in between. */
  save() {
    this.saver = null;
    if (this.place && this.account.heard !== null) {
      // Changes that have not been reported yet must come again on the next visit.
      const heard = [...this.changes.values()].reduce((least, { order }) => Math.min(least, order.sequence - 1), this.account.heard);
      remember(`${this.place} heard`, heard);
    }
  }

  /** Each account has its own list, which outlives the page; null if nobody trades here. */
  open(number) {
    this.place = number && `news ${number}`;
    this.list = this.place ? recallJson(this.place, []) : [];
    this.account.heard = this.place && recallJson(`${this.place} heard`, null);
    this.unread = 0;
    this.changes.clear();
    this.told.clear();
    this.ended.clear();
    this.tell('change');
  }

  /**
   * What somebody does on this page is answered there: orders that were placed are no news, nor is the end of those that
   * were cancelled. What these traded until then is.
   */
  async own(asked, cancelled = []) {
    this.asking++;
    cancelled.forEach(({ order_id: id }) => this.ended.add(id));
    try {
      const answer = await asked;
      const placed = cancelled.length ? [] : answer.orders ?? [answer, ...answer.exits ?? []];
      // A stop that triggers on arrival may leave a quantity to warn of.
      placed.filter((order) => leftByStop(order) === 0n).forEach((order) => this.told.set(order.order_id, order));
      return answer;
    } catch (error) {
      cancelled.forEach(({ order_id: id }) => this.ended.delete(id));
      throw error;
    } finally {
      this.asking--;
    }
  }

  take({ before, order }) {
    const known = this.changes.get(order.order_id);
    this.changes.set(order.order_id, { before: known?.before ?? before, order, wasInactive: before?.waiting_for_entry && !order.triggered_at });
    this.timer ??= setTimeout(() => this.flush(), TOGETHER_MS);
  }

  flush() {
    this.timer = this.asking ? setTimeout(() => this.flush(), TOGETHER_MS) : null;
    if (this.timer) {
      return;
    }
    const changes = [...this.changes.values()];
    // What ended a stop arrives in separate messages, which this flush may be in the middle of.
    const early = new Set(changes.filter(({ order, hasWaited }) => !hasWaited && isStop(order) && order.cancel_reason === 'oco'));
    const found = changes.filter((change) => !early.has(change)).map((change) => this.newsOf(change)).filter(Boolean);
    const next = [...early].map((change) => [change.order.order_id, { ...change, hasWaited: true, partner: this.partnerOf(change.order) }]);
    this.flushed = this.changes;
    this.changes = new Map(next);
    this.timer = next.length > 0 ? setTimeout(() => this.flush(), TOGETHER_MS) : null;
    const kinds = new Map();
    found.filter(({ subject }) => !subject).forEach((news) => (kinds.get(news.sum) ?? kinds.set(news.sum, []).get(news.sum)).push(news));
    kinds.forEach((all, sum) => (all.length > MANY
      ? this.add({ ...all.at(-1), message: t`${all.length} orders in ${sum}.` }) : all.forEach((news) => this.add(news))));
    found.filter(({ subject }) => subject).slice(-MAX_KEPT).forEach((news) => this.add(news));
  }

  partnerOf({ linked_order_id: id }) {
    return (this.changes.get(id) ?? this.flushed.get(id))?.order;
  }

  /** What is new about an order, compared with what its owner knows; null if nothing. */
  newsOf({ before, order, partner, wasInactive }) {
    const told = this.told.get(order.order_id);
    const known = told ?? before ?? this.listed(order);
    const filled = units(order.filled_quantity) - units(known?.filled_quantity ?? '0');
    const isOver = order.status === 'cancelled' || order.status === 'expired';
    const isByOwner = BY_OWNER.includes(order.cancel_reason);
    const isOwnEnd = this.ended.has(order.order_id) && (isByOwner || order.cancel_reason === 'oco');
    const left = isByOwner || isOwnEnd || wasInactive ? 0n : leftByStop(order, this.partnerOf(order) ?? partner);
    const isNewEnd = isOver && known?.status !== order.status && !isOwnEnd && (left > 0n || isEndedByExit(order) || !WITHOUT_NEWS.includes(order.cancel_reason));
    if (isStop(order) && left === 0n) {
      dismissWarnings(order.order_id);
    }
    if (isOver || order.status === 'filled') {
      this.told.delete(order.order_id);
      this.ended.delete(order.order_id);
    } else if (told && filled >= 0n) {
      this.told.set(order.order_id, order);
    }
    const isFired = order.triggered_at && (known?.waiting_for_trigger || (left > 0n && !known?.triggered_at));
    if (filled <= 0n && !isNewEnd && !isFired) {
      return null;
    }
    const terms = this.market.termsOf(order.symbol) ?? { base: order.symbol };
    const what = wording({ quantity: order.quantity, price: order.price }, terms);
    const reason = reasonOf(order.status === 'expired' ? { cancel_reason: 'expired' } : order);
    const parts = [];
    if (isFired) {
      parts.push(t`${TYPES[order.type]?.name ?? order.type} triggered at ${show(order.stop_price, priceDecimalsOf(terms))}.`);
    }
    if (filled > 0n) {
      parts.push(traded(order, filled, terms));
    }
    if (isNewEnd) {
      parts.push(filled > 0n ? t`The rest was cancelled: ${reason}.`
        : order.side === 'buy' ? t`Your order to buy ${what} was cancelled: ${reason}.` : t`Your order to sell ${what} was cancelled: ${reason}.`);
    }
    if (left > 0n) {
      const rest = `${show(text(left))} ${terms.base}`;
      parts.push(isOver ? t`No stop protects the remaining ${rest}.` : t`The stop is still waiting to trade ${rest} within its price limit.`);
    }
    return { id: `${order.order_id} ${order.filled_quantity} ${order.status}`, time: order.updated_at, subject: left > 0n && order.order_id,
      sum: isNewEnd ? t`${order.symbol} cancelled: ${reason}` : t`${order.symbol} traded`, message: parts.join(' '), kind: isNewEnd || left > 0n ? 'warn' : 'done' };
  }

  /** What the list says of an order from before the page was opened. */
  listed(order) {
    const [, filled, status] = this.list.find(({ id }) => id.startsWith(`${order.order_id} `))?.id.split(' ') ?? [];
    return filled && { filled_quantity: filled, status };
  }

  takeMoney({ deposit, withdrawal, transfer }) {
    if (transfer) {
      const what = `${showIn(transfer.amount.replace('-', ''), transfer.asset)} ${transfer.asset}`;
      this.add({ id: `transfer ${transfer.transfer_id}`, time: new Date().toISOString(), kind: 'done',
        message: units(transfer.amount) > 0n ? t`A transfer of ${what} has arrived.` : t`A transfer of ${what} has left this account.` });
      return;
    }
    if (deposit) {
      this.add({ id: `deposit ${deposit.deposit_id}`, time: deposit.credited_at,
        message: t`Deposit of ${showIn(deposit.amount, deposit.asset)} ${deposit.asset} was credited.`, kind: 'done' });
      return;
    }
    const { withdrawal_id: id, amount, asset, address, status, reason } = withdrawal;
    const what = t`Withdrawal of ${showIn(amount, asset)} ${asset} to ${shortened(address)}`;
    if (isBeingCancelled(withdrawal)) {
      // The stream may have reported the outcome before the response arrived.
      if (!this.list.some((old) => old.id === `withdrawal ${id} failed` || old.id === `withdrawal ${id} completed`)) {
        this.add({ id: `withdrawal ${id} cancelling`, time: new Date().toISOString(), kind: 'warn',
          message: t`${what} is not cancelled yet. It may still be paid. The money returns once it is confirmed as unpaid.` });
      }
      return;
    }
    if (isCancelled(withdrawal)) {
      this.add({ id: `withdrawal ${id} ${status}`, time: withdrawal.ended_at, kind: 'done',
        message: t`${what} was cancelled. The money is back in your balance.` });
      return;
    }
    const messages = { pending: t`${what} was requested.`, sent: t`${what} was sent.`, completed: t`${what} was paid.`,
      failed: `${t`${what} failed. The money is back in your balance.`}${reason ? ` (${reason})` : ''}` };
    this.add({ id: `withdrawal ${id} ${status}`, time: withdrawal.ended_at ?? withdrawal.requested_at, message: messages[status] ?? `${what}: ${status}.`,
      kind: status === 'failed' ? 'error' : 'done' });
  }

  /** News with a `subject` stays on the screen until it is dismissed or outdated. */
  add({ id, time, message, kind, subject }) {
    if (this.list.some((old) => old.id === id)) {
      return;
    }
    // Another tab may have added to it.
    const others = (this.place ? recallJson(this.place, []) : this.list).filter((old) => old.id !== id);
    this.list = [{ id, time, message, kind }, ...others].slice(0, MAX_KEPT);
    this.unread++;
    if (this.place) {
      remember(this.place, JSON.stringify(this.list));
    }
    if (subject) {
      warnUntilDismissed(subject, message);
    } else {
      notify(message, kind);
    }
    signal({ id, message, kind });
    this.tell('change');
  }

  read() {
    this.unread = 0;
    this.tell('change');
  }
}

const shortened = (address) => address.replace(/^(.{8}).{6,}(.{6})$/, '$1…$2');
