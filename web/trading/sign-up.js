// Signing up and resetting a password. Both send a link by e-mail, which leads to the choice of a password.

import { dialog } from './dialog.js';
import { h } from './dom.js';
import { emailField, field, form } from './forms.js';
import { people } from './people.js';
import { t } from './texts.js';

/** Marks the operator's links (BRAND_LINKS) that a new customer must accept. */
const LEGAL = /terms|privacy/i;

export function showSignUp() {
  const terms = [...document.querySelectorAll('footer .links a')]
    .filter((link) => LEGAL.test(`${link.textContent} ${link.getAttribute('href')}`))
    .map((link) => link.cloneNode(true));
  const consent =
    terms.length > 0
      ? t`I accept the terms below, and understand that I can lose money by trading.`
      : t`I understand that I can lose money by trading.`;
  askForLink(
    t`Sign up`,
    {},
    h('label', { class: 'check' }, h('input', { type: 'checkbox', id: 'accept-terms', required: true }), consent),
    terms.length > 0 && h('p', { class: 'links' }, ...terms),
  );
}

export function showPasswordReset() {
  askForLink(t`Reset your password`, { reset: true });
}

/**
 * Offers another link in place of one that no longer works.
 *
 * @param {string} reason
 * @param {boolean} offersSignUp for a link that may have been a new user's, to whom a reset sends nothing.
 */
export function showNewLinkChoice(reason, offersSignUp) {
  /** @type {(label: string, open: () => void) => HTMLElement} */
  const choice = (label, open) => {
    const onclick = () => {
      box.close();
      open();
    };
    return h('button', { type: 'button', onclick }, label);
  };
  const choices = [choice(t`Reset your password`, showPasswordReset), offersSignUp && choice(t`Sign up`, showSignUp)];
  const box = dialog(t`Choose a password`, h('p', {}, reason), h('div', { class: 'buttons' }, ...choices));
}

/**
 * @param {string} title
 * @param {{ reset?: boolean }} options A reset opens no account, so it is no way around the terms.
 * @param {...(Node | false)} content
 */
function askForLink(title, options, ...content) {
  /** @param {Record<string, string>} values */
  const send = async (values) => {
    const { message } = await people('POST', '', { email: values['link-email'], ...options });
    box.close();
    showSent(message);
  };
  const email = emailField('link-email', t`E-mail`, 'username');
  const box = dialog(title, form(t`Send me a link`, send, email, ...content));
}

/** @param {string} [message] A development exchange returns the e-mail instead of sending it. */
function showSent(message) {
  const href = message?.match(/#choose-password=[\w-]+/)?.[0];
  const mailbox = href
    ? [
        h('p', { class: 'hint' }, t`This exchange is in development mode, so here is the e-mail:`),
        h('p', { class: 'address' }, message),
        h('a', { class: 'button', id: 'message-link', href, onclick: () => box.close() }, t`Open the link`),
      ]
    : [];
  const box = dialog(
    t`Check your e-mail`,
    h('p', {}, t`If this address can have an account, we have sent it a link for choosing a password.`),
    ...mailbox,
  );
}

/**
 * Asks whether a link no longer works. The exchange checks the token before it requires the password.
 *
 * @param {string} token
 */
export const isExpired = (token) =>
  people('PUT', '/password', { token }).then(
    () => false,
    (error) => error.code === 'LINK_EXPIRED',
  );

/**
 * @param {string} token from the link.
 * @param {string | undefined} reason why a new password is needed, unless the user has asked for the link.
 * @param {(account?: string) => void} done gets no account if a second factor is still needed.
 */
export function showPasswordChoice(token, reason, done) {
  /** @param {Record<string, string>} values */
  const send = async (values) => {
    const { account } = await people('PUT', '/password', { token, password: values['new-password'] });
    box.close();
    done(account);
  };
  const password = field('new-password', t`Password (at least 10 characters)`, {
    type: 'password',
    autocomplete: 'new-password',
    minlength: 10,
  });
  const box = dialog(t`Choose a password`, reason && h('p', {}, reason), form(t`Log in`, send, password));
}
