// Sessions and API keys of somebody's own.

import { time } from './decimal.js';
import { copy, h, notify } from './dom.js';
import { field, form } from './forms.js';
import { confirmed } from './dialog.js';
import { codeField, proof } from './second-factor.js';
import { showUntilSaved } from './secrets.js';
import { limitFields, limitsLeft, limitsOf } from './spending-limits.js';
import { t } from './texts.js';

const endOf = (key) => (key.session ? t`Log out` : t`Revoke`);

export function keyList(keys, ask, draw, { session, api }) {
  const end = async (key) => {
    if (await confirmed(key.session ? t`Log out “${key.label}”?` : t`Revoke “${key.label}”?`, endOf(key))) {
      try {
        await ask('DELETE', `/keys/${key.api_key}`);
        await (key.current ? session.end() : draw());
      } catch (error) {
        notify(error.message, 'error');
      }
    }
  };
  return keys.length === 0 ? h('p', { class: 'hint' }, t`None.`) : h('ul', {}, ...keys.map((key) => h('li', {},
    h('span', {}, key.label || t`Unknown browser`, key.current && ` (${t`this session`})`, h('br'), h('span', { class: 'hint' }, facts(key, session.person)),
      !key.session && limitsLeft(api, key, session.person)),
    h('button', { type: 'button', class: 'small', 'aria-label': `${endOf(key)} ${key.label}`, onclick: () => end(key) }, endOf(key)))));
}

/** With `account`, the key is for that sub-account. */
export function newKey(profile, assets, ask, draw, account) {
  const send = async (values, fields) => {
    const limits = limitsOf(fields);
    const key = await ask('POST', '/keys', {
      account, label: values['key-label'], trade: values.trade === 'on', withdraw: values.withdraw === 'on',
      addresses: values['key-addresses'], days: values['key-days'], ...(limits.length > 0 && { spending_limits: limits }),
      ...await proof(profile, values['key-code']) });
    showSecret(key, draw);
  };
  const check = (name, label, checked) => h('label', { class: 'check' }, h('input', { type: 'checkbox', name, checked }), label);
  return h('details', {}, h('summary', {}, t`Create an API key`), form(t`Create key`, send,
    field('key-label', t`Label`, { maxlength: 60 }), check('trade', t`Allow trading`, true), !account && check('withdraw', t`Allow withdrawals`, false),
    field('key-addresses', t`Allowed IP addresses (empty: any)`, { required: false, placeholder: '203.0.113.7, 2001:db8::/48', spellcheck: 'false' }),
    field('key-days', t`Expires after days (empty: never)`, { required: false, inputmode: 'numeric' }), limitFields(assets), codeField('key-code', profile)));
}

/** Nobody can show the secret again, so only one button ends this. */
function showSecret(key, draw) {
  const value = (label, id, text) => {
    const shown = h('p', { class: 'address', id }, text);
    return h('div', {}, h('div', { class: 'title' }, h('h3', {}, label),
      h('button', { type: 'button', class: 'small', 'aria-label': t`Copy ${label}`, onclick: () => copy(text, shown) }, t`Copy`)), shown);
  };
  showUntilSaved(t`Your new API key`, h('p', {}, t`The secret is shown only once. Keep it where only your program can read it.`),
    value(t`API key`, 'new-key', key.api_key), value(t`Secret`, 'new-secret', key.secret)).then(draw).catch((error) => notify(error.message, 'error'));
}

function facts(key, account) {
  const may = [t`read`, key.trade && t`trade`, key.withdraw && t`withdraw`].filter(Boolean).join(', ');
  return [!key.session && t`API key ${key.api_key}`, key.account !== account && t`Account ${key.account}`, t`created ${time(key.created_at)}`, key.session ? '' : may, key.addresses && t`only from ${key.addresses}`,
    key.expires_at && t`expires ${time(key.expires_at)}`].filter(Boolean).join('; ');
}
