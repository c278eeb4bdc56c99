// Puts the page together. Every part finds what it needs on itself: session, api, stream, market, account, holdings, news, alerts.

import { Account } from './account.js';
import { Alerts } from './alerts.js';
import { Api } from './api.js';
import { useHeaderActions } from './header-actions.js';
import { Holdings } from './holdings.js';
import { useKeys } from './keyboard.js';
import { useLayout } from './layout.js';
import { followMailLink } from './log-in.js';
import { Market } from './market.js';
import { useNavigation } from './navigation.js';
import { News } from './news.js';
import { ignoreRepeatedInput } from './repeated-input.js';
import { Session } from './session.js';
import { Stream } from './stream.js';
import { followTrailingStops } from './trailing-stops.js';
import { AccountMenu } from './parts/account-menu.js';
import { FundsPage } from './parts/account-page.js';
import { FundsPanel } from './parts/funds-panel.js';
import { HistoryPage } from './parts/history-page.js';
import { HistoryPanel } from './parts/history-panel.js';
import { MarketList, MarketTable } from './parts/market-list.js';
import { NewsBell } from './parts/news-bell.js';
import { OrderBook } from './parts/order-book.js';
import { OrderLists } from './parts/order-lists.js';
import { OrderTicket } from './parts/order-ticket.js';
import { PortfolioPanel } from './parts/portfolio-panel.js';
import { PriceChart } from './parts/price-chart.js';
import { SignIn } from './parts/sign-in.js';
import { StatementPanel } from './parts/statement-panel.js';
import { StatusLine } from './parts/status-line.js';
import { TradeList } from './parts/trade-list.js';

const session = new Session();
const api = new Api(session);
const stream = new Stream(session);
const market = new Market(api, stream);
const account = new Account(session, api, stream);
const news = new News(account, session, market);
const holdings = new Holdings(session, api, market, account);
const alerts = new Alerts(market, news);
const services = { session, api, stream, market, account, holdings, news, alerts };

useNavigation(market);
useLayout();
ignoreRepeatedInput();

const parts = {
  'sign-in': SignIn, 'order-ticket': OrderTicket, 'market-list': MarketList, 'market-table': MarketTable, 'status-line': StatusLine, 'order-book': OrderBook,
  'trade-list': TradeList, 'price-chart': PriceChart, 'history-panel': HistoryPanel, 'funds-panel': FundsPanel, 'portfolio-panel': PortfolioPanel,
  'statement-panel': StatementPanel, 'funds-page': FundsPage, 'history-page': HistoryPage,
  'news-bell': NewsBell, 'order-lists': OrderLists, 'account-menu': AccountMenu,
};
// The browser constructs custom elements without arguments.
Object.entries(parts).forEach(([name, part]) => customElements.define(name, class extends part {
  constructor() {
    super(services);
  }
}));

// A dialog about an account that trades here no more could only mislead.
let wasOpen = false;
session.on('change', () => {
  if (wasOpen) {
    document.querySelectorAll('dialog[open]').forEach((box) => box.close());
  }
  wasOpen = session.isOpen;
});

useKeys({ market, account, api, news });
useHeaderActions({ session, account, api });
followTrailingStops({ api, account });

const followLinks = () => followMailLink({ session, api });
addEventListener('hashchange', followLinks);
followLinks();

stream.connect();
market.load();
