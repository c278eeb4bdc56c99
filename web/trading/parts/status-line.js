// The ticker of the market, and whether all of this is the present.

import { Part, h, write } from '../dom.js';
import { roughly, show, time } from '../decimal.js';
import { listingNotice } from '../market-state.js';
import { currentRoute } from '../navigation.js';
import { change, tone } from './market-list.js';
import { isolated, t } from '../texts.js';

const NAME = document.title;
const AUCTION_MS = 1_000;
const HALT_MS = 5_000;
const STATUS = {
  post_only: t`Post-only: orders that would trade at once are rejected.`,
  cancel_only: t`Cancel-only: no new orders.`,
  halted: t`Trading is halted: you can only cancel orders.`,
  auction: t`Auction: orders are collected and matched at the end.`,
};
const ACCOUNT_STATUS = {
  blocked: t`Your account is blocked, so you cannot trade or withdraw. Contact the exchange’s operator.`,
  closed: t`Your account is closed, so you cannot trade or withdraw.`,
};
const PAGE_TITLES = { funds: t`Funds`, history: t`History` };

export class StatusLine extends Part {
  build() {
    const fact = (name) => h('div', {}, h('dt', {}, name), h('dd', { dir: 'auto' }));
    this.price = h('strong', { class: 'price' });
    this.facts = h('dl', {}, ...[t`24 h change`, t`24 h high`, t`24 h low`, t`24 h volume`].map(fact));
    this.phase = h('span', { class: 'phase' });
    this.state = h('span', { class: 'state', role: 'status' });
    this.blocked = h('p', { id: 'blocked', role: 'alert', hidden: true });
    this.simulated = h('span', { id: 'simulated', hidden: true }, t`Simulated traders`);
    this.append(this.price, this.facts, this.simulated, this.phase, this.state, this.blocked);
    this.watch(this.market, 'symbol symbols ticker book trades');
    addEventListener('route', () => this.later());
    this.watch(this.stream, 'state welcome');
    this.watch(this.account, 'warning change');
  }

  draw() {
    const { terms, ticker, isLive } = this.market;
    const values = this.facts.querySelectorAll('dd');
    const decimals = terms?.priceDecimals ?? 0;
    write(this.price, show(this.market.lastPrice, decimals));
    this.price.className = `price ${tone(ticker)}`;
    write(values[0], change(ticker));
    values[0].className = tone(ticker);
    write(values[1], show(ticker?.high_24h, decimals));
    write(values[2], show(ticker?.low_24h, decimals));
    write(values[3], ticker ? [[ticker.volume_24h, terms.base], [ticker.quote_volume_24h, terms.quote]]
      .map(([volume, asset]) => isolated(`${roughly(volume)} ${asset}`)).join(' · ') : '–');
    const notice = listingNotice(terms);
    const phase = !notice && STATUS[ticker?.status] && `${ticker.symbol} ${ticker.status}`;
    write(this.phase, phase ? [STATUS[ticker.status], this.phaseOf === phase && this.outlook].filter(Boolean).join(' ') : notice);
    this.askPhase(ticker, phase);
    const price = ticker?.last_price ? `${show(ticker.last_price, decimals)} ` : '';
    document.title = [PAGE_TITLES[currentRoute().view] ?? (terms && price + terms.symbol), NAME].filter(Boolean).join(' · ');
    this.classList.toggle('old', !isLive);
    this.simulated.hidden = !this.stream.welcome?.simulated_traders;
    write(this.blocked, ACCOUNT_STATUS[this.account.status] ?? '');
    this.blocked.hidden = !this.blocked.textContent;
    const [kind, words] = this.condition();
    this.state.dataset.state = kind;
    write(this.state, words);
  }

  /** While the market is not open: until when, and what an auction would give if it ended now. */
  askPhase(ticker, phase) {
    if (!phase) {
      this.phaseOf = null;
    }
    if (!phase || this.asked) {
      return;
    }
    this.asked = setTimeout(async () => {
      const { status, until, indicative_price: price, indicative_volume: volume } =
        await this.api.get(`/api/v1/market/${ticker.symbol.replace('/', '-')}/auction`).catch(() => ({}));
      this.phaseOf = `${ticker.symbol} ${status}`;
      this.outlook = [until && t`Ends at ${time(until)}.`, price && t`Indicative: ${show(volume)} at ${show(price, this.market.termsOf(ticker.symbol)?.priceDecimals)}.`].filter(Boolean).join(' ');
      this.asked = null;
      this.later();
    }, this.phaseOf !== phase || ticker.status === 'auction' ? AUCTION_MS : HALT_MS);
  }

  condition() {
    const { stream, market, account } = this;
    const since = time(stream.since);
    if (stream.state === 'offline' || stream.state === 'connecting') {
      return ['offline', t`Not live since ${since}: connecting`];
    }
    if (stream.state === 'stale') {
      return ['stale', t`No market data since ${since}`];
    }
    if (!market.book.isPresent) {
      return ['stale', t`Not live yet: loading the order book`];
    }
    if (this.session.isOpen && !(stream.isGreeted && account.isKnown)) {
      return ['stale', account.problem ?? t`Loading your orders and balances`];
    }
    return account.warning ? ['stale', t`Your orders and balances are delayed`] : ['live', t`Live`];
  }
}
