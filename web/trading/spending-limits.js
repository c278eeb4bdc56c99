// What an API key may spend: the fields for a new key, and how much an existing one has left.

import { read, showIn, text } from './decimal.js';
import { h, options } from './dom.js';
import { t } from './texts.js';

const PERIODS = { day: t`per day`, hour: t`per hour`, week: t`per week`, total: t`in total` };

export function limitFields(assets) {
  const add = () => {
    const row = h('div', { class: 'control limit' },
      h('input', { inputmode: 'decimal', required: true, autocomplete: 'off', 'aria-label': t`Amount`, placeholder: t`Amount` }),
      h('select', { 'aria-label': t`Asset` }, ...assets.map((asset) => h('option', {}, asset))),
      h('select', { 'aria-label': t`Period` }, ...options(PERIODS)),
      h('button', { type: 'button', class: 'plain', 'aria-label': t`Remove`, onclick: () => row.remove() }, '×'));
    button.before(row);
    row.firstChild.focus();
  };
  const button = h('button', { type: 'button', id: 'add-limit', onclick: add }, t`Add a limit`);
  return h('div', { class: 'profile' }, h('h3', {}, t`Spending limits`), h('p', { class: 'hint' }, t`A key with a limit can spend no other asset.`), button);
}

/** The form's limits as the exchange takes them. */
export const limitsOf = (form) => [...form.querySelectorAll('.limit')]
  .map(({ children: [amount, asset, period] }) => ({ asset: asset.value, amount: text(read(amount.value)), period: period.value }));

/** Fills itself when the exchange has answered. */
export function limitsLeft(api, key, account) {
  const whose = key.account === account ? '' : `&sub_account=${key.account}`;
  const place = h('span', { class: 'hint' });
  api.get(`/api/v1/account/spending-limits?api_key=${key.api_key}${whose}`).then(({ limits }) => place.append(...limits.flatMap(({ amount, asset, period, remaining }) =>
    [h('br'), t`${showIn(amount, asset)} ${asset} ${PERIODS[period]}, ${showIn(remaining, asset)} left`])), () => undefined);
  return place;
}
