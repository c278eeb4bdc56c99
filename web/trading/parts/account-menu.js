// Who trades here, a second trader, and how the page looks and speaks.

import { Part, h, notify, write } from '../dom.js';
import { beCareful, isCareful } from '../doubts.js';
import { showFees } from '../fees.js';
import { showFirm } from '../firm.js';
import { list } from '../forms.js';
import { icon, iconButton } from '../icons.js';
import { dialog } from '../dialog.js';
import { showKeys } from '../keyboard.js';
import { showLayout } from '../layout.js';
import { showProfile } from '../profile.js';
import { recall, remember } from '../store.js';
import { switchAccount } from '../sub-account.js';
import { LANGUAGES, chooseLanguage, language, t } from '../texts.js';

const FIRST = 1001;
const COUNT = 100;
const THEMES = { system: t`Same as the system`, dark: t`Dark`, light: t`Light` };

export class AccountMenu extends Part {
  build() {
    this.second = h('a', { class: 'button', id: 'second-trader', target: '_blank', rel: 'opener' }, t`Second trader`);
    this.who = h('span');
    this.append(this.second, h('button', { type: 'button', 'aria-haspopup': 'dialog', onclick: () => this.open() }, icon('person'), this.who),
      iconButton('layout', t`Layout`, showLayout));
    this.watch(this.session, 'change title mode');
    this.watch(this.account, 'info');
    this.watch(this.market, 'symbol');
    this.paint(recall('theme') ?? 'system');
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.paint(document.documentElement.dataset.theme));
  }

  draw() {
    const { session } = this;
    document.querySelector('#play-money').hidden = !session.developmentMode;
    this.second.hidden = !session.account;
    if (session.account) {
      const address = new URL(location.href);
      address.searchParams.set('account', String(FIRST + ((Number(session.account) - FIRST + 1) % COUNT)));
      this.second.href = address.href;
    }
    write(this.who, session.isOpen ? [this.account.subAccount, session.title].filter(Boolean).join(' · ') : t`Settings`);
  }

  open() {
    const { session, account: { subAccount } } = this;
    const button = (label, act, id) => h('button', { type: 'button', id, onclick: () => {
      box.close();
      act();
    } }, label);
    const change = (event) => {
      event.preventDefault();
      session.useTestAccount(event.target.elements.account.value);
      box.close();
    };
    const box = dialog(this.who.textContent,
      session.account && h('form', { onsubmit: change }, h('div', { class: 'field' },
        h('label', { for: 'account-number' }, t`Test account (${FIRST} to ${FIRST + COUNT - 1})`), h('div', { class: 'control' },
          h('input', { id: 'account-number', name: 'account', type: 'number', min: FIRST, max: FIRST + COUNT - 1, required: true, value: session.account }),
          h('button', {}, t`Change`)))),
      list('language', t`Language`, LANGUAGES, language, chooseLanguage),
      language !== 'en' && h('p', { class: 'hint' }, t`A language model made this translation, and nobody has checked it yet.`),
      list('theme', t`Colours`, THEMES, recall('theme'), (theme) => this.paint(theme)),
      h('label', { class: 'check' }, h('input', { type: 'checkbox', id: 'careful', checked: isCareful(), onchange: ({ target }) => beCareful(target.checked) }),
        t`Ask before an order that looks like a mistake`),
      document.querySelector('footer .links').cloneNode(true),
      h('div', { class: 'buttons' }, session.person && button(t`Security and API keys`, () => showProfile(this), 'profile'),
        session.isOpen && !subAccount && button(t`Sub-accounts`, () => showFirm(this), 'sub-accounts'),
        session.person && subAccount && button(t`Back to the master account`, () => switchAccount(session), 'to-master'),
        session.account && h('a', { class: 'button', href: this.second.href, target: '_blank', rel: 'opener' }, t`Second trader`),
        button(t`Fees`, () => showFees(this), 'fees'),
        h('a', { class: 'button', id: 'proof', href: `proof${location.search}`, target: '_blank' }, t`Proof of reserves`), button(t`Shortcuts`, showKeys),
        session.isOpen && button(session.account ? t`Stop trading` : t`Log out`, () => session.signOut().catch((error) => notify(error.message, 'error')))));
  }

  paint(theme) {
    remember('theme', theme);
    document.documentElement.dataset.theme = theme;
    document.querySelector('[name=theme-color]').content = getComputedStyle(document.documentElement).getPropertyValue('--panel');
    dispatchEvent(new Event('theme'));
  }
}
