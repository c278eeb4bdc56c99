// The bell: what happened to the account's orders and money, newest first, and the alerts that wait for a price.

import { show, time } from '../decimal.js';
import { Part, h, notify, reconcile, write } from '../dom.js';
import { field, form } from '../forms.js';
import { iconButton } from '../icons.js';
import { isLoud, isOnDesktop, makeLoud, useDesktop } from '../signals.js';
import { t } from '../texts.js';
import { amount } from '../ticket-form.js';

export class NewsBell extends Part {
  build() {
    const { market, alerts } = this;
    this.count = h('span', { class: 'count' });
    this.bell = iconButton('bell', t`Notifications`, () => this.open(this.panel.hidden), { id: 'bell', 'aria-expanded': 'false', 'aria-controls': 'panel-news' });
    this.bell.append(this.count);
    this.rows = h('ul', { class: 'news', tabindex: 0, 'aria-label': t`Notifications` });
    this.empty = h('p', { class: 'hint' }, t`Fills, triggers, cancellations, deposits and withdrawals appear here.`);
    this.waiting = h('ul');
    this.price = field('alert-price', '', { inputmode: 'decimal', autocomplete: 'off' });
    const add = (values, element) => {
      alerts.add(amount(values, 'alert-price', market.terms.tick_size, market.terms.quote));
      element.reset();
    };
    const desktop = async ({ target }) => {
      const isWanted = target.checked;
      target.checked = await useDesktop(isWanted);
      if (isWanted && !target.checked) {
        notify(t`Your browser does not allow notifications for this page.`, 'warn');
      }
    };
    const check = (label, checked, onchange) => h('label', { class: 'check' }, h('input', { type: 'checkbox', checked, onchange }), label);
    this.panel = h('div', { id: 'panel-news', hidden: true }, h('h2', {}, t`Notifications`), this.empty, this.rows,
      h('h2', {}, t`Price alerts`), this.waiting, form(t`Add`, add, this.price), h('p', { class: 'hint' }, t`Alerts work while this page is open.`),
      h('div', {}, check(t`Play a sound`, isLoud(), ({ target }) => makeLoud(target.checked)), check(t`Show browser notifications`, isOnDesktop(), desktop)));
    this.append(this.bell, this.panel);
    document.addEventListener('pointerdown', ({ target }) => this.contains(target) || this.open(false));
    this.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') {
        this.open(false);
        this.bell.focus();
      }
    });
    this.watch(this.news, 'change');
    this.watch(alerts, 'change');
    this.watch(market, 'symbol');
  }

  open(isOpen) {
    this.panel.hidden = !isOpen;
    this.bell.setAttribute('aria-expanded', String(isOpen));
    this.later();
  }

  draw() {
    const { news, alerts, market } = this;
    write(this.count, news.unread ? String(Math.min(news.unread, 99)) : '');
    this.bell.setAttribute('aria-label', `${t`Notifications`} ${this.count.textContent}`.trim());
    if (this.panel.hidden) {
      return;
    }
    write(this.price.querySelector('label'), t`Tell me when ${market.symbol} reaches`);
    this.empty.hidden = news.list.length > 0;
    this.rows.hidden = news.list.length === 0;
    reconcile(this.rows, news.list, ({ id }) => id, ({ message, kind }) => h('li', { 'data-kind': kind }, h('span', {}, message), h('span', { class: 'hint' })),
      (row, item) => write(row.lastChild, time(item.time)));
    reconcile(this.waiting, alerts.list, ({ id }) => id, ({ id, symbol, price, isAbove }) => h('li', {}, h('span', { dir: 'ltr' }, `${symbol} ${isAbove ? '≥' : '≤'} ${show(price, this.market.termsOf(symbol)?.priceDecimals)}`),
      h('button', { type: 'button', class: 'small plain', onclick: () => alerts.remove(id) }, t`Remove`)), () => undefined);
    if (news.unread && !document.hidden) {
      news.read();
    }
  }
}
