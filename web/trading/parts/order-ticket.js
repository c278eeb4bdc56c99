// Connects the order form to the page. Its behaviour is in ticket/state.js and ticket/review.js.

import { deposit } from '../deposit.js';
import { Part, h } from '../dom.js';
import { showProtection } from '../maker-protection.js';
import { place } from '../orders.js';
import { recall, remember } from '../store.js';
import { Controls } from '../ticket/controls.js';
import { payingAsset } from '../ticket/numbers.js';
import { renderReview, renderState } from '../ticket/render.js';
import { review } from '../ticket/review.js';
import { EMPTY, reduce } from '../ticket/state.js';

const STORAGE_KEY = 'order form';

export class OrderTicket extends Part {
  state = EMPTY;
  controls = new Controls((action) => this.dispatch(action));
  signIn = h('sign-in');
  isRestored = false;
  isSending = false;
  wantsFocus = false;

  build() {
    const { market, account, session } = this;
    const { form, funding, protection } = this.controls;
    form.hidden = true;
    this.append(form, this.signIn);
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.send();
    });
    funding.addEventListener('click', () => deposit(payingAsset(this.state.values, market.terms), this.api));
    // Typing replaces a price that the trader has not chosen.
    const price = this.controls.inputs.get('price');
    price?.addEventListener('focus', () => this.state.isPriceChosen || price.select());
    protection.addEventListener('click', () => showProtection(this));

    this.watch(market, 'book ticker symbols');
    this.watch(account, 'change');
    this.watch(session, 'mode');
    session.on('change', () => this.onSessionChange());
    market.on('symbol', () => this.dispatch({ kind: 'market' }));
    market.on('terms', () => this.dispatch({ kind: 'terms' }));
    market.on('book ticker trades', () => this.lacksPrice && this.dispatch({ kind: 'prices' }));
    market.on('take', this.onLevel.bind(this));
    market.on('protect', this.onProtect.bind(this));
    market.on('invite', () => this.focusOn(session.isOpen ? '#ticket-price' : 'sign-in button'));
    // Phones discard a hidden page without a pagehide event.
    addEventListener('pagehide', () => this.save());
    document.addEventListener('visibilitychange', () => this.save());
  }

  /** @returns {import('../ticket/types.js').Context} */
  get context() {
    const { market, account, session } = this;
    return { market, account, isTestAccount: Boolean(session.account), isVisitor: !session.isOpen, now: Date.now() };
  }

  get lacksPrice() {
    const { isPriceChosen, values } = this.state;
    return !isPriceChosen && values.type === 'limit' && !values.price;
  }

  /** Identifies the account and market of a saved form. The browser keeps no API key, not even its id. */
  get owner() {
    return `${this.session.key ? 'key' : this.session.name} ${this.market.symbol}`;
  }

  /** @param {import('../ticket/types.js').Action} action */
  dispatch(action) {
    if (this.market.terms) {
      this.state = reduce(this.state, action, this.context);
      renderState(this.controls, this.state, this.market.terms);
      this.later();
    }
  }

  /** @param {import('../types.js').Level & {side: 'bid' | 'ask'}} level */
  onLevel(level) {
    this.dispatch({ kind: 'level', level });
  }

  /** @param {bigint} quantity */
  onProtect(quantity) {
    this.dispatch({ kind: 'protect', quantity });
    this.focusOn('#ticket-stop_price');
  }

  onSessionChange() {
    // A visitor may have watched the market for a long time.
    this.dispatch({ kind: 'terms' });
    this.wantsFocus = this.session.isOpen && this.contains(document.activeElement);
    if (!this.session.isOpen) {
      this.dispatch({ kind: 'reset' });
      remember(STORAGE_KEY, '{}', 'sessionStorage');
    }
    this.later();
  }

  /**
   * Waits for a frame, because a phone may not show the form yet.
   *
   * @param {string} selector
   */
  focusOn(selector) {
    requestAnimationFrame(() => /** @type {HTMLElement | null} */ (this.querySelector(selector))?.focus());
  }

  /** Keeps the form for this tab, so that reloading the page does not empty it. */
  save() {
    if (this.session.isOpen && this.isRestored) {
      remember(STORAGE_KEY, JSON.stringify({ ...this.state, owner: this.owner }), 'sessionStorage');
    }
  }

  restore() {
    this.isRestored = true;
    const saved = JSON.parse(recall(STORAGE_KEY, 'sessionStorage') ?? '{}');
    // An order that was begun before logging in is newer than the saved one.
    if (saved.owner === this.owner && !this.state.isBegun) {
      this.dispatch({ kind: 'restore', saved });
    }
  }

  draw() {
    const { session, market, controls } = this;
    this.signIn.hidden = session.isOpen;
    // Until the exchange has told its mode, a customer cannot be told from a visitor.
    const isVisitor = !session.isOpen && session.developmentMode !== null;
    this.classList.toggle('visitor', isVisitor);
    controls.form.hidden = !(session.isOpen || isVisitor) || !market.terms;
    controls.share.disabled = isVisitor;
    if (controls.form.hidden) {
      return;
    }
    if (session.isOpen && !this.isRestored) {
      this.restore();
    }
    renderReview(controls, review(this.state, this.context), this.isSending);
    if (this.wantsFocus) {
      this.wantsFocus = false;
      controls.sides.find((radio) => radio.checked)?.focus();
    }
  }

  async send() {
    if (this.isSending) {
      return;
    }
    if (!this.session.isOpen) {
      this.focusOn('sign-in button');
      return;
    }
    const { form, fields, submit } = this.controls;
    this.dispatch({ kind: 'submit' });
    const { request, problem, label } = review(this.state, this.context);
    this.isSending = request !== null;
    this.draw();
    if (!request) {
      const wrong = problem && fields.get(problem.field)?.control;
      wrong?.closest('details')?.setAttribute('open', '');
      wrong?.focus();
      return;
    }
    const isPlaced = await place(this, request, label).finally(() => (this.isSending = false));
    if (isPlaced) {
      this.dispatch({ kind: 'placed' });
    }
    this.draw();
    // Single-key shortcuts work again, and nothing is typed into a field by mistake.
    if (isPlaced && (form.contains(document.activeElement) || document.activeElement === document.body)) {
      submit.focus();
    }
  }
}
