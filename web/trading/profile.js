// What somebody who is logged in sees and changes of the account.

import { addressBook } from './address-book.js';
import { keyList, newKey } from './api-keys.js';
import { time } from './decimal.js';
import { h, notify } from './dom.js';
import { emailField, form } from './forms.js';
import { confirmed, dialog } from './dialog.js';
import { mailNote, people } from './people.js';
import { profileRequests } from './profile-requests.js';
import { authenticatorApp, codeField, newRecoveryCodes, passkeys, proof } from './second-factor.js';
import { t } from './texts.js';

/** Opens the dialog, and draws it anew after each change. */
export async function showProfile(page) {
  const { session, market: { assets } } = page;
  const ask = profileRequests(session, () => draw());
  const content = h('div', { class: 'profile' });
  const draw = async () => {
    const profile = await ask('GET', '/profile');
    // A sub-account's session makes keys for it alone, and could not read the limits of others.
    const sub = session.person === profile.account ? undefined : session.person;
    const keys = profile.keys.filter((key) => !key.session && (!sub || key.account === sub));
    const book = await addressBook(profile, assets, ask, draw);
    content.replaceChildren(...[
      h('p', {}, t`${profile.email}, account ${profile.account}`), ...(profile.pending_emails ?? []).map(pendingEmail),
      h('h3', {}, t`Where you are logged in`), keyList(profile.keys.filter((key) => key.session), ask, draw, page),
      h('h3', {}, t`Passkeys`), ...passkeys(profile, ask, draw),
      h('h3', {}, t`Authenticator app`), authenticatorApp(profile, ask, draw), newRecoveryCodes(profile, ask, draw),
      h('h3', {}, t`Address book`), ...book,
      h('h3', {}, sub ? t`API keys of this sub-account` : t`API keys`), keyList(keys, ask, draw, page), newKey(profile, assets, ask, draw, sub),
      h('h3', {}, t`E-mail address and closing`), newEmail(profile, ask, draw), closing(profile, ask, session),
    ].filter(Boolean));
  };
  try {
    await draw();
    dialog(t`Your account`, content);
  } catch (error) {
    notify(error.message, 'error');
  }
}

const pendingEmail = ({ email, link_at: linkAt }) => h('p', { class: 'pending-email caution', role: 'status' },
  linkAt ? t`Your address is changing to ${email}, which gets a link at ${time(linkAt)}.` : t`Your address changes to ${email} when the link that was sent there is used.`,
  ' ', t`To cancel this, follow the link in the e-mail to your present address.`);

const newEmail = (profile, ask, draw) => h('details', { id: 'new-address' }, h('summary', {}, t`Change your e-mail address`), form(t`Change address`, async (values) => {
  notify(mailNote(await ask('POST', '/email', { email: values['new-email'], ...await proof(profile, values['email-code']) })));
  await draw();
}, h('p', {}, t`After a waiting time, the new address gets a link for choosing a password. All your sessions and API keys end with it.`),
emailField('new-email', t`New e-mail address`, 'email'), codeField('email-code', profile)));

const mayGiveUp = (dust) => confirmed(t`Give up these amounts?`, t`Give them up`, dust.map(({ asset, amount }) => `${amount} ${asset}`).join(', '),
  t`They are too small to withdraw or trade, and go to the exchange when your account is closed.`);

const closing = (profile, ask, session) => h('details', { id: 'closing' }, h('summary', {}, t`Close your account`), form(t`Close my account`, async (values, { parentElement }) => {
  const { dust } = await people('GET', '/close', undefined, session.person);
  if (dust.length > 0 && !await mayGiveUp(dust)) {
    return;
  }
  notify(mailNote(await ask('POST', '/close', { dust, ...await proof(profile, values['close-code']) })));
  parentElement.open = false;
}, h('p', {}, t`Withdraw your money and cancel your orders first. After a waiting time, all your sessions and API keys end, and your e-mail address and log-in data are erased.`),
codeField('close-code', profile)));
