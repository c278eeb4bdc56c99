// Who trades here: somebody who logged in, a test account of the development mode, or an API key whose secret this page
// alone can use.

import { exchangeClock } from './clock.js';
import { Source, notify } from './dom.js';
import { keep, kept, forget } from './keychain.js';
import { people } from './people.js';
import { t } from './texts.js';

/** Until the answer to a switch in another tab has replaced the cookie. */
const SWITCH_MS = 2_000;

/** Behind a load balancer, other gateways hear of a log-in later than the one that answered it. */
const NEW_MS = 10_000;

const encoder = new TextEncoder();

export class Session extends Source {
  account = null;
  key = null;
  /** Account of whoever logged in. The session itself is a cookie, which no script can read. */
  person = null;
  /** Null until the exchange has said it. */
  developmentMode = null;
  /** E-mail address of whoever logged in, once it is known. */
  email = null;
  /** Asked for at once: the answer is here when the first connection is. */
  present = people('GET', '/session').catch((error) => error);

  /** Whether people can log in and sign up here. While the service is down both are offered, and fail with a reason. */
  get offered() {
    this.offer ??= people('GET', '').catch(() => ({ log_in: true, sign_up: true }));
    return this.offer;
  }

  /** Takes up what the address bar or the person's own storage knows. */
  async resume(developmentMode) {
    if (this.isResumed) {
      return;
    }
    const session = await this.present;
    this.developmentMode = developmentMode;
    this.tell('mode');
    if (session.code === 'NO_ANSWER' || session.code === 'STARTING') {
      this.present = people('GET', '/session').catch((error) => error);
      throw session;
    }
    this.isResumed = true;
    if (this.isOpen) {
      return;
    }
    const account = developmentMode ? new URLSearchParams(location.search).get('account') : null;
    if (session.logged_in && !account) {
      this.logIn(session.account);
    } else if (/^\d{1,18}$/.test(account ?? '')) {
      this.useTestAccount(account);
    } else if (!developmentMode) {
      this.key = await kept();
      if (this.key) {
        this.tell('change');
      }
    }
  }

  get isOpen() {
    return this.account !== null || this.key !== null || this.person !== null;
  }

  /** Whether a gateway may refuse the log-in only because it has not heard of it yet. */
  get isNew() {
    return this.person !== null && Date.now() - this.loggedInAt < NEW_MS;
  }

  /** What its owner calls it. */
  get title() {
    return this.key ? t`API key ${this.key.id}` : this.person ? this.email ?? t`Account ${this.person}` : t`Test account ${this.account}`;
  }

  /** Tells one who trades here from the next. */
  get name() {
    return this.key ? `key ${this.key.id}` : this.person ? `person ${this.person}` : `test ${this.account}`;
  }

  logIn(account) {
    this.person = account;
    this.account = this.key = null;
    this.loggedInAt = Date.now();
    this.email = null;
    this.tell('change');
    people('GET', '/profile', undefined, account).then(({ email }) => {
      if (this.person === account) {
        this.email = email;
        this.tell('title');
      }
    }, () => undefined);
  }

  /** Replaces the session by one for a sub-account; without a number, for the master account. */
  async switchTo(account) {
    this.isSwitching = true;
    try {
      this.logIn((await people('PUT', '/session', { account }, this.person)).account);
    } finally {
      this.isSwitching = false;
    }
  }

  unlessEnded(error) {
    if (error.code !== 'SESSION_ENDED') {
      throw error;
    }
  }

  /** The exchange says that this person is logged in no more, unless it means the session that is being replaced. */
  end() {
    if (!this.isSwitching) {
      this.person = null;
      this.tell('change');
      const warn = () => this.warnIfLoggedIn();
      setTimeout(() => (document.hasFocus() ? warn() : addEventListener('focus', warn, { once: true })), SWITCH_MS);
    }
  }

  /** Another tab may have moved the session: this one must not look logged out, nor trade for another account unasked. */
  async warnIfLoggedIn() {
    const present = await people('GET', '/session').catch(() => null);
    if (present?.logged_in && !this.isOpen) {
      notify(t`This browser is still logged in. Reload the page to continue or to log out.`, 'warn');
    }
  }

  useTestAccount(account) {
    this.account = account;
    const address = new URL(location.href);
    address.searchParams.set('account', account);
    history.replaceState(null, '', address);
    this.tell('change');
  }

  /** Signs in if the exchange knows the key. The secret becomes one that can sign but not be read again. */
  async signIn(id, secret, remember, check) {
    if (!crypto.subtle) {
      throw new Error(t`Your browser can sign requests only on https or localhost pages: open this page at such an address.`);
    }
    if (!/^\d{1,20}$/.test(id)) {
      throw new Error(t`An API key id is a whole number.`);
    }
    if (!/^[0-9a-f]{64}$/i.test(secret)) {
      throw new Error(t`An API secret has 64 hex digits.`);
    }
    const bytes = Uint8Array.from(secret.match(/../g), (pair) => parseInt(pair, 16));
    const hmac = await crypto.subtle.importKey('raw', bytes, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);
    this.key = { id, hmac };
    try {
      await check();
    } catch (error) {
      this.key = null;
      throw error;
    }
    const isKept = !remember || (await keep(this.key).then(() => true, () => false));
    this.tell('change');
    if (!isKept) {
      throw new Error(t`You are logged in until you close this page: your browser does not let it keep the key.`);
    }
  }

  async signOut() {
    const { loggedInAt } = this;
    if (this.person) {
      // Another tab may have moved the session to another account.
      const { account = this.person } = await people('GET', '/session');
      await people('DELETE', '/session', undefined, account).catch(this.unlessEnded);
    }
    await forget();
    const address = new URL(location.href);
    address.searchParams.delete('account');
    history.replaceState(null, '', address);
    // The stream may have told of the end already: drawing the log-in form again would lose what is typed in it.
    // The user may even have logged in again since.
    if (this.isOpen && this.loggedInAt === loggedInAt) {
      this.person = this.key = this.account = null;
      this.tell('change');
    }
  }

  /** Headers that say who asks. Without a time in ms, a signature has the present one. */
  async headers(method, path, body, idempotencyKey, timeMs) {
    const now = this.key && (timeMs ?? (await exchangeClock.timestamp()));
    if (this.person) {
      return { 'X-Session-Account': this.person };
    }
    if (!this.key) {
      return this.account ? { 'X-Test-Account': this.account } : {};
    }
    const timestamp = String(now);
    const parts = [timestamp, method, path, ...(idempotencyKey ? [idempotencyKey] : []), body];
    return { 'X-API-Key': this.key.id, 'X-Timestamp': timestamp, 'X-Signature': await this.sign(parts.join('\n')) };
  }

  /** What a WebSocket must be told first; null if nothing. */
  async greeting(connectionId) {
    const { person } = this;
    if (person) {
      const signed = await people('POST', '/session/signature', { connection_id: connectionId }, person).catch(this.unlessEnded);
      if (signed) {
        return { type: 'auth', ...signed };
      }
      if (this.isSwitching || this.person !== person || this.isNew) {
        throw new Error('the session is being replaced, or is not known yet');
      }
      this.end();
      return null;
    }
    if (!this.key) {
      return null;
    }
    const timestamp = await exchangeClock.timestamp();
    const signature = await this.sign(`${timestamp}\nAUTH\n${connectionId}\n`);
    return { type: 'auth', api_key: this.key.id, timestamp, signature };
  }

  async sign(message) {
    const signature = await crypto.subtle.sign('HMAC', this.key.hmac, encoder.encode(message));
    return Array.from(new Uint8Array(signature), (byte) => byte.toString(16).padStart(2, '0')).join('');
  }
}
