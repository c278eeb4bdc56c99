// The way in: an account of one's own where people are served, one click in development mode, an API key.

import { Part, h } from '../dom.js';
import { showLogIn } from '../log-in.js';
import { showSignUp } from '../sign-up.js';
import { t } from '../texts.js';

const FIRST_ACCOUNT = '1001';

export class SignIn extends Part {
  build() {
    this.append(h('p', { class: 'hint' }, t`Loading…`));
    this.watch(this.session, 'change mode');
  }

  draw() {
    const { developmentMode } = this.session;
    if (developmentMode !== null && this.mode !== developmentMode) {
      this.mode = developmentMode;
      this.replaceChildren(...(developmentMode ? this.welcome() : [h('button', { type: 'button', class: 'submit', onclick: () => showLogIn(this) }, t`Log in to trade`)]));
      this.addSignUp(developmentMode);
    }
  }

  async addSignUp(developmentMode) {
    if (!developmentMode && (await this.session.offered).sign_up) {
      this.append(h('button', { type: 'button', onclick: showSignUp }, t`Sign up`));
    }
  }

  welcome() {
    const start = () => {
      this.session.useTestAccount(FIRST_ACCOUNT);
      document.querySelector('#ticket').focus();
    };
    return [h('button', { class: 'submit', type: 'button', id: 'start', onclick: start }, t`Start trading`),
      h('p', {}, t`This exchange is in development mode. A test account has plenty of play money.`)];
  }
}
