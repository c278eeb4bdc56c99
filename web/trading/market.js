// The markets there are, and of the chosen one its book and trades, as far as they are the present.

import { Source } from './dom.js';
import { DECIMALS, units, decimalsOf } from './decimal.js';

export const DEPTH = 200;
const SYMBOLS = '/api/v1/market/symbols';
const MAX_TRADES = 500;
const RETRY_MS = 1_000;
/** As many as one message can name. */
const MAX_TICKERS = 1_000;

export class Market extends Source {
  /** The terms of the markets that are listed or announced. */
  symbols = new Map();
  /** The terms of the others, for their history. */
  delisted = new Map();
  descriptions = new Map();
  loads = 0;
  tickers = new Map();
  followed = [];
  trades = [];
  areTradesLoaded = false;
  book = { bids: [], asks: [], sequence: 0, isPresent: false, time: null };

  constructor(api, stream) {
    super();
    this.api = api;
    this.stream = stream;
    stream.on('ticker', (ticker) => {
      this.tickers.set(ticker.symbol, ticker);
      this.tell('ticker', ticker);
    });
    stream.on('orderbook', (message) => this.takeBook(message));
    stream.on('trades', (message) => this.takeTrades(message));
    // Markets may have changed while there was no connection.
    stream.on('welcome', () => this.load());
    stream.on('symbols', ({ changed }) => (this.isLoading ? this.load() : this.takeTerms(changed)));
    stream.on('state', () => {
      if (stream.state === 'offline') {
        this.book.isPresent = false;
      }
      this.tell('book');
    });
  }

  /** Learns what there is. An exchange that is starting, or has no market yet, answers in a while. */
  async load() {
    const load = ++this.loads;
    this.isLoading = true;
    this.loadAssets();
    const { symbols } = await this.api.get(`${SYMBOLS}?delisted=true`).catch(() => ({ symbols: [] }));
    // An older answer serves until the newest has come, but must not replace it.
    const isNewest = load === this.loads;
    if (symbols.length > 0 && (isNewest || !this.symbol)) {
      this.takeTerms(symbols);
    }
    if (isNewest && symbols.length === 0) {
      setTimeout(() => load === this.loads && this.load(), RETRY_MS);
    } else if (isNewest) {
      this.isLoading = false;
    }
  }

  async loadAssets() {
    const { assets } = await this.api.get('/api/v1/market/assets').catch(() => ({ assets: [] }));
    assets.forEach((description) => this.descriptions.set(description.asset, description));
    this.tell('assets');
  }

  /** A market that is delisted while it is shown stays on the screen, so that no order goes to another by mistake. */
  takeTerms(entries) {
    const before = this.terms;
    for (const entry of entries) {
      const [home, other] = entry.listing === 'delisted' ? [this.delisted, this.symbols] : [this.symbols, this.delisted];
      home.set(entry.symbol, { ...entry, priceDecimals: decimalsOf(entry.tick_size) });
      other.delete(entry.symbol);
    }
    this.choose(this.symbol ?? this.addressed ?? [...this.symbols.keys(), ...this.delisted.keys()][0]);
    this.subscribeToTickers();
    if (before && ['tick_size', 'lot_size', 'min_notional'].some((field) => before[field] !== this.terms[field])) {
      this.tell('terms');
    }
    if (!this.isLoading && entries.some(({ base, quote }) => !this.descriptions.has(base) || !this.descriptions.has(quote))) {
      this.loadAssets();
    }
    this.tell('symbols');
  }

  subscribeToTickers() {
    const symbols = [...this.symbols.keys()].slice(0, MAX_TICKERS);
    if (symbols.join() !== this.tickerSymbols) {
      this.tickerSymbols = symbols.join();
      this.stream.want('ticker', symbols.length > 0 ? { channel: 'ticker', symbols } : null);
    }
  }

  /** The market that the page's address names, if it exists. */
  get addressed() {
    const named = new URLSearchParams(location.search).get('market')?.replace('-', '/');
    return this.termsOf(named)?.symbol;
  }

  followAddress() {
    if (this.addressed) {
      this.choose(this.addressed);
    }
  }

  writeAddress() {
    if (this.symbol) {
      const address = new URL(location.href);
      address.searchParams.set('market', this.symbol.replace('/', '-'));
      history.replaceState(null, '', address);
    }
  }

  termsOf(symbol) {
    return this.symbols.get(symbol) ?? this.delisted.get(symbol);
  }

  get terms() {
    return this.termsOf(this.symbol);
  }

  get assets() {
    const traded = [...this.symbols.values()].flatMap(({ base, quote }) => [base, quote]);
    return [...new Set([...traded, ...this.descriptions.keys()])].sort();
  }

  assetOf(asset) {
    const { name = asset, decimals = DECIMALS } = this.descriptions.get(asset) ?? {};
    return { asset, name, decimals };
  }

  get ticker() {
    return this.tickers.get(this.symbol);
  }

  /** Tickers come less often than trades. */
  get lastPrice() {
    return this.trades[0]?.price ?? this.ticker?.last_price;
  }

  /** Whether what the book shows is how the market is. */
  get isLive() {
    return this.book.isPresent && this.stream.state === 'live';
  }

  choose(symbol) {
    if (symbol === this.symbol) {
      return;
    }
    this.symbol = symbol;
    this.book = { bids: [], asks: [], sequence: 0, isPresent: false, time: null };
    this.trades = [];
    this.areTradesLoaded = false;
    this.writeAddress();
    this.stream.want('book', { channel: 'orderbook', symbol, depth: DEPTH });
    this.subscribeToTrades();
    this.tell('symbol');
  }

  /** Receives the trades of these markets too, whichever one is shown. */
  follow(symbols) {
    const known = [...new Set(symbols)].filter((symbol) => this.symbols.has(symbol)).sort();
    if (known.join() !== this.followed.join()) {
      this.followed = known;
      this.subscribeToTrades();
    }
  }

  subscribeToTrades() {
    this.stream.want('trades', { channel: 'trades', symbols: [...new Set([this.symbol, ...this.followed])] });
  }

  takeBook(message) {
    if (message.symbol !== this.symbol) {
      return;
    }
    const { book } = this;
    if (message.snapshot) {
      book.bids = message.bids.map(level);
      book.asks = message.asks.map(level);
      book.isPresent = true;
    } else if (message.previous_sequence !== book.sequence) {
      // Something is missing: the levels that are shown are not the market's until there is a snapshot.
      if (book.isPresent) {
        book.isPresent = false;
        this.stream.again('book');
      }
      this.tell('book');
      return;
    } else {
      message.bids.forEach((change) => place(book.bids, level(change), (a, b) => a > b));
      message.asks.forEach((change) => place(book.asks, level(change), (a, b) => a < b));
    }
    book.sequence = message.sequence;
    book.time = message.time;
    this.tell('book');
  }

  takeTrades(message) {
    this.tell('followed-trades', message);
    if (message.symbol !== this.symbol) {
      return;
    }
    const last = BigInt(this.trades[0]?.trade_id ?? 0);
    if (message.snapshot && BigInt(message.trades[0]?.trade_id ?? 0) > last) {
      // Between what is known and this there may have been others.
      this.trades = [];
    }
    const fresh = message.trades.filter((trade) => BigInt(trade.trade_id) > last).reverse();
    this.trades = [...fresh, ...this.trades].slice(0, MAX_TRADES);
    this.areTradesLoaded = true;
    this.tell('trades', fresh);
  }
}

function level([price, quantity]) {
  return { price: units(price), quantity: units(quantity) };
}

function place(side, changed, isBetter) {
  let low = 0;
  let high = side.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBetter(side[middle].price, changed.price)) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  const isThere = side[low]?.price === changed.price;
  if (changed.quantity === 0n) {
    side.splice(low, isThere ? 1 : 0);
  } else {
    side.splice(low, isThere ? 1 : 0, changed);
  }
}
