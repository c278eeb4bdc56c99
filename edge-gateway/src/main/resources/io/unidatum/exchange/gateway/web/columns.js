// What the tables say of orders, fills and money.

import { money, show, signed, time, toneOf } from './decimal.js';
import { t } from './texts.js';
import { TYPES } from './ticket-form.js';
import { reasonOf } from './ticket-words.js';

export const SIDES = { buy: t`Buy`, sell: t`Sell` };
export const KINDS = { deposit: t`Deposit`, withdrawal: t`Withdrawal`, transfer: t`Transfer`, adjustment: t`Adjustment`, trade: t`Fill`, fee: t`Fee` };
const ENDS = { filled: t`Filled`, expired: t`Expired` };
const ROLES = { maker: t`Maker`, taker: t`Taker` };

const quoteOf = ({ symbol }) => symbol.split('/')[1];

export const words = (name, text, more) => ({ name, text, isWords: true, ...more });
export const when = (field) => words(t`Time`, (item) => time(item[field]), { tone: () => 'hint' });
const number = (name, field) => ({ name, text: (item) => show(item[field]) });
const worth = (name, field) => ({ name, text: (item) => `${money(item[field], quoteOf(item))} ${quoteOf(item)}`, exact: (item) => show(item[field]) });
const gain = (name, field) => ({ ...worth(name, field), text: (item) => `${signed(item[field], quoteOf(item))} ${quoteOf(item)}`, tone: (item) => toneOf(item[field]) });

/** Rebates are small, so they keep all their digits. */
const FEE = { ...worth(t`Fee`, 'fee'), tone: ({ fee }) => (toneOf(fee) === 'down' ? 'up' : ''),
  text: (item) => (toneOf(item.fee) === 'down' ? t`${rebateOf(item)} rebate` : worth('', 'fee').text(item)) };
const rebateOf = (item) => `${show(item.fee.slice(1))} ${quoteOf(item)}`;
const isRebate = ({ kind, amount }) => kind === 'fee' && toneOf(amount) === 'up';

const tie = ({ entry_order_id: entry, linked_order_id: other }) => (entry ? ` (${t`exit of ${entry}`})` : other ? ' (OCO)' : '');

const MARKET = words(t`Market`, ({ symbol }) => symbol);
const SIDE = words(t`Side`, ({ side }) => SIDES[side], { tone: ({ side }) => (side === 'buy' ? 'up' : 'down') });
const TYPE = words(t`Type`, (order) => `${TYPES[order.type]?.name ?? order.type}${tie(order)}, ${order.time_in_force}`);
const PRICE = { name: t`Price`, text: ({ price }) => (price ? show(price) : t`market`) };
const QUANTITY = number(t`Quantity`, 'quantity');

export const OPEN_ORDERS = [when('created_at'), MARKET, SIDE, TYPE, PRICE,
  { name: t`Trigger`, text: (order) => (order.trailing_offset ?? order.trailing_bps ? t`${show(order.stop_price)}, trailing` : show(order.stop_price)) },
  QUANTITY, number(t`Filled`, 'filled_quantity')];

export const CLOSED_ORDERS = [when('updated_at'), MARKET, SIDE, TYPE, PRICE, number(t`Average`, 'average_price'),
  { name: t`Filled`, text: (order) => t`${show(order.filled_quantity)} of ${show(order.quantity)}` }, FEE,
  words(t`Status`, (order) => ENDS[order.status] ?? t`Cancelled: ${reasonOf(order)}`)];

export const FILLS = [when('time'), MARKET, SIDE, PRICE, QUANTITY, worth(t`Value`, 'quote_quantity'), FEE,
  words(t`Role`, ({ role }) => ROLES[role])];

export const ENTRIES = [when('time'), words(t`Type`, (entry) => (isRebate(entry) ? t`Maker rebate` : KINDS[entry.kind] ?? entry.kind)), words(t`Asset`, ({ asset }) => asset),
  { name: t`Amount`, text: (entry) => (isRebate(entry) ? `+${show(entry.amount)}` : signed(entry.amount, entry.asset)),
    exact: ({ amount }) => show(amount), tone: ({ amount }) => toneOf(amount) },
  words(t`Details`, (entry) => entry.symbol ?? entry.reason ?? entry.withdrawal_id ?? entry.transfer_id ?? entry.deposit_id?.slice(0, 16) ?? '–')];

export const POSITIONS = [MARKET, QUANTITY, number(t`Entry price`, 'entry'), number(t`Last price`, 'last_price'),
  gain(t`Unrealised P&L`, 'unrealised_pnl'), gain(t`Realised P&L`, 'realised_pnl')];
