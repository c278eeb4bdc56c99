// The log-in dialog: with a password, a passkey or an API key.

import { confirmed, dialog } from './dialog.js';
import { h, notify } from './dom.js';
import { emailField, field, form } from './forms.js';
import { canUsePasskeys, signed } from './passkey.js';
import { people } from './people.js';
import { isExpired, showNewLinkChoice, showPasswordChoice, showPasswordReset, showSignUp } from './sign-up.js';
import { t } from './texts.js';

const CHOOSE_PASSWORD = '#choose-password=';
const RESET_PASSWORD = '#reset-password';
const UNDO = '#stop=';

/** @typedef {{ session: import('./session.js').Session, api: import('./api.js').Api }} Page */

/** @param {Page} page */
export async function showLogIn(page) {
  const offered = await page.session.offered;
  if (document.querySelector('#log-in[open]')) {
    return;
  }
  const close = () => box.close();
  /** @type {(id: string, label: string, open: () => void) => HTMLElement} */
  const link = (id, label, open) => {
    const onclick = () => {
      close();
      open();
    };
    return h('button', { type: 'button', id, class: 'plain link', onclick }, label);
  };
  const content = offered.log_in
    ? [
        passwordForm(page, close),
        canUsePasskeys() && passkeyButton(page, close),
        h(
          'div',
          { class: 'alternatives' },
          link('no-password', t`Forgot your password?`, showPasswordReset),
          offered.sign_up && link('no-account', t`Sign up`, showSignUp),
        ),
        !page.session.developmentMode &&
          h('details', {}, h('summary', {}, t`Log in with an API key`), keyForm(page, close)),
      ]
    : [keyForm(page, close)];
  const box = dialog(t`Log in`, ...content);
  box.id = 'log-in';
}

/**
 * Opens the dialog that a link in an e-mail leads to. Its token is in the fragment, which no server sees.
 *
 * @param {Page} page
 */
export function followMailLink(page) {
  const { hash } = location;
  if (hash !== RESET_PASSWORD && !hash.startsWith(CHOOSE_PASSWORD) && !hash.startsWith(UNDO)) {
    return;
  }
  history.replaceState(null, '', location.pathname + location.search);
  if (hash === RESET_PASSWORD) {
    showPasswordReset();
  } else if (hash.startsWith(UNDO)) {
    undo(page, hash.slice(UNDO.length)).catch((error) => notify(error.message, 'error'));
  } else {
    choosePassword(page, hash.slice(CHOOSE_PASSWORD.length));
  }
}

/**
 * Undoes the change that an e-mail reported, which also removes the password. The same token then sets a new one.
 *
 * @param {Page} page
 * @param {string} token
 */
async function undo(page, token) {
  const isAgreed = await confirmed(
    t`Undo the change from the e-mail, and end all your sessions and API keys?`,
    t`Undo it`,
    t`Your password stops working, and you choose a new one. Pending changes are cancelled, and passkeys of the last 7 days are removed.`,
  );
  if (isAgreed) {
    await people('POST', '/stop', { token });
    // The end of a session closes every dialog, so it must come before the form.
    if (page.session.person) {
      page.session.end();
    }
    await choosePassword(page, token, t`The change is undone. Choose a new password now.`);
  }
}

/**
 * @param {Page} page
 * @param {string} token
 * @param {string} [reason] why an existing user needs a new password.
 */
async function choosePassword(page, token, reason) {
  if (await isExpired(token)) {
    const { sign_up: offersSignUp } = await page.session.offered;
    showNewLinkChoice(reason ?? t`This link has been used or has expired.`, offersSignUp && !reason);
    return;
  }
  showPasswordChoice(token, reason, (account) => {
    if (account) {
      page.session.logIn(account);
      notify(t`You are logged in.`, 'done');
    } else {
      showLogIn(page);
      notify(t`Your password has been changed. Log in with it.`, 'done');
    }
  });
}

/**
 * @param {Page} page
 * @param {() => void} close
 */
function passwordForm({ session }, close) {
  const code = field('log-in-code', t`Code from your authenticator app, or a recovery code`, {
    autocomplete: 'one-time-code',
    required: false,
  });
  code.hidden = true;
  /** @param {Record<string, string>} values */
  const send = async (values) => {
    const body = { email: values['log-in-email'], password: values['log-in-password'], code: values['log-in-code'] };
    try {
      const { account } = await people('POST', '/session', body);
      close();
      session.logIn(account);
    } catch (error) {
      if (/** @type {{ code?: string }} */ (error).code !== 'CODE_NEEDED' || !code.hidden) {
        throw error;
      }
      // The first request for the code is the normal second step, not an error.
      code.hidden = false;
      code.querySelector('input').focus();
    }
  };
  return form(
    t`Log in`,
    send,
    emailField('log-in-email', t`E-mail`, 'username'),
    field('log-in-password', t`Password`, { type: 'password', autocomplete: 'current-password' }),
    code,
  );
}

/**
 * @param {Page} page
 * @param {() => void} close
 */
function passkeyButton({ session }, close) {
  const logIn = async () => {
    const { account } = await people('POST', '/session', { passkey: await signed() });
    close();
    session.logIn(account);
  };
  const onclick = () => logIn().catch((error) => notify(error.message, 'error'));
  return h('button', { type: 'button', id: 'passkey', onclick }, t`Log in with a passkey`);
}

/**
 * @param {Page} page
 * @param {() => void} close
 */
function keyForm({ session, api }, close) {
  /** @param {Record<string, string>} values */
  const send = async (values) => {
    const check = () => api.get('/api/v1/account/info');
    await session
      .signIn(values['key-id'].trim(), values['key-secret'].trim(), 'remember' in values, check)
      .catch((error) => {
        if (!session.isOpen) {
          throw error;
        }
        // The key works, but the browser could not store it.
        notify(error.message, 'warn');
      });
    close();
  };
  return form(
    t`Log in`,
    send,
    field('key-id', t`API key`, { inputmode: 'numeric', autocomplete: 'off' }),
    field('key-secret', t`Secret`, { type: 'password', autocomplete: 'off' }),
    h(
      'label',
      { class: 'check' },
      h('input', { type: 'checkbox', name: 'remember' }),
      t`Keep me logged in on this device`,
    ),
    h(
      'p',
      { class: 'hint' },
      t`The secret signs your requests in this browser and is never sent. The page forgets it when you close it, unless you stay logged in.`,
    ),
  );
}
