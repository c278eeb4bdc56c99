// The second factor: an authenticator app, passkeys, and the recovery codes for who has lost them.

import { copy, h, notify, picture } from './dom.js';
import { field, form } from './forms.js';
import { dialog } from './dialog.js';
import { canUsePasskeys, made, signed } from './passkey.js';
import { showUntilSaved } from './secrets.js';
import { t } from './texts.js';

/** Where whoever has a second factor gives a code of it. */
export const codeField = (id, profile, label = t`Code from your authenticator app, or a recovery code`) => profile.second_factor && field(id,
  profile.passkeys.length > 0 ? t`Code (empty: use a passkey)` : label,
  { autocomplete: 'one-time-code', required: profile.passkeys.length === 0 });

/** What shows that whoever asks has the second factor: fields of the request. */
export async function proof(profile, code, name = 'code') {
  if (!profile.second_factor) {
    return {};
  }
  return code || profile.passkeys.length === 0 ? { [name]: code } : { passkey: await signed() };
}

function showRecoveryCodes(codes = []) {
  if (codes.length === 0) {
    return;
  }
  const lines = `${codes.join('\n')}\n`;
  const list = h('ul', { class: 'address', id: 'recovery-codes' }, ...codes.map((code) => h('li', {}, code)));
  const file = URL.createObjectURL(new Blob([lines], { type: 'text/plain' }));
  showUntilSaved(t`Recovery codes`, h('p', {}, t`If you lose your device, each code logs you in once. Print them or keep them in a safe place.`), list,
    h('div', { class: 'buttons' }, h('button', { type: 'button', onclick: () => copy(lines, list) }, t`Copy`),
      h('a', { class: 'button', href: file, download: 'recovery-codes.txt' }, t`Download`))).then(() => URL.revokeObjectURL(file));
}

export function newRecoveryCodes(profile, ask, draw) {
  const send = async (values) => {
    const { recovery_codes: codes } = await ask('POST', '/recovery-codes', await proof(profile, values['renew-code']));
    showRecoveryCodes(codes);
    await draw();
  };
  return profile.second_factor && h('details', { id: 'renew-codes' }, h('summary', {}, t`New recovery codes`),
    form(t`Create codes`, send, h('p', {}, t`Your earlier recovery codes will stop working.`), codeField('renew-code', profile)));
}

export function passkeys(profile, ask, draw) {
  const add = async (values) => {
    const credential = await made(ask);
    const { recovery_codes: codes } = await ask('POST', '/passkeys', {
      label: values['passkey-label'], credential, ...await proof(profile, values['passkey-code']) });
    showRecoveryCodes(codes);
    await draw();
  };
  const remove = ({ id, label }) => {
    const send = async (values) => {
      await ask('POST', '/passkeys/end', { id, ...await proof(profile, values['end-code']) });
      box.close();
      await draw();
    };
    const box = dialog(t`Remove “${label}”?`, form(t`Remove`, send, codeField('end-code', profile)));
  };
  return [
    h('ul', {}, ...profile.passkeys.map((key) => h('li', {}, h('span', {}, key.label),
      h('button', { type: 'button', class: 'small', 'aria-label': t`Remove ${key.label}`, onclick: () => remove(key) }, t`Remove`)))),
    canUsePasskeys() && h('details', {}, h('summary', {}, t`Add a passkey`), form(t`Add passkey`, add,
      h('p', {}, t`Log in with your device or a security key instead of a password.`),
      field('passkey-label', t`Device name`, { maxlength: 60 }), codeField('passkey-code', profile))),
  ];
}

function turnOff(profile, ask, draw) {
  const send = async (values) => {
    await ask('PUT', '/second-factor', await proof(profile, values['off-code'], 'present_code'));
    box.close();
    await draw();
  };
  const warning = profile.passkeys.length > 0 ? t`The app’s codes will stop working. Your passkeys and recovery codes remain.`
    : t`The app’s codes and all your recovery codes will stop working. Your password alone will be enough to log in and withdraw.`;
  const box = dialog(t`Turn off the authenticator app?`, form(t`Turn off`, send, h('p', { class: 'caution' }, warning), codeField('off-code', profile)));
}

export function authenticatorApp(profile, ask, draw) {
  const isOn = profile.authenticator_app;
  const begin = async () => {
    try {
      const { secret, uri, qr_path: path, qr_size: size } = await ask('POST', '/second-factor');
      const send = async (values) => {
        const { recovery_codes: codes } = await ask('PUT', '/second-factor', {
          code: values['first-code'], ...await proof(profile, values['present-code'], 'present_code') });
        showRecoveryCodes(codes);
        await draw();
      };
      choices.replaceWith(form(isOn ? t`Replace authenticator` : t`Turn on`, send,
        isOn && h('p', {}, t`Your present app works until you finish. You then get new recovery codes, and the earlier ones stop working.`),
        h('p', {}, t`Scan this code with your authenticator app.`, ' ', h('a', { href: uri }, t`Open the app on this device`)),
        picture({ path, size }, t`QR code for your authenticator app`), h('p', {}, t`Or enter this key in the app:`), h('p', { class: 'address', id: 'totp-secret' }, secret),
        field('first-code', isOn ? t`Code from the new app` : t`Code from the app`, { autocomplete: 'one-time-code' }),
        codeField('present-code', profile, isOn ? t`Code from the old app, or a recovery code` : undefined)));
    } catch (error) {
      notify(error.message, 'error');
    }
  };
  const button = h('button', { type: 'button', id: 'second-factor', onclick: begin }, isOn ? t`Replace authenticator` : t`Set up an authenticator app`);
  const choices = !isOn ? button : h('div', {}, h('p', {}, t`Logging in with your password, and withdrawing, need a code from your authenticator app.`),
    h('div', { class: 'buttons' }, button, h('button', { type: 'button', id: 'turn-off', onclick: () => turnOff(profile, ask, draw) }, t`Turn off`)));
  return choices;
}
