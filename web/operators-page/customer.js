// One customer. What is now comes from the cluster; the past, and who the customer is, from PostgreSQL.

import { h } from '../dom.js';
import { field, form } from '../forms.js';
import { dialog } from '../dialog.js';
import { offer } from './actions.js';
import { ask, seesCustomers } from './ask.js';
import { accountActions } from './customers.js';
import { firm } from './firm.js';
import { SLOW_MS, live, refresh } from './live.js';
import { endings } from './money.js';
import { accountLink, amount, button, capital, copyable, emailAddress, facts, figure, figureWithAsset, hint, label, menu, section, table, timeOf } from './table.js';
import { requests, verdicts } from './waiting.js';

const PAGE = 50;
const ARCHIVABLE = ['orders', 'fills'];
const CHANGES = { AccountChanged: 'State or terms', BalanceChanged: 'Balance changed', AccountLimitsChanged: 'Risk limits', SubAccountChanged: 'Name of the sub-account' };

const now = (account, draw) => live(`account?account=${account}`, draw);
const lists = (account, names, draw, before = '') => live(`account/lists?account=${account}&lists=${names}&before=${before}`, draw, SLOW_MS);
const side = (name) => capital(name);
const priceOf = ({ price }) => amount(price) ?? 'market';
const spaced = (word) => word?.replaceAll('_', ' ');

/** A list that goes back page by page, from the row `first` on if that is given. */
function paged(account, name, draw, first) {
  const box = h('div', { tabindex: -1 });
  const show = (from) => box.replaceChildren(lists(account, ARCHIVABLE.includes(name) ? `${name},archived` : name, ({ [name]: rows, archived: [gap] = [] }) => {
    const turn = (text, to) => button({ text, id: `${text.toLowerCase()}-${name}`, run: () => { show(to); box.focus(); } }, 'small');
    const note = gap && hint(`Those from ${timeOf(gap.since)} to ${timeOf(gap.until)} are archived. Use "exchange history restore" to see them.`);
    return [draw(rows.slice(0, PAGE)), note, (from || rows.length > PAGE) && h('div', { class: 'buttons' }, from ? turn('Newest') : null, rows.length > PAGE && turn('Older', rows[PAGE].id))];
  }, from && BigInt(from) + 1n));
  show(/^\d+$/.test(first) ? first : undefined);
  return box;
}

/** The id that was searched for stands out. */
const marked = (id, sought) => (id === sought ? h('mark', {}, id) : id);

const money = (account, sought) => [
  section(['Balances', button(offer('Book a deposit', 'deposit', { ACCOUNT: account }))], now(account, ({ balances }) => table('Balances', ['Asset', '#Available', '#Held', ''],
    balances.map((row) => [row.asset, figure(row.available, row.asset), figure(row.held, row.asset), menu(`balance ${row.asset}`, offer('Correct', 'adjust', { ACCOUNT: account, ASSET: row.asset }))])))),
  section('Withdrawals', paged(account, 'withdrawals', (rows) => table('Withdrawals', ['Number', 'Requested', '#Amount', '#Fee', 'State', 'Address and transaction', ''], rows.map((row) => [
    marked(row.id, sought), timeOf(row.time), amount(row.amount, row.asset), figure(row.fee, row.asset), [label(row.state), row.reason && hint(row.reason)], [copyable(row.beneficiary), copyable(row.address), copyable(row.transaction)],
    row.state === 'held' && menu(`withdrawal ${row.id}`, ...endings(row))])), sought)),
  section('Deposits', lists(account, 'arriving', ({ arriving }) => arriving.length > 0 && table('Deposits that are not credited', ['Seen', '#Amount', 'State', 'Transaction'], arriving.map((row) => [
    timeOf(row.time), amount(row.amount, row.asset), [label(row.state), row.reason && hint(row.reason)], copyable(row.transaction)]))),
  paged(account, 'deposits', (rows) => table('Deposits', ['Credited', '#Amount', 'Transaction or reference'], rows.map((row) => [timeOf(row.time), amount(row.amount, row.asset), [copyable(row.transaction), row.label && hint(row.label)]])))),
  section('Addresses', lists(account, 'addresses,address-book', (answer) => table('Addresses', ['For', 'Address'], [
    ...answer.addresses.map((row) => [`Deposits on ${row.network}`, copyable(row.address)]),
    ...answer['address-book'].map((row) => [`Withdrawals of ${row.asset} from ${timeOf(row.good_from)}: ${row.label}`, [copyable(row.beneficiary), copyable(row.address)]])]))),
];

const orders = (account, sought) => [
  section(['Open orders', button(offer('Cancel orders', 'mass-cancel', { ACCOUNT: account }))], now(account, (state) => [
    table('Open orders', ['Order', 'Placed', 'Market', 'Side', 'Type', '#Price', '#Trigger', '#Quantity', '#Still open', ''], state.orders.map((row) => [
      marked(row.id, sought), timeOf(row.since), row.symbol, side(row.side), row.type, priceOf(row), amount(row.stop_price), amount(row.quantity), amount(row.open),
      menu(`order ${row.id}`, offer('Cancel order', 'cancel-order', { ORDER: row.id }))])),
    state.open_orders > state.orders.length && hint(`${state.orders.length} of ${state.open_orders} are shown.`)])),
  section('All orders', paged(account, 'orders', (rows) => table('All orders', ['Order', 'Placed', 'Market', 'Side', 'Type', '#Price', '#Quantity', '#Filled', 'State'], rows.map((row) => [
    [marked(row.id, sought), row.client_order_id && hint(row.client_order_id)], timeOf(row.time), row.symbol, side(row.side), spaced(row.type),
    [priceOf(row), row.stop_price && hint(`trigger ${amount(row.stop_price)}`)], amount(row.quantity), [amount(row.filled), row.average_price && hint(`at ${amount(row.average_price)}`)],
    [label(row.status), row.cancel_reason && hint(spaced(row.cancel_reason))]])), sought)),
];

const fills = (account, sought) => [section('Fills', paged(account, 'fills', (rows) => table('Fills', ['Trade', 'Time', 'Market', 'Side', '#Price', '#Quantity', '#Fee', 'As', 'Order'], rows.map((row) => [
  marked(row.id, sought), timeOf(row.time), row.symbol, side(row.side), amount(row.price), amount(row.quantity), figureWithAsset(row.fee, row.symbol.split('/')[1]), row.role,
  h('a', { href: `#customer/${account}/orders/${row.order_id}` }, row.order_id)])), sought))];

function access(account, sought) {
  const disable = (text, id, owner = account) => menu(`key ${id}`, offer(text, 'api-key', { ACCOUNT: owner, '--id': id, '--disable': 'true' }, { only: [] }));
  return [
    seesCustomers() && section('Sessions', lists(account, 'sessions', ({ sessions }) => table('Sessions', ['Browser', 'Key', 'Since', 'Ends', ''],
      sessions.filter((row) => row.is_session).map((row) => [row.label || 'unknown', row.id, timeOf(row.since), timeOf(row.expires), disable('End', row.id, row.account)])))),
    section(['Keys', button(offer('New API key', 'api-key', { ACCOUNT: account }, { only: ['--trade', '--read-only', '--withdraw', '--no-withdraw', '--spend'] }))], hint('API keys, and the key of each session.'),
      now(account, ({ keys }) => table('Keys', ['Key', 'May', 'Only from', ''], keys.map((row) => [
        marked(row.id, sought), ['read', row.trade && 'trade', row.withdraw && 'withdraw'].filter(Boolean).join(', '), row.networks, disable('Disable', row.id)])))),
  ];
}

function limits(account) {
  const most = (value) => (Number(value) === 0 ? 'no limit' : amount(value));
  return [now(account, (state) => [
    section(['Terms', button(offer('Change terms', 'set-account', { ACCOUNT: account }))], facts('sums', [['Fee tier', state.fee_tier],
      state.volume && ['Tier by volume', state.earned_tier ?? 'none'], state.volume && ['The firm’s 30-day volume', figureWithAsset(state.volume, state.volume_asset)],
      ['Open orders, at most', state.max_open_orders || 'the exchange’s limit'], ['Orders per second, at most', most(state.max_orders_per_second)]])),
    section(['Risk limits', !state.name && button(offer('Set risk limits', 'account-limits', { ACCOUNT: account }))], table('Risk limits', ['Market', '#Largest order', '#Largest value', '#Largest position', ''],
      state.limits.map((row) => [row.symbol || (state.limits.length > 1 ? 'All others' : 'All'), most(row.quantity), most(row.notional), most(row.position),
        !state.name && menu(`limits ${row.symbol || 'in all markets'}`, offer('Change', 'account-limits', { ACCOUNT: account, ...row.symbol && { '--instrument': row.symbol } }))])))])];
}

const checks = (account) => [
  lists(account, 'sign-up-check,money-checks,requests', (answer) => [
    section('Checks', table('Checks', ['Of', 'State', 'By', 'Time', 'Reason', ''], [...answer['sign-up-check'], ...answer['money-checks']].map((row) => [
      row.what === 'customer' ? 'Sign-up' : `${capital(row.what)} ${row.which.slice(0, 12)}`, label(row.state), row.by, timeOf(row.time), row.reason, menu(`${row.what} ${row.which}`, ...verdicts(row))]))),
    section('Requests to support', requests(answer.requests))]),
  section('Changes to the account', paged(account, 'changes', (rows) => table('Changes', ['Time', 'What', 'To', 'Reason'], rows.map((row) => [
    timeOf(row.time), CHANGES[row.event] ?? row.event.replace(/\B[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`), row.status ? label(row.status) : amount(row.amount, row.asset), row.reason])))),
];

function rename(account, name) {
  const save = async ({ text }) => {
    await ask('POST', 'account/name', { account, text });
    box.close();
    refresh();
  };
  const box = dialog('Name of the customer', form('Save', save, hint('Only operators see it, and can search for it.'), field('text', 'Name', { value: name ?? '', required: false, maxlength: 100, autocomplete: 'off' })));
}

const profile = (account) => lists(account, 'name,person', ({ name: [{ name } = {}], person: [person] }) => section(
  ['Customer', menu(`customer ${name ?? ''}`.trim(), { id: 'rename', text: name ? 'Change name' : 'Add a name', run: () => rename(account, name) },
    ...[['Reset second factor', 'reset-second-factor'], ['Change e-mail address', 'change-email'], ['Close account', 'close']].map(([text, action]) => person && offer(text, `people ${action}`, { ACCOUNT: account })),
    !person && offer('Close account', 'close-account', { ACCOUNT: account }))],
  facts('sums', [['Name', name ? h('bdi', {}, name) : null], ['E-mail', emailAddress(person?.email)], ...(person ? [['Signed up', timeOf(person.since)],
    ['Second factor', [person.app && 'authenticator app', person.passkeys > 0 && `passkeys: ${person.passkeys}`].filter(Boolean).join(', ') || label('none', 'warn')]] : [])])));

function notes(account) {
  const add = async ({ note }, element) => {
    await ask('POST', 'account/note', { account, text: note });
    element.reset();
    refresh();
  };
  return section('Notes', form('Add note', add, h('textarea', { id: 'note', name: 'note', rows: 2, required: true, maxlength: 1000, dir: 'auto', 'aria-label': 'New note', placeholder: 'Only operators see it' })),
    paged(account, 'notes', (rows) => h('div', { class: 'stack' }, ...rows.map((row) => h('p', { class: 'note' }, h('span', { dir: 'auto' }, row.text), h('time', {}, `${row.author}, ${timeOf(row.time)}`))))));
}

/** What an operator must not overlook: money in a closed account. */
function warnings({ status, balances }) {
  const funds = balances.filter((row) => Number(row.available) > 0).map((row) => amount(row.available, row.asset));
  return [
    status === 'closed' && funds.length > 0 && h('p', { class: 'problem', id: 'closed-funds' },
      `This account is closed, but has ${funds.join(' and ')}. Return the money to its owner: see “Closed accounts” in the manual.`),
  ];
}

const TABS = { money: ['Money', money], orders: ['Orders', orders], fills: ['Fills', fills], access: ['Sessions and keys', access], limits: ['Limits', limits],
  firm: ['Firm', (account) => [now(account, firm)]], checks: ['Checks', checks] };
let aside;

export function customer(number = '', name = 'money', sought = undefined) {
  const account = number.replace(/\D/g, '');
  const tabs = Object.entries(TABS).filter(([key]) => key !== 'checks' || seesCustomers());
  const [shown, [, draw]] = tabs.find(([key]) => key === name) ?? tabs[0];
  // It stays from tab to tab, with a note that is half written.
  if (!aside?.isConnected || aside.dataset.account !== account) {
    aside = seesCustomers() ? h('div', { class: 'stack', 'data-account': account }, profile(account), notes(account)) : null;
  }
  return [
    now(account, (state) => [h('div', { class: 'head', id: 'account' }, h('h2', { class: 'name' }, `Account ${account} `, label(state.status)),
      state.name && hint('Sub-account “', h('bdi', {}, state.name), '” of ', accountLink(state.firm[0].account)), menu(`account ${account}`, ...accountActions(state))), ...warnings(state)]),
    h('nav', { class: 'tabs', 'aria-label': 'Parts of the account' }, ...tabs.map(([key, [title]]) => h('a', { id: `tab-${key}`, href: `#customer/${account}/${key}`, 'aria-current': key === shown && 'true' }, title))),
    h('div', { class: aside && 'beside' }, h('div', { class: 'stack' }, ...draw(account, sought)), aside),
  ];
}
