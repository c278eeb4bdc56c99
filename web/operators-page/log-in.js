// The way in: name, password and a code, or an invitation.

import { h } from '../dom.js';
import { field, form } from '../forms.js';
import { ask } from './ask.js';

const panel = (title, ...content) => h('section', { class: 'card narrow', 'aria-label': title }, h('h2', {}, title), ...content);
const code = (id, label) => field(id, label, { autocomplete: 'one-time-code', inputmode: 'numeric' });

export function logIn(done) {
  return panel('Log in', form('Log in', async (values) => done(await ask('POST', 'session', values)),
    field('name', 'Name', { autocomplete: 'username', spellcheck: 'false', autofocus: true }),
    field('password', 'Password', { type: 'password', autocomplete: 'current-password' }),
    code('code', 'Code from your authenticator app')));
}

/** Whoever is invited chooses a password and sets an authenticator app up. Development asks for neither. */
export async function accept(token, done) {
  const invitation = await ask('POST', 'invitation', { token });
  if (invitation.development) {
    done(await ask('POST', 'invitation/accept', { token }));
    return h('section');
  }
  const send = async ({ password, code: typed }) => done(await ask('POST', 'invitation/accept', { token, password, code: typed }));
  return panel('Welcome', form('Log in', send,
    h('p', {}, `You are ${invitation.name}: ${invitation.roles.join(', ')}.`),
    h('input', { type: 'hidden', name: 'username', autocomplete: 'username', value: invitation.name }),
    field('password', 'Choose a password (at least 10 characters)', { type: 'password', autocomplete: 'new-password' }),
    h('p', {}, 'Add this key to your authenticator app, or ', h('a', { href: invitation.uri }, 'open the app on this device'), '.'),
    h('p', { class: 'address', id: 'secret' }, invitation.secret),
    code('code', 'Code from the app')));
}
