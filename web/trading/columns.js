// What the tables say of orders, fills and money.

import { amountNodes, changeNodes } from './amount-cell.js';
import { assetLabel } from './asset-label.js';
import { round, show, showIn, signed, text, time, toneOf, units } from './decimal.js';
import { h } from './dom.js';
import { entryDetails } from './entry-details.js';
import { termsInWords } from './order-terms.js';
import { t } from './texts.js';
import { reasonOf, typeName } from './ticket-words.js';

export const SIDES = { buy: t`Buy`, sell: t`Sell` };
export const KINDS = { deposit: t`noun|Deposit`, withdrawal: t`Withdrawal`, transfer: t`Transfer`, adjustment: t`Adjustment`, trade: t`Fill`, fee: t`Fee` };
const AVERAGE_DIGITS = 6;
const ENDS = { filled: t`Filled`, expired: t`Expired` };
const ROLES = { maker: t`Maker`, taker: t`Taker` };

const quoteOf = ({ symbol }) => symbol.split('/')[1];

export const words = (name, text, more) => ({ name, text, isWords: true, ...more });
export const when = (field) => words(t`Time`, (item) => time(item[field]), { tone: () => 'hint' });
const number = (name, field) => ({ name, text: (item) => show(item[field]) });
const worth = (name, field) => ({ name, text: (item) => `${showIn(item[field], quoteOf(item))} ${quoteOf(item)}`,
  nodes: (item) => (item[field] ? [...amountNodes(item[field], { asset: quoteOf(item) }), ` ${quoteOf(item)}`] : ['–']) });
const gain = (name, field) => ({ name, text: (item) => `${signed(item[field], quoteOf(item))} ${quoteOf(item)}`, tone: (item) => toneOf(item[field]),
  exact: (item) => show(item[field]) });

const FEE = { ...worth(t`Fee`, 'fee'),
  nodes: (item) => (toneOf(item.fee) === 'down' ? [h('span', { class: 'up' }, t`${rebateOf(item)} rebate`)] : worth('', 'fee').nodes(item)) };
const rebateOf = (item) => `${showIn(item.fee.slice(1), quoteOf(item))} ${quoteOf(item)}`;
const isRebate = ({ kind, amount }) => kind === 'fee' && toneOf(amount) === 'up';

const MARKET = words(t`Market`, ({ symbol }) => symbol);
const SIDE = words(t`Side`, ({ side }) => SIDES[side], { tone: ({ side }) => (side === 'buy' ? 'up' : 'down') });
const QUANTITY = number(t`Quantity`, 'quantity');
const ORDER = { name: t`Order`, text: (item) => item.order_id, tone: () => 'hint' };

/** Prices have at least the decimals of their market's tick. Older ones may have more, because the tick can change. */
function price(market, name, field, absent = '–') {
  return { name, text: (item) => (item[field] ? show(item[field], market.termsOf(item.symbol)?.priceDecimals) : absent) };
}

function average(market) {
  const format = ({ symbol, average_price: exact }) => {
    const decimals = market.termsOf(symbol)?.priceDecimals ?? 0;
    return show(text(round(units(exact), Math.max(decimals, AVERAGE_DIGITS - exact.split('.')[0].length))), decimals);
  };
  return { name: t`Average`, text: (order) => (order.average_price ? format(order) : '–'),
    exact: (order) => order.average_price && show(order.average_price) };
}

export const assetColumn = (market) => words(t`Asset`, ({ asset }) => `${asset} ${market.assetOf(asset).name}`,
  { nodes: ({ asset }) => [assetLabel(market.assetOf(asset))] });

/** Digits beyond the asset's decimals are dimmed, never dropped. */
export function balanceColumn(market, name, field) {
  return { name, text: (item) => `${item[field]} ${market.assetOf(item.asset).decimals}`, nodes: (item) => amountNodes(item[field], market.assetOf(item.asset)) };
}

const limit = (market) => price(market, t`Price`, 'price', t`market`);

const trigger = (market) => price(market, t`Trigger`, 'stop_price');
const termsOf = (market, order) => termsInWords(order, market.termsOf(order.symbol)?.priceDecimals);

const OPEN_TYPE = words(t`Type`, (order) => [typeName(order), order.waiting_for_entry && t`inactive`, order.triggered_at && t`triggered`].filter(Boolean).join(' · '), {
  tone: (order) => (order.waiting_for_entry ? 'hint' : order.triggered_at ? 'caution' : ''),
  exact: (order) => (order.waiting_for_entry ? t`Becomes active when order ${order.entry_order_id} fills.` : null) });

/** A panel of medium width shows each pair of these columns in one, on two lines. */
export const openOrderColumns = (market) => [when('created_at'), { ...ORDER, isWords: true }, MARKET, SIDE,
  OPEN_TYPE, words(t`Terms`, (order) => termsOf(market, order).join(' · '), { tone: () => 'hint', isLong: true }),
  limit(market), trigger(market), QUANTITY, number(t`Filled`, 'filled_quantity')];

export const closedOrderColumns = (market) => [when('updated_at'), MARKET, SIDE,
  words(t`Type`, (order) => [typeName(order), ...termsOf(market, order)].join(', '), { isLong: true }), limit(market), trigger(market), average(market),
  { name: t`Filled`, text: (order) => t`${show(order.filled_quantity)} of ${show(order.quantity)}` }, FEE, ORDER,
  words(t`Status`, (order) => ENDS[order.status] ?? t`Cancelled: ${reasonOf(order)}`, { isLong: true })];

export const fillColumns = (market) => [when('time'), MARKET, SIDE, limit(market), QUANTITY, worth(t`Value`, 'quote_quantity'), FEE,
  words(t`Role`, ({ role }) => ROLES[role]), ORDER];

export const entryKind = (entry) => (isRebate(entry) ? t`Maker rebate` : KINDS[entry.kind] ?? entry.kind);

export const ENTRIES = [when('time'), words(t`Type`, entryKind), words(t`Asset`, ({ asset }) => asset),
  { name: t`Amount`, text: ({ amount }) => amount, nodes: ({ amount, asset }) => changeNodes(amount, { asset }) },
  words(t`Details`, entryDetails, { isLong: true })];

export const positionColumns = (market) => [MARKET, QUANTITY,
  price(market, t`Entry price`, 'entry'), price(market, t`Last price`, 'last_price'),
  gain(t`Unrealised P&L`, 'unrealised_pnl'), gain(t`Realised P&L`, 'realised_pnl')];
