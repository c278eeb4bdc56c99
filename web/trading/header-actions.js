// The header's main buttons: Log in and Sign up for a visitor, Deposit for a customer.

import { chooseDeposit } from './deposit.js';
import { h } from './dom.js';
import { showLogIn } from './log-in.js';
import { showSignUp } from './sign-up.js';
import { t } from './texts.js';

/** @param {import('./log-in.js').Page & { account: import('./account.js').Account }} page */
export function useHeaderActions(page) {
  const { session, account, api } = page;
  /** @type {(id: string, label: string, kind: string, onclick: () => void) => HTMLElement} */
  const button = (id, label, kind, onclick) =>
    h('button', { type: 'button', id, class: kind, hidden: true, 'aria-haspopup': 'dialog', onclick }, label);
  const logIn = button('header-log-in', t`Log in`, '', () => showLogIn(page));
  const signUp = button('header-sign-up', t`Sign up`, 'primary', showSignUp);
  const deposit = button('header-deposit', t`Deposit`, 'primary', () => chooseDeposit(api));
  document.querySelector('#header-actions')?.append(logIn, signUp, deposit);

  const draw = async () => {
    // A sub-account gets its funds by transfer.
    deposit.hidden = !session.isOpen || Boolean(account.subAccount);
    const offered = await session.offered;
    logIn.hidden = session.isOpen || (!offered.log_in && Boolean(session.developmentMode));
    signUp.hidden = session.isOpen || !offered.sign_up;
  };
  session.on('change mode', draw);
  account.on('info', draw);
}
