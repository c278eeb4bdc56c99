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
      this.replaceChildren(...(developmentMode ? this.welcome() : [h('h2', {}, t`Log in to trade`)]));
      this.addLogIn(developmentMode);
    }
  }

  async addLogIn(developmentMode) {
    const offered = await this.session.offered;
    if (offered.sign_up) {
      this.append(h('button', { type: 'button', class: !developmentMode && 'submit', onclick: showSignUp }, t`Sign up`));
    }
    if (offered.log_in || !developmentMode) {
      this.append(h('button', { type: 'button', onclick: () => showLogIn(this) }, t`Log in`));
    }
  }

  welcome() {
    const start = () => {
      this.session.useTestAccount(FIRST_ACCOUNT);
      document.querySelector('#ticket').focus();
    };
    return [h('h2', {}, t`Try the exchange`),
      h('p', {}, t`This exchange is in development mode. A test account has plenty of play money.`),
      h('button', { class: 'submit buy', type: 'button', id: 'start', onclick: start }, t`Start trading`)];
  }
}
