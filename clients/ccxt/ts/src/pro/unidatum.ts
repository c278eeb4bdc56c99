//  ---------------------------------------------------------------------------

import { sha256 } from '@noble/hashes/sha2.js';
import unidatumRest from '../unidatum.js';
import { AuthenticationError, ChecksumError, ExchangeError, InvalidNonce } from '../base/errors.js';
import { ArrayCache, ArrayCacheBySymbolById, ArrayCacheByTimestamp } from '../base/ws/Cache.js';
import Client from '../base/ws/Client.js';
import type { Balances, Dict, Int, Num, OHLCV, Order, OrderBook, OrderSide, OrderType, Str, Strings, Ticker, Tickers, Trade } from '../base/types.js';

//  ---------------------------------------------------------------------------

export default class unidatum extends unidatumRest {
    describe (): any {
        return this.deepExtend (super.describe (), {
            'has': {
                'ws': true,
                'cancelAllOrdersWs': true,
                'cancelOrderWs': true,
                'createOrderWs': true,
                'editOrderWs': true,
                'watchBalance': true,
                'watchMyTrades': true,
                'watchOHLCV': true,
                'watchOrderBook': true,
                'watchOrders': true,
                'watchTicker': true,
                'watchTickers': true,
                'watchTrades': true,
            },
            'urls': {
                'api': {
                    'ws': 'ws://{hostname}/api/v1/websocket',
                },
            },
            'options': {
                'tradesLimit': 1000,
                'ordersLimit': 1000,
                'OHLCVLimit': 1000,
                'watchOrderBook': {
                    'checksum': true,
                },
            },
            'streaming': {
                'ping': this.ping,
                'keepAlive': 20000,
            },
        });
    }

    ping (client: Client) {
        return { 'type': 'ping' };
    }

    wsUrl (): string {
        return this.implodeHostname (this.urls['api']['ws']);
    }

    async watchPublic (channel: string, symbol: string, messageHash: string, request: Dict = {}, params = {}) {
        const subscribe: Dict = {
            'type': 'subscribe',
            'channel': channel,
            'symbol': this.marketId (symbol),
            'id': messageHash,
        };
        return await this.watch (this.wsUrl (), messageHash, this.deepExtend (subscribe, request, params), messageHash);
    }

    /**
     * @method
     * @name unidatum#watchOrderBook
     * @description watches information on open orders with bid (buy) and ask (sell) prices, volumes and other data
     * @param {string} symbol unified symbol of the market to fetch the order book for
     * @param {int} [limit] the maximum amount of order book entries to return, at most 1000
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} A dictionary of [order book structures]{@link https://docs.ccxt.com/#/?id=order-book-structure} indexed by market symbols
     */
    async watchOrderBook (symbol: string, limit: Int = undefined, params = {}): Promise<OrderBook> {
        await this.loadMarkets ();
        symbol = this.symbol (symbol);
        const depth = (limit === undefined) ? 100 : limit;
        const orderbook = await this.watchPublic ('orderbook', symbol, 'orderbook:' + symbol, { 'depth': depth }, params);
        return orderbook.limit ();
    }

    handleOrderBook (client: Client, message) {
        //
        //     {
        //         "type": "orderbook", "channel": "orderbook", "snapshot": false, "previous_sequence": 88, "sequence": 90,
        //         "checksum": 2796093630, "symbol": "DEC/USD", "bids": [ [ "99", "0" ], [ "98.5", "1" ] ], "asks": [],
        //         "status": "open", "time": "2026-01-31T12:00:00.125001Z"
        //     }
        //
        const symbol = this.safeSymbol (this.safeString (message, 'symbol'));
        const messageHash = 'orderbook:' + symbol;
        const timestamp = this.parse8601 (this.safeString (message, 'time'));
        if (this.safeBool (message, 'snapshot', false)) {
            const snapshot = this.parseOrderBook (message, symbol, timestamp);
            if (!(symbol in this.orderbooks)) {
                this.orderbooks[symbol] = this.orderBook ({}, 1000);
            }
            this.orderbooks[symbol].reset (snapshot);
        } else if (!(symbol in this.orderbooks)) {
            return;
        }
        const orderbook = this.orderbooks[symbol];
        if (!this.safeBool (message, 'snapshot', false)) {
            this.handleDeltas (orderbook['bids'], this.safeList (message, 'bids', []));
            this.handleDeltas (orderbook['asks'], this.safeList (message, 'asks', []));
        }
        orderbook['nonce'] = this.safeInteger (message, 'sequence');
        orderbook['timestamp'] = timestamp;
        orderbook['datetime'] = this.iso8601 (timestamp);
        const checked = this.handleOption ('watchOrderBook', 'checksum', true);
        if (checked && (this.checksumOf (orderbook) !== this.safeInteger (message, 'checksum'))) {
            delete client.subscriptions[messageHash];
            delete this.orderbooks[symbol];
            client.reject (new ChecksumError (this.id + ' ' + this.orderbookChecksumMessage (symbol)), messageHash);
            return;
        }
        client.resolve (orderbook, messageHash);
    }

    handleDelta (bookside, delta) {
        bookside.storeArray ([ this.safeFloat (delta, 0), this.safeFloat (delta, 1) ]);
    }

    handleDeltas (bookside, deltas) {
        for (let i = 0; i < deltas.length; i++) {
            this.handleDelta (bookside, deltas[i]);
        }
    }

    checksumOf (orderbook): number {
        const levels = [];
        const sides = [ orderbook['bids'], orderbook['asks'] ];
        for (let i = 0; i < sides.length; i++) {
            const side = sides[i];
            const count = Math.min (side.length, 100);
            for (let j = 0; j < count; j++) {
                levels.push (this.numberToString (side[j][0]) + ':' + this.numberToString (side[j][1]));
            }
        }
        return this.crc32 (levels.join ('|'), false);
    }

    /**
     * @method
     * @name unidatum#watchTrades
     * @description get the list of most recent trades for a particular symbol
     * @param {string} symbol unified symbol of the market to fetch trades for
     * @param {int} [since] timestamp in ms of the earliest trade to fetch
     * @param {int} [limit] the maximum amount of trades to fetch
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [trade structures]{@link https://docs.ccxt.com/#/?id=public-trades}
     */
    async watchTrades (symbol: string, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Trade[]> {
        await this.loadMarkets ();
        symbol = this.symbol (symbol);
        const trades = await this.watchPublic ('trades', symbol, 'trades:' + symbol, {}, params);
        if (this.newUpdates) {
            limit = trades.getLimit (symbol, limit);
        }
        return this.filterBySinceLimit (trades, since, limit, 'timestamp', true);
    }

    handleTrades (client: Client, message) {
        const symbol = this.safeSymbol (this.safeString (message, 'symbol'));
        if (!(symbol in this.trades) || this.safeBool (message, 'snapshot', false)) {
            this.trades[symbol] = new ArrayCache (this.safeInteger (this.options, 'tradesLimit', 1000));
        }
        const stored = this.trades[symbol];
        const trades = this.safeList (message, 'trades', []);
        for (let i = 0; i < trades.length; i++) {
            stored.append (this.parseTrade (trades[i], this.market (symbol)));
        }
        client.resolve (stored, 'trades:' + symbol);
    }

    /**
     * @method
     * @name unidatum#watchTicker
     * @description watches a price ticker, a statistical calculation with the information calculated over the past 24 hours for a specific market
     * @param {string} symbol unified symbol of the market to fetch the ticker for
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a [ticker structure]{@link https://docs.ccxt.com/#/?id=ticker-structure}
     */
    async watchTicker (symbol: string, params = {}): Promise<Ticker> {
        await this.loadMarkets ();
        symbol = this.symbol (symbol);
        return await this.watchPublic ('ticker', symbol, 'ticker:' + symbol, {}, params);
    }

    /**
     * @method
     * @name unidatum#watchTickers
     * @description watches price tickers of all markets of a specific list
     * @param {string[]} [symbols] unified symbols of the markets to fetch the tickers for, all if not assigned
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a dictionary of [ticker structures]{@link https://docs.ccxt.com/#/?id=ticker-structure}
     */
    async watchTickers (symbols: Strings = undefined, params = {}): Promise<Tickers> {
        await this.loadMarkets ();
        symbols = this.marketSymbols ((symbols === undefined) ? this.symbolsWithTickers () : symbols);
        const messageHashes = [];
        for (let i = 0; i < symbols.length; i++) {
            messageHashes.push ('ticker:' + symbols[i]);
        }
        const subscribe: Dict = {
            'type': 'subscribe',
            'channel': 'ticker',
            'symbols': this.marketIds (symbols),
        };
        const ticker = await this.watchMultiple (this.wsUrl (), messageHashes, this.extend (subscribe, params), messageHashes);
        if (this.newUpdates) {
            const result: Dict = {};
            result[ticker['symbol']] = ticker;
            return result;
        }
        return this.filterByArray (this.tickers, 'symbol', symbols);
    }

    symbolsWithTickers (): string[] {
        const symbols = [];
        for (let i = 0; i < this.symbols.length; i++) {
            const market = this.market (this.symbols[i]);
            if (this.safeString (market['info'], 'listing') !== 'delisted') {
                symbols.push (market['symbol']);
            }
        }
        return symbols;
    }

    handleTicker (client: Client, message) {
        const ticker = this.parseTicker (message);
        const symbol = ticker['symbol'];
        this.tickers[symbol] = ticker;
        client.resolve (ticker, 'ticker:' + symbol);
    }

    /**
     * @method
     * @name unidatum#watchOHLCV
     * @description watches historical candlestick data containing the open, high, low, and close price, and the volume of a market
     * @param {string} symbol unified symbol of the market to fetch OHLCV data for
     * @param {string} timeframe the length of time each candle represents
     * @param {int} [since] timestamp in ms of the earliest candle to fetch
     * @param {int} [limit] the maximum amount of candles to fetch
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {int[][]} A list of candles ordered as timestamp, open, high, low, close, volume
     */
    async watchOHLCV (symbol: string, timeframe = '1m', since: Int = undefined, limit: Int = undefined, params = {}): Promise<OHLCV[]> {
        await this.loadMarkets ();
        symbol = this.symbol (symbol);
        const interval = this.safeString (this.timeframes, timeframe, timeframe);
        const ohlcv = await this.watchPublic ('candles', symbol, 'candles:' + symbol + ':' + interval, { 'interval': interval }, params);
        if (this.newUpdates) {
            limit = ohlcv.getLimit (symbol, limit);
        }
        return this.filterBySinceLimit (ohlcv, since, limit, 0, true);
    }

    handleOHLCV (client: Client, message) {
        const symbol = this.safeSymbol (this.safeString (message, 'symbol'));
        const interval = this.safeString (message, 'interval');
        const timeframe = this.findTimeframe (interval);
        this.ohlcvs[symbol] = this.safeDict (this.ohlcvs, symbol, {});
        if (!(timeframe in this.ohlcvs[symbol])) {
            this.ohlcvs[symbol][timeframe] = new ArrayCacheByTimestamp (this.safeInteger (this.options, 'OHLCVLimit', 1000));
        }
        const stored = this.ohlcvs[symbol][timeframe];
        const candles = this.safeList (message, 'candles', []);
        for (let i = 0; i < candles.length; i++) {
            stored.append (this.parseOHLCV (candles[i]));
        }
        client.resolve (stored, 'candles:' + symbol + ':' + interval);
    }

    async authenticate () {
        this.checkRequiredCredentials ();
        const url = this.wsUrl ();
        if (!this.isTimeDifferenceKnown ()) {
            // all who wait share one ping, and so stay in their order
            await this.watch (url, 'time', { 'type': 'ping', 'id': 'time' }, 'time');
        }
        const client = this.client (url);
        const messageHash = 'authenticated';
        if (messageHash in client.subscriptions) {
            return await this.watch (url, messageHash, undefined, messageHash);
        }
        // what is signed is the id that the server greets with
        let connectionId = this.safeString (client.subscriptions, 'connectionId');
        if (connectionId === undefined) {
            connectionId = await this.watch (url, 'welcome', undefined, 'welcome');
        }
        const timestamp = this.nonce ();
        const text = timestamp.toString () + '\nAUTH\n' + connectionId + '\n';
        const request: Dict = {
            'type': 'auth',
            'id': messageHash,
            'api_key': this.apiKey,
            'timestamp': timestamp,
            'signature': this.hmac (this.encode (text), this.base16ToBinary (this.secret), sha256),
        };
        return await this.watch (url, messageHash, request, messageHash);
    }

    handleWelcome (client: Client, message) {
        const connectionId = this.safeString (message, 'connection_id');
        client.subscriptions['connectionId'] = connectionId;
        client.resolve (connectionId, 'welcome');
    }

    handleTime (client: Client, message) {
        const now = this.milliseconds ();
        this.options['timeDifference'] = now - this.parse8601 (this.safeString (message, 'time'));
        this.options['timeDifferenceLoadedAt'] = now;
        delete client.subscriptions['time'];
        client.resolve (true, 'time');
    }

    handleAuthenticated (client: Client, message) {
        // it stays: whoever asks later is answered at once
        const future = this.safeValue (client.futures, 'authenticated');
        if (future !== undefined) {
            future.resolve (true);
        }
    }

    async watchAccount (messageHash: string, params = {}) {
        await this.loadMarkets ();
        await this.authenticate ();
        const subscribe: Dict = {
            'type': 'subscribe',
            'channel': 'account',
        };
        return await this.watch (this.wsUrl (), messageHash, this.extend (subscribe, params), 'account');
    }

    /**
     * @method
     * @name unidatum#watchBalance
     * @description watch balance and get the amount of funds available for trading or funds locked in orders
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a [balance structure]{@link https://docs.ccxt.com/#/?id=balance-structure}
     */
    async watchBalance (params = {}): Promise<Balances> {
        return await this.watchAccount ('balance', params);
    }

    /**
     * @method
     * @name unidatum#watchOrders
     * @description watches information on multiple orders made by the user
     * @param {string} [symbol] unified market symbol of the market orders were made in
     * @param {int} [since] the earliest time in ms to fetch orders for
     * @param {int} [limit] the maximum number of order structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async watchOrders (symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Order[]> {
        await this.loadMarkets ();
        const messageHash = (symbol === undefined) ? 'orders' : 'orders:' + this.symbol (symbol);
        const orders = await this.watchAccount (messageHash, params);
        if (this.newUpdates) {
            limit = orders.getLimit (symbol, limit);
        }
        return this.filterBySymbolSinceLimit (orders, symbol, since, limit, true);
    }

    /**
     * @method
     * @name unidatum#watchMyTrades
     * @description watches information on multiple trades made by the user
     * @param {string} [symbol] unified market symbol of the market trades were made in
     * @param {int} [since] the earliest time in ms to fetch trades for
     * @param {int} [limit] the maximum number of trade structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [trade structures]{@link https://docs.ccxt.com/#/?id=trade-structure}
     */
    async watchMyTrades (symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Trade[]> {
        await this.loadMarkets ();
        const messageHash = (symbol === undefined) ? 'myTrades' : 'myTrades:' + this.symbol (symbol);
        const trades = await this.watchAccount (messageHash, params);
        if (this.newUpdates) {
            limit = trades.getLimit (symbol, limit);
        }
        return this.filterBySymbolSinceLimit (trades, symbol, since, limit, true);
    }

    handleAccount (client: Client, message) {
        if (this.safeBool (message, 'snapshot', false)) {
            this.balance = this.parseBalance (message);
            client.resolve (this.balance, 'balance');
            return;
        }
        const event = this.safeString (message, 'event');
        if (event === 'balance') {
            const balance = this.safeDict (message, 'balance', {});
            const account = this.account ();
            account['free'] = this.safeString (balance, 'available');
            account['used'] = this.safeString (balance, 'held');
            account['total'] = this.safeString (balance, 'total');
            this.balance[this.safeCurrencyCode (this.safeString (balance, 'asset'))] = account;
            this.balance['info'] = message;
            this.balance = this.safeBalance (this.balance);
            client.resolve (this.balance, 'balance');
        } else if (event === 'order') {
            if (this.orders === undefined) {
                this.orders = new ArrayCacheBySymbolById (this.safeInteger (this.options, 'ordersLimit', 1000));
            }
            const order = this.parseOrder (this.safeDict (message, 'order', {}));
            this.orders.append (order);
            client.resolve (this.orders, 'orders');
            client.resolve (this.orders, 'orders:' + order['symbol']);
        } else if (event === 'fill') {
            if (this.myTrades === undefined) {
                this.myTrades = new ArrayCacheBySymbolById (this.safeInteger (this.options, 'tradesLimit', 1000));
            }
            const trade = this.parseTrade (this.safeDict (message, 'fill', {}));
            this.myTrades.append (trade);
            client.resolve (this.myTrades, 'myTrades');
            client.resolve (this.myTrades, 'myTrades:' + trade['symbol']);
        }
    }

    async requestWs (request: Dict) {
        const askedAt = this.milliseconds ();
        const keyed = this.extend ({ 'idempotency_key': this.uuid () }, request);
        try {
            return await this.attemptWs (keyed, askedAt);
        } catch (e) {
            if (!this.wasTakenForLate (e, askedAt)) {
                throw e;
            }
        }
        return await this.attemptWs (keyed, askedAt);
    }

    async attemptWs (request: Dict, askedAt: number) {
        await this.authenticate ();
        const url = this.wsUrl ();
        const messageHash = this.uuid ();
        // an order ages while it waits for the connection; a cancel must cover the orders that waited with it
        const isCancel = (request['type'] === 'cancel') || (request['type'] === 'cancel_all');
        const time = isCancel ? this.milliseconds () : askedAt;
        const message: Dict = { 'id': messageHash, 'timestamp': time - this.options['timeDifference'] };
        return await this.watch (url, messageHash, this.extend (message, request), messageHash);
    }

    /**
     * @method
     * @name unidatum#createOrderWs
     * @description create a trade order over the websocket
     * @param {string} symbol unified symbol of the market to create an order in
     * @param {string} type 'market' or 'limit'
     * @param {string} side 'buy' or 'sell'
     * @param {float} amount how much you want to trade in units of the base currency
     * @param {float} [price] the price at which the order is to be fulfilled, in units of the quote currency, ignored in market orders
     * @param {object} [params] as for createOrder
     * @returns {object} an [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async createOrderWs (symbol: string, type: OrderType, side: OrderSide, amount: number, price: Num = undefined, params = {}): Promise<Order> {
        await this.loadMarkets ();
        const response = await this.requestWs ({ 'type': 'place', 'order': this.createOrderRequest (symbol, type, side, amount, price, params) });
        return this.parseOrder (response);
    }

    /**
     * @method
     * @name unidatum#editOrderWs
     * @description edit a trade order over the websocket
     * @param {string} id order id
     * @param {string} symbol unified symbol of the market to create an order in
     * @param {string} type not used
     * @param {string} side not used
     * @param {float} [amount] the new total, the filled part included
     * @param {float} [price] the price at which the order is to be fulfilled, in units of the quote currency
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} an [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async editOrderWs (id: string, symbol: string, type: OrderType, side: OrderSide, amount: Num = undefined, price: Num = undefined, params = {}): Promise<Order> {
        await this.loadMarkets ();
        const request = this.editOrderRequest (symbol, amount, price, params);
        const response = await this.requestWs (this.extend ({ 'type': 'amend', 'order_id': id }, request));
        return this.parseOrder (response);
    }

    /**
     * @method
     * @name unidatum#cancelOrderWs
     * @description cancels an open order over the websocket
     * @param {string} id order id
     * @param {string} [symbol] unified symbol of the market the order was made in
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} An [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async cancelOrderWs (id: string, symbol: Str = undefined, params = {}): Promise<Order> {
        await this.loadMarkets ();
        const response = await this.requestWs (this.extend ({ 'type': 'cancel', 'order_id': id }, params));
        return this.parseOrder (response);
    }

    /**
     * @method
     * @name unidatum#cancelAllOrdersWs
     * @description cancel all open orders over the websocket
     * @param {string} [symbol] unified market symbol, only orders in the market of this symbol are cancelled when symbol is not undefined
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async cancelAllOrdersWs (symbol: Str = undefined, params = {}): Promise<Order[]> {
        await this.loadMarkets ();
        const request: Dict = { 'type': 'cancel_all' };
        if (symbol !== undefined) {
            request['symbol'] = this.marketId (symbol);
        }
        const askedAt = this.milliseconds ();
        try {
            const first = await this.requestWs (this.extend (request, params));
            return this.parseMassCancel (first);
        } catch (e) {
            if (!this.wasTakenForLate (e, askedAt)) {
                throw e;
            }
        }
        // the exchange repeats the first outcome for its idempotency key, so this is a new request
        const second = await this.requestWs (this.extend (request, params));
        return this.parseMassCancel (second);
    }

    handleResponse (client: Client, message) {
        client.resolve (this.safeDict (message, 'result'), this.safeString (message, 'id'));
    }

    handleErrorMessage (client: Client, message) {
        const messageHash = this.safeString (message, 'id');
        const feedback = this.id + ' ' + this.json (message);
        let error = undefined;
        try {
            this.throwExactlyMatchedException (this.exceptions['exact'], this.safeString (message, 'code'), feedback);
            throw new ExchangeError (feedback);
        } catch (e) {
            error = e;
        }
        if (error instanceof InvalidNonce) {
            this.options['timeDifferenceLoadedAt'] = 0;
        }
        if (messageHash !== undefined) {
            delete client.subscriptions[messageHash];
            client.reject (error, messageHash);
        } else if (error instanceof AuthenticationError) {
            delete client.subscriptions['authenticated'];
            client.reject (error, 'authenticated');
        } else {
            client.reject (error);
        }
    }

    handleMessage (client: Client, message) {
        const methods: Dict = {
            'welcome': this.handleWelcome,
            'authenticated': this.handleAuthenticated,
            'orderbook': this.handleOrderBook,
            'trades': this.handleTrades,
            'ticker': this.handleTicker,
            'candles': this.handleOHLCV,
            'account': this.handleAccount,
            'response': this.handleResponse,
            'error': this.handleErrorMessage,
        };
        const type = this.safeString (message, 'type');
        if ((type === 'pong') || (type === 'heartbeat')) {
            client.lastPong = this.milliseconds ();
            if (this.safeString (message, 'id') === 'time') {
                this.handleTime (client, message);
            }
            return;
        }
        const method = this.safeValue (methods, type);
        if (method !== undefined) {
            method.call (this, client, message);
        }
    }
}
