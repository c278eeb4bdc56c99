// A master account with its sub-accounts.

import { h } from '../dom.js';
import { offer } from './actions.js';
import { accountActions } from './customers.js';
import { accountLink, button, figureWithAsset, hint, label, menu, section, table } from './table.js';

export function firm({ firm: accounts }) {
  const [{ account: master }] = accounts;
  const row = (each) => [accountLink(each.account), each.name ? h('bdi', {}, each.name) : 'Master account', label(each.status), each.open_orders,
    each.balances.map(({ asset, total }) => h('div', {}, figureWithAsset(total, asset))),
    menu(`member ${each.account}`, each.name && offer('Rename', 'sub-account', { ACCOUNT: master, '--rename': each.account }, { start: { NAME: each.name } }),
      ...accountActions(each))];
  return section(['Accounts of the firm', button(offer('New sub-account', 'sub-account', { ACCOUNT: master }, { only: ['NAME'] }))],
    hint('The master’s fee tier and limits apply to all of them together, and blocking the master blocks them all.'),
    table('Accounts of the firm', ['Account', 'Name', 'State', '#Open orders', '#Balances', ''], accounts.map(row)));
}
