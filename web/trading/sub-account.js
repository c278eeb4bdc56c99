// What a master changes of one sub-account: its name, risk limits and API keys.

import { keyList, newKey } from './api-keys.js';
import { editable, read, text } from './decimal.js';
import { h, notify } from './dom.js';
import { field, form, list } from './forms.js';
import { dialog } from './dialog.js';
import { profileRequests } from './profile-requests.js';
import { t } from './texts.js';

const LIMITS = { max_order_quantity: t`Largest order quantity`, max_order_notional: t`Largest order value`, max_position: t`Largest position` };

export const nameField = (id, value = '') => field(id, t`Name`, { value, maxlength: 64, autocomplete: 'off' });

/** Lets whoever is logged in trade as another of their accounts. */
export const switchAccount = (session, account) => session.switchTo(account).catch((error) => notify(error.message, 'error'));

/** `changed` is told of each change, with its answer. */
export function showSubAccount(page, sub, changed) {
  const { api, market, session } = page;
  const put = async (part, body) => {
    const answer = await api.put(`/api/v1/account/sub-accounts/${sub.account}${part}`, body);
    Object.assign(sub, answer);
    box.querySelector('h2').textContent = box.ariaLabel = sub.name;
    notify(t`Saved.`, 'done');
    await changed(answer);
  };
  const box = dialog(sub.name, h('div', { class: 'profile', id: 'sub-account' },
    session.person && h('button', { type: 'button', id: 'switch-account', autofocus: true, onclick: () => switchAccount(session, sub.account) }, t`Trade as this sub-account`),
    h('details', { id: 'rename' }, h('summary', {}, t`Rename`), form(t`Save`, (values) => put('', { name: values['new-name'].trim() }), nameField('new-name', sub.name))),
    h('details', { id: 'risk-limits' }, h('summary', {}, t`Risk limits`), limitsForm(sub, [...market.symbols.keys()], (body) => put('/limits', body))),
    h('h3', {}, t`API keys`), session.person ? keysOf(sub.account, page) : h('p', { class: 'hint' }, t`Log in with your e-mail address, or ask the operator, to create keys.`)));
  // Its button in the list has been replaced.
  box.addEventListener('close', () => document.querySelector(`#firm [data-account="${sub.account}"]`)?.focus());
}

function limitsForm(sub, symbols, save) {
  const shown = {};
  const show = (symbol) => {
    const limits = sub.limits.by_symbol.find((each) => each.symbol === symbol) ?? sub.limits;
    Object.keys(LIMITS).forEach((name) => (element.elements[name].value = shown[name] = editable(limits[name] ?? '')));
  };
  // A limit that is left out keeps its value, even if somebody else has changed it since it was shown.
  const send = async ({ 'limits-market': symbol, ...typed }) => {
    const changed = Object.entries(typed).filter(([name, value]) => value !== shown[name]);
    await save({ ...symbol && { symbol }, ...Object.fromEntries(changed.map(([name, value]) => [name, value.trim() ? text(read(value)) : '0'])) });
    Object.assign(shown, typed);
  };
  const element = form(t`Save`, send, h('p', { class: 'hint' }, t`Empty means no limit. A market’s own limits replace those for all markets.`),
    list('limits-market', t`Market`, { '': t`All markets`, ...Object.fromEntries(symbols.map((symbol) => [symbol, symbol])) }, '', show),
    ...Object.entries(LIMITS).map(([name, label]) => field(name, label, { required: false, inputmode: 'decimal', autocomplete: 'off' })));
  show('');
  return element;
}

/** Fills itself when the exchange has answered. */
function keysOf(account, page) {
  const place = h('div', { class: 'profile' });
  const ask = profileRequests(page.session, () => draw());
  const draw = async () => {
    const profile = await ask('GET', '/profile');
    place.replaceChildren(keyList(profile.keys.filter((key) => key.account === account && !key.session), ask, draw, page),
      newKey(profile, page.market.assets, ask, draw, account));
  };
  draw().catch((error) => place.append(h('p', { class: 'error', role: 'alert' }, error.message)));
  return place;
}
