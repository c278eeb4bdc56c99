// Finds customers by whatever they or their bank can name.

import { h } from '../dom.js';
import { offer } from './actions.js';
import { seesCustomers } from './ask.js';
import { SLOW_MS, live, refresh } from './live.js';
import { button, capital, emailAddress, hint, label, menu, section, table } from './table.js';
import { requests } from './waiting.js';

const MOST = 50;
const TABS = { order: 'orders', trade: 'fills', withdrawal: 'money', key: 'access' };
const MATCHES = { beginning: '', account: 'Account number', key: 'API key', 'e-mail': 'E-mail address' };

export function searchBox() {
  const what = seesCustomers() ? 'E-mail, name, account, address, order or transaction' : 'Account, address, order or transaction';
  const field = h('input', { id: 'find', type: 'search', placeholder: what, 'aria-label': `Find a customer: ${what}`, 'aria-keyshortcuts': 'Control+K', maxlength: 320, autocomplete: 'off', spellcheck: 'false' });
  return h('form', { role: 'search', onsubmit: (event) => {
    event.preventDefault();
    location.hash = `customers/${encodeURIComponent(field.value.trim().toWellFormed())}`;
    refresh();
  } }, field, h('button', {}, 'Find'));
}

/** What can be done to an account. A sub-account, which has a name, gets its risk limits from its master. */
export const accountActions = ({ account, status, name }) => [
  status === 'blocked' && offer('Unblock', 'set-account', { ACCOUNT: account, '--status': 'active' }, { only: [] }),
  status === 'closed' && !name && offer('Reopen', 'set-account', { ACCOUNT: account, '--status': 'active' }, { only: [] }),
  offer('Change terms', 'set-account', { ACCOUNT: account }), !name && offer('Set risk limits', 'account-limits', { ACCOUNT: account }),
  offer('Cancel orders', 'mass-cancel', { ACCOUNT: account }), status === 'active' && offer('Block', 'kill-switch', { ACCOUNT: account }),
  offer('Statement', 'statement', { ACCOUNT: account })];

function results({ hits, accounts, names = [], emails = [], problem }, sought) {
  const found = new Map();
  // What matches as a whole comes before numbers that only begin so.
  for (const hit of hits.toSorted((one, other) => (one.what === 'beginning') - (other.what === 'beginning'))) {
    found.set(hit.account ?? hit.email, [...found.get(hit.account ?? hit.email) ?? [], hit]);
  }
  const row = (matches) => {
    const [{ account, what, id, email }] = matches;
    const of = (rows) => rows.find((each) => each.account === account) ?? {};
    const [state, name, address] = [of(accounts), of(names).name, email ?? of(emails).email];
    const place = what in TABS ? `/${TABS[what]}/${id}` : '';
    const match = [...new Set(matches.map((hit) => `${MATCHES[hit.what] ?? capital(hit.what)} ${hit.what in TABS ? hit.id : ''}`.trim()))].filter(Boolean).join(', ');
    return [account ? h('a', { id: `show-${account}`, href: `#customer/${account}${place}` }, account) : 'none yet',
      [name && h('bdi', {}, `${name} `), address && h('span', { class: name && 'hint' }, emailAddress(address))], ...(sought ? [match] : []),
      state.status && label(state.status), state.fee_tier, state.open_orders, state.status && menu(`account ${account}`, ...accountActions(state))];
  };
  return [problem && h('p', { class: 'problem' }, `Only numbers of accounts and open orders were searched. ${problem}`),
    table('Customers', ['Account', 'Customer', ...(sought ? ['Found by'] : []), 'State', '#Fee tier', '#Open orders', ''], [...found.values()].slice(0, MOST).map(row),
      `Nothing was found.${seesCustomers() ? '' : ' Your role cannot search by name or e-mail address.'}`),
    found.size > MOST && hint('There are more: narrow the search.')];
}

export const customers = (sought = '') => [
  section([sought ? `Results for “${sought}”` : 'Accounts', button(offer('New account', 'create-account'))],
    live(`search?find=${encodeURIComponent(sought)}`, (answer) => results(answer, sought), SLOW_MS)),
  !sought && seesCustomers() && section('Open requests of support and customers', live('checks', (answer) => requests(answer['open-requests']), SLOW_MS)),
];
