//  ---------------------------------------------------------------------------

import { sha256 } from '@noble/hashes/sha2.js';
import Exchange from './abstract/unidatum.js';
import { Precise } from './base/Precise.js';
import { AccountSuspended, AuthenticationError, BadRequest, BadSymbol, DuplicateOrderId, ExchangeError, ExchangeNotAvailable, InsufficientFunds, InvalidAddress, InvalidNonce, InvalidOrder, MarketClosed, NotSupported, OrderImmediatelyFillable, OrderNotFound, PermissionDenied, RateLimitExceeded, RequestTimeout } from './base/errors.js';
import { TICK_SIZE } from './base/functions/number.js';
import type { Balances, Currencies, Currency, DepositAddress, Dict, Int, LedgerEntry, Market, Num, OHLCV, Order, OrderBook, OrderRequest, OrderSide, OrderType, Str, Strings, Ticker, Tickers, Trade, TradingFees, Transaction, int } from './base/types.js';

//  ---------------------------------------------------------------------------

/**
 * @class unidatum
 * @augments Exchange
 */
export default class unidatum extends Exchange {
    describe (): any {
        return this.deepExtend (super.describe (), {
            'id': 'unidatum',
            'name': 'Unidatum Exchange',
            'countries': [],
            'rateLimit': 10,
            'version': 'v1',
            'certified': false,
            'pro': true,
            'has': {
                'CORS': undefined,
                'spot': true,
                'margin': false,
                'swap': false,
                'future': false,
                'option': false,
                'cancelAllOrders': true,
                'cancelAllOrdersAfter': true,
                'cancelOrder': true,
                'cancelOrders': true,
                'createMarketBuyOrderWithCost': true,
                'createOrder': true,
                'createOrders': true,
                'createPostOnlyOrder': true,
                'createReduceOnlyOrder': true,
                'createStopLimitOrder': true,
                'createStopLossOrder': true,
                'createStopMarketOrder': true,
                'createStopOrder': true,
                'createTakeProfitOrder': true,
                'createTrailingAmountOrder': true,
                'createTrailingPercentOrder': true,
                'createTriggerOrder': true,
                'editOrder': true,
                'fetchBalance': true,
                'fetchBidsAsks': true,
                'fetchCanceledOrders': true,
                'fetchClosedOrders': true,
                'fetchCurrencies': true,
                'fetchDepositAddress': true,
                'fetchDeposits': true,
                'fetchLedger': true,
                'fetchMarkets': true,
                'fetchMyTrades': true,
                'fetchOHLCV': true,
                'fetchOpenOrders': true,
                'fetchOrder': true,
                'fetchOrderBook': true,
                'fetchOrders': true,
                'fetchOrderTrades': true,
                'fetchStatus': true,
                'fetchTicker': true,
                'fetchTickers': true,
                'fetchTime': true,
                'fetchTrades': true,
                'fetchTradingFees': true,
                'fetchWithdrawal': true,
                'fetchWithdrawals': true,
                'withdraw': true,
            },
            'timeframes': {
                '1s': '1s',
                '1m': '1m',
                '3m': '3m',
                '5m': '5m',
                '15m': '15m',
                '30m': '30m',
                '1h': '1h',
                '2h': '2h',
                '4h': '4h',
                '6h': '6h',
                '8h': '8h',
                '12h': '12h',
                '1d': '1d',
                '3d': '3d',
                '1w': '1w',
                '1M': '1M',
            },
            'hostname': 'localhost:8000',
            'urls': {
                'api': {
                    'public': 'http://{hostname}',
                    'private': 'http://{hostname}',
                },
                'doc': 'http://localhost:8000/docs',
            },
            'api': {
                'public': {
                    'get': {
                        'health': { 'cost': 1 },
                        'api/v1/time': { 'cost': 1 },
                        'api/v1/candles': { 'cost': 1 },
                        'api/v1/market/assets': { 'cost': 1 },
                        'api/v1/market/symbols': { 'cost': 1 },
                        'api/v1/market/tickers': { 'cost': 1 },
                        'api/v1/market/best-prices': { 'cost': 1 },
                        'api/v1/market/{symbol}/orderbook': { 'cost': 1 },
                        'api/v1/market/{symbol}/trades': { 'cost': 1 },
                        'api/v1/market/{symbol}/ticker': { 'cost': 1 },
                    },
                },
                'private': {
                    'get': {
                        'api/v1/orders': { 'cost': 1 },
                        'api/v1/orders/{id}': { 'cost': 1 },
                        'api/v1/account/balance': { 'cost': 1 },
                        'api/v1/account/info': { 'cost': 1 },
                        'api/v1/account/fills': { 'cost': 1 },
                        'api/v1/account/ledger': { 'cost': 1 },
                        'api/v1/account/deposit-address': { 'cost': 1 },
                        'api/v1/account/deposits': { 'cost': 1 },
                        'api/v1/account/withdrawals': { 'cost': 1 },
                        'api/v1/account/withdrawals/{id}': { 'cost': 1 },
                    },
                    'post': {
                        'api/v1/orders': { 'cost': 1 },
                        'api/v1/orders/test': { 'cost': 1 },
                        'api/v1/orders/oco': { 'cost': 1 },
                        'api/v1/orders/batch': { 'cost': 1 },
                        'api/v1/account/cancel-all-after': { 'cost': 1 },
                        'api/v1/account/withdrawals': { 'cost': 1 },
                    },
                    'put': {
                        'api/v1/orders/{id}': { 'cost': 1 },
                    },
                    'delete': {
                        'api/v1/orders': { 'cost': 1 },
                        'api/v1/orders/{id}': { 'cost': 1 },
                    },
                },
            },
            'precisionMode': TICK_SIZE,
            'options': {
                'adjustForTimeDifference': true, // the exchange counts an order's deadline from its timestamp
                'timeDifference': 0, // the local clock minus the exchange's
                'timeDifferenceLoadedAt': 0,
                'timeDifferenceMaxAge': 60000,
                'validFor': 10000, // how long after its timestamp the exchange executes an order
                'renewFor': 14000, // it remembers a key for 25 s, so the last retry must have expired by then
                'changes': {}, // the calls in progress, by idempotency key
            },
            'requiredCredentials': {
                'apiKey': true,
                'secret': true,
            },
            'features': {
                'spot': {
                    'sandbox': false,
                    'createOrder': {
                        'marginMode': false,
                        'triggerPrice': true,
                        'triggerPriceType': undefined,
                        'triggerDirection': false,
                        'stopLossPrice': true,
                        'takeProfitPrice': true,
                        'attachedStopLossTakeProfit': undefined,
                        'timeInForce': {
                            'IOC': true,
                            'FOK': true,
                            'PO': true,
                            'GTD': true,
                        },
                        'hedged': false,
                        'trailing': true,
                        'leverage': false,
                        'marketBuyByCost': true,
                        'marketBuyRequiresPrice': false,
                        'selfTradePrevention': true,
                        'iceberg': true,
                    },
                    'createOrders': {
                        'max': 64,
                    },
                    'fetchMyTrades': {
                        'marginMode': false,
                        'limit': 1000,
                        'daysBack': undefined,
                        'untilDays': undefined,
                        'symbolRequired': false,
                    },
                    'fetchOrder': {
                        'marginMode': false,
                        'trigger': false,
                        'trailing': false,
                        'symbolRequired': false,
                    },
                    'fetchOpenOrders': {
                        'marginMode': false,
                        'limit': 500,
                        'trigger': false,
                        'trailing': false,
                        'symbolRequired': false,
                    },
                    'fetchOrders': {
                        'marginMode': false,
                        'limit': 500,
                        'daysBack': undefined,
                        'untilDays': undefined,
                        'trigger': false,
                        'trailing': false,
                        'symbolRequired': false,
                    },
                    'fetchClosedOrders': {
                        'marginMode': false,
                        'limit': 500,
                        'daysBack': undefined,
                        'daysBackCanceled': undefined,
                        'untilDays': undefined,
                        'trigger': false,
                        'trailing': false,
                        'symbolRequired': false,
                    },
                    'fetchOHLCV': {
                        'limit': 1000,
                    },
                },
                'swap': {
                    'linear': undefined,
                    'inverse': undefined,
                },
                'future': {
                    'linear': undefined,
                    'inverse': undefined,
                },
            },
            'exceptions': {
                'exact': {
                    'ACCOUNT_BLOCKED': AccountSuspended,
                    'DUPLICATE_CLIENT_ORDER_ID': DuplicateOrderId,
                    'EXPIRED_COMMAND': InvalidNonce, // it came too late, and had no effect
                    'HISTORY_UNAVAILABLE': ExchangeNotAvailable,
                    'IN_DOUBT': RequestTimeout, // it may have had its effect: ask by clientOrderId
                    'INSTRUMENT_CANCEL_ONLY': MarketClosed,
                    'INSTRUMENT_HALTED': MarketClosed,
                    'INSTRUMENT_IN_AUCTION': MarketClosed,
                    'INSTRUMENT_POST_ONLY': MarketClosed,
                    'INSUFFICIENT_BALANCE': InsufficientFunds,
                    'INVALID_ADDRESS': InvalidAddress,
                    'INVALID_API_KEY': AuthenticationError,
                    'INVALID_CREDENTIALS': AuthenticationError,
                    'INVALID_SIGNATURE': AuthenticationError,
                    'MISSING_CREDENTIALS': AuthenticationError,
                    'NOT_PERMITTED': PermissionDenied,
                    'ORDER_CLOSED': OrderNotFound,
                    'POST_ONLY_WOULD_TAKE': OrderImmediatelyFillable,
                    'RATE_LIMITED': RateLimitExceeded,
                    'REQUEST_ID_REUSED': DuplicateOrderId,
                    'STALE_TIMESTAMP': InvalidNonce,
                    'UNKNOWN_ORDER': OrderNotFound,
                    'UNKNOWN_SYMBOL': BadSymbol,
                    'UNSUPPORTED': NotSupported,
                },
                'status': {
                    '400': BadRequest,
                    '401': AuthenticationError,
                    '403': PermissionDenied,
                    '404': BadRequest,
                    '422': InvalidOrder,
                    '503': ExchangeNotAvailable,
                },
            },
        });
    }

    /**
     * @method
     * @name unidatum#fetchTime
     * @description fetches the current integer timestamp in milliseconds from the exchange server
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {int} the current integer timestamp in milliseconds from the exchange server
     */
    async fetchTime (params = {}): Promise<Int> {
        const response = await this.publicGetApiV1Time (params);
        return this.safeInteger (response, 'timestamp');
    }

    /**
     * @method
     * @name unidatum#fetchStatus
     * @description the latest known information on the availability of the exchange API
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a [status structure]{@link https://docs.ccxt.com/#/?id=exchange-status-structure}
     */
    async fetchStatus (params = {}) {
        const response = await this.publicGetHealth (params);
        const accepting = this.safeBool (response, 'accepting_orders', false);
        const time = this.safeString (response, 'time');
        return {
            'status': accepting ? 'ok' : 'maintenance',
            'updated': this.parse8601 (time),
            'eta': undefined,
            'url': undefined,
            'info': response,
        };
    }

    /**
     * @method
     * @name unidatum#fetchCurrencies
     * @description fetches all available currencies on an exchange
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} an associative dictionary of currencies
     */
    async fetchCurrencies (params = {}): Promise<Currencies> {
        const response = await this.publicGetApiV1MarketAssets (params);
        const assets = this.safeList (response, 'assets', []);
        const assetsById = this.indexBy (assets, 'asset');
        const result: Dict = {};
        for (let i = 0; i < assets.length; i++) {
            const asset = assets[i];
            const id = this.safeString (asset, 'asset');
            const commonCode = this.commonCurrencyCode (id);
            if ((commonCode !== id) && (commonCode in assetsById)) {
                // ccxt reads XBT as BTC, which must not happen where these are two assets
                this.commonCurrencies[id] = id;
            }
            const code = this.safeCurrencyCode (id);
            const withdrawals = this.safeDict (asset, 'withdrawals', {});
            result[code] = this.safeCurrencyStructure ({
                'id': id,
                'code': code,
                'name': this.safeString (asset, 'name'),
                'type': undefined,
                'active': true,
                'deposit': this.safeBool (asset, 'deposit_addresses'),
                'withdraw': this.safeBool (withdrawals, 'enabled'),
                'fee': this.safeNumber (withdrawals, 'fee'),
                'precision': this.parseNumber (this.parsePrecision (this.safeString (asset, 'decimals', '8'))),
                'limits': {
                    'withdraw': { 'min': this.safeNumber (withdrawals, 'minimum'), 'max': this.safeNumber (withdrawals, 'daily_limit') },
                },
                'networks': this.parseAssetNetworks (asset, code),
                'info': asset,
            });
        }
        return result;
    }

    parseAssetNetworks (asset: Dict, code: string): Dict {
        const rules = this.safeDict (asset, 'withdrawals', {});
        const entries = this.safeList (asset, 'networks', []);
        const count = entries.length;
        const result: Dict = {};
        for (let i = 0; i < count; i++) {
            const entry = entries[i];
            const id = this.safeString (entry, 'network');
            const network = this.networkIdToCode (id, code);
            const deposit = this.safeBool (entry, 'deposits', true);
            // an operator may pay a lone network by hand
            const withdraw = this.safeBool (rules, 'enabled') && ((count === 1) || this.safeBool (entry, 'withdrawals', true));
            const decimals = Math.min (this.safeInteger (entry, 'decimals', 8), this.safeInteger (asset, 'decimals', 8));
            result[network] = {
                'id': id,
                'network': network,
                'active': deposit || withdraw,
                'deposit': deposit,
                'withdraw': withdraw,
                'fee': this.safeNumber (rules, 'fee'),
                'precision': this.parseNumber (this.parsePrecision (this.numberToString (decimals))),
                'limits': {
                    'deposit': { 'min': this.safeNumber (entry, 'minimum'), 'max': undefined },
                    'withdraw': { 'min': this.safeNumber (rules, 'minimum'), 'max': this.safeNumber (rules, 'daily_limit') },
                },
                'info': entry,
            };
        }
        return result;
    }

    /**
     * @method
     * @name unidatum#fetchMarkets
     * @description retrieves data on all markets of the exchange
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @param {boolean} [params.delisted] false to leave out the delisted markets, which are inactive but keep their history
     * @returns {object[]} an array of objects representing market data
     */
    async fetchMarkets (params = {}): Promise<Market[]> {
        const response = await this.publicGetApiV1MarketSymbols (this.extend ({ 'delisted': true }, params));
        return this.parseMarkets (this.safeList (response, 'symbols', []));
    }

    parseMarket (market: Dict): Market {
        const baseId = this.safeString (market, 'base');
        const quoteId = this.safeString (market, 'quote');
        const base = this.safeCurrencyCode (baseId);
        const quote = this.safeCurrencyCode (quoteId);
        return this.safeMarketStructure ({
            'id': this.safeString (market, 'symbol'),
            'symbol': base + '/' + quote,
            'base': base,
            'quote': quote,
            'baseId': baseId,
            'quoteId': quoteId,
            'type': 'spot',
            'spot': true,
            'margin': false,
            'swap': false,
            'future': false,
            'option': false,
            'contract': false,
            'active': this.safeString (market, 'status') === 'open',
            'precision': {
                'amount': this.safeNumber (market, 'lot_size'),
                'price': this.safeNumber (market, 'tick_size'),
            },
            'limits': {
                'amount': { 'min': this.safeNumber (market, 'min_quantity'), 'max': this.safeNumber (market, 'max_quantity') },
                'price': { 'min': this.safeNumber (market, 'tick_size'), 'max': undefined },
                'cost': { 'min': this.safeNumber (market, 'min_notional'), 'max': undefined },
                'leverage': { 'min': undefined, 'max': undefined },
            },
            'created': this.parse8601 (this.safeString (market, 'opens_at')),
            'info': market,
        });
    }

    /**
     * @method
     * @name unidatum#fetchTicker
     * @description fetches a price ticker, a statistical calculation with the information calculated over the past 24 hours for a specific market
     * @param {string} symbol unified symbol of the market to fetch the ticker for
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a [ticker structure]{@link https://docs.ccxt.com/#/?id=ticker-structure}
     */
    async fetchTicker (symbol: string, params = {}): Promise<Ticker> {
        await this.loadMarkets ();
        const market = this.market (symbol);
        const response = await this.publicGetApiV1MarketSymbolTicker (this.extend ({ 'symbol': market['id'] }, params));
        return this.parseTicker (response, market);
    }

    /**
     * @method
     * @name unidatum#fetchTickers
     * @description fetches price tickers for multiple markets, statistical information calculated over the past 24 hours for each market
     * @param {string[]|undefined} symbols unified symbols of the markets to fetch the ticker for, all market tickers are returned if not assigned
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a dictionary of [ticker structures]{@link https://docs.ccxt.com/#/?id=ticker-structure}
     */
    async fetchTickers (symbols: Strings = undefined, params = {}): Promise<Tickers> {
        await this.loadMarkets ();
        const response = await this.publicGetApiV1MarketTickers (params);
        return this.parseTickers (this.safeList (response, 'tickers', []), symbols);
    }

    /**
     * @method
     * @name unidatum#fetchBidsAsks
     * @description fetches the bid and ask price and volume for multiple markets
     * @param {string[]|undefined} symbols unified symbols of the markets to fetch the bids and asks for, all markets are returned if not assigned
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a dictionary of [ticker structures]{@link https://docs.ccxt.com/#/?id=ticker-structure}
     */
    async fetchBidsAsks (symbols: Strings = undefined, params = {}): Promise<Tickers> {
        await this.loadMarkets ();
        const response = await this.publicGetApiV1MarketBestPrices (params);
        return this.parseTickers (this.safeList (response, 'best_prices', []), symbols);
    }

    parseTicker (ticker: Dict, market: Market = undefined): Ticker {
        const timestamp = this.parse8601 (this.safeString (ticker, 'time'));
        const last = this.safeString (ticker, 'last_price');
        return this.safeTicker ({
            'symbol': this.safeSymbol (this.safeString (ticker, 'symbol'), market),
            'timestamp': timestamp,
            'datetime': this.iso8601 (timestamp),
            'high': this.safeString (ticker, 'high_24h'),
            'low': this.safeString (ticker, 'low_24h'),
            'bid': this.safeString (ticker, 'bid'),
            'bidVolume': this.safeString (ticker, 'bid_quantity'),
            'ask': this.safeString (ticker, 'ask'),
            'askVolume': this.safeString (ticker, 'ask_quantity'),
            'open': this.safeString (ticker, 'open_24h'),
            'close': last,
            'last': last,
            'change': this.safeString (ticker, 'change_24h'),
            'baseVolume': this.safeString (ticker, 'volume_24h'),
            'quoteVolume': this.safeString (ticker, 'quote_volume_24h'),
            'info': ticker,
        }, market);
    }

    /**
     * @method
     * @name unidatum#fetchOrderBook
     * @description fetches information on open orders with bid (buy) and ask (sell) prices, volumes and other data
     * @param {string} symbol unified symbol of the market to fetch the order book for
     * @param {int} [limit] the maximum amount of order book entries to return, at most 1000
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} A dictionary of [order book structures]{@link https://docs.ccxt.com/#/?id=order-book-structure} indexed by market symbols
     */
    async fetchOrderBook (symbol: string, limit: Int = undefined, params = {}): Promise<OrderBook> {
        await this.loadMarkets ();
        const market = this.market (symbol);
        const request: Dict = {
            'symbol': market['id'],
        };
        if (limit !== undefined) {
            request['depth'] = limit;
        }
        const response = await this.publicGetApiV1MarketSymbolOrderbook (this.extend (request, params));
        const timestamp = this.parse8601 (this.safeString (response, 'time'));
        const orderbook = this.parseOrderBook (response, market['symbol'], timestamp);
        orderbook['nonce'] = this.safeInteger (response, 'sequence');
        return orderbook;
    }

    /**
     * @method
     * @name unidatum#fetchTrades
     * @description get the list of most recent trades for a particular symbol
     * @param {string} symbol unified symbol of the market to fetch trades for
     * @param {int} [since] timestamp in ms of the earliest trade to fetch
     * @param {int} [limit] the maximum amount of trades to fetch
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {Trade[]} a list of [trade structures]{@link https://docs.ccxt.com/#/?id=public-trades}
     */
    async fetchTrades (symbol: string, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Trade[]> {
        await this.loadMarkets ();
        const market = this.market (symbol);
        const request = this.spanRequest ({ 'symbol': market['id'] }, since, limit);
        const response = await this.publicGetApiV1MarketSymbolTrades (this.extend (request, params));
        return this.parseTrades (this.safeList (response, 'trades', []), market, since, limit);
    }

    /**
     * @method
     * @name unidatum#fetchMyTrades
     * @description fetch all trades made by the user
     * @param {string} [symbol] unified market symbol
     * @param {int} [since] the earliest time in ms to fetch trades for
     * @param {int} [limit] the maximum number of trades structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {Trade[]} a list of [trade structures]{@link https://docs.ccxt.com/#/?id=trade-structure}
     */
    async fetchMyTrades (symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Trade[]> {
        await this.loadMarkets ();
        const request = this.spanRequest ({}, since, limit);
        let market: Market = undefined;
        if (symbol !== undefined) {
            market = this.market (symbol);
            request['symbol'] = market['id'];
        }
        const response = await this.privateGetApiV1AccountFills (this.extend (request, params));
        return this.parseTrades (this.safeList (response, 'fills', []), market, since, limit);
    }

    /**
     * @method
     * @name unidatum#fetchOrderTrades
     * @description fetch all the trades made from a single order
     * @param {string} id order id
     * @param {string} [symbol] unified market symbol
     * @param {int} [since] the earliest time in ms to fetch trades for
     * @param {int} [limit] the maximum number of trades to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [trade structures]{@link https://docs.ccxt.com/#/?id=trade-structure}
     */
    async fetchOrderTrades (id: string, symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}) {
        return await this.fetchMyTrades (symbol, since, limit, this.extend ({ 'order_id': id }, params));
    }

    spanRequest (request: Dict, since: Int, limit: Int): Dict {
        // with a beginning the oldest come first, without one the latest
        if (since !== undefined) {
            request['from'] = since;
            request['after'] = '0';
        }
        if (limit !== undefined) {
            request['limit'] = limit;
        }
        return request;
    }

    parseTrade (trade: Dict, market: Market = undefined): Trade {
        const timestamp = this.parse8601 (this.safeString (trade, 'time'));
        market = this.safeMarket (this.safeString (trade, 'symbol'), market);
        const fee = this.safeString (trade, 'fee');
        return this.safeTrade ({
            'id': this.safeString (trade, 'trade_id'),
            'order': this.safeString (trade, 'order_id'),
            'timestamp': timestamp,
            'datetime': this.iso8601 (timestamp),
            'symbol': market['symbol'],
            'type': undefined,
            'side': this.safeString (trade, 'side'),
            'takerOrMaker': this.safeString (trade, 'role'),
            'price': this.safeString (trade, 'price'),
            'amount': this.safeString (trade, 'quantity'),
            'cost': this.safeString (trade, 'quote_quantity'),
            'fee': (fee === undefined) ? undefined : { 'cost': fee, 'currency': market['quote'] },
            'info': trade,
        }, market);
    }

    /**
     * @method
     * @name unidatum#fetchOHLCV
     * @description fetches historical candlestick data containing the open, high, low, and close price, and the volume of a market
     * @param {string} symbol unified symbol of the market to fetch OHLCV data for
     * @param {string} timeframe the length of time each candle represents
     * @param {int} [since] timestamp in ms of the earliest candle to fetch
     * @param {int} [limit] the maximum amount of candles to fetch
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @param {int} [params.until] timestamp in ms before which candles begin
     * @returns {int[][]} A list of candles ordered as timestamp, open, high, low, close, volume
     */
    async fetchOHLCV (symbol: string, timeframe = '1m', since: Int = undefined, limit: Int = undefined, params = {}): Promise<OHLCV[]> {
        await this.loadMarkets ();
        const market = this.market (symbol);
        const request: Dict = {
            'symbol': market['id'],
            'interval': this.safeString (this.timeframes, timeframe, timeframe),
        };
        if (since !== undefined) {
            request['from'] = since;
        }
        if (limit !== undefined) {
            request['limit'] = limit;
        }
        const until = this.safeInteger (params, 'until');
        if (until !== undefined) {
            params = this.omit (params, 'until');
            request['to'] = until;
        }
        const response = await this.publicGetApiV1Candles (this.extend (request, params));
        return this.parseOHLCVs (this.safeList (response, 'candles', []), market, timeframe, since, limit);
    }

    parseOHLCV (ohlcv, market: Market = undefined): OHLCV {
        return [
            this.parse8601 (this.safeString (ohlcv, 'start')),
            this.safeNumber (ohlcv, 'open'),
            this.safeNumber (ohlcv, 'high'),
            this.safeNumber (ohlcv, 'low'),
            this.safeNumber (ohlcv, 'close'),
            this.safeNumber (ohlcv, 'volume'),
        ];
    }

    /**
     * @method
     * @name unidatum#fetchBalance
     * @description query for balance and get the amount of funds available for trading or funds locked in orders
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a [balance structure]{@link https://docs.ccxt.com/#/?id=balance-structure}
     */
    async fetchBalance (params = {}): Promise<Balances> {
        await this.loadMarkets ();
        const response = await this.privateGetApiV1AccountBalance (params);
        return this.parseBalance (response);
    }

    parseBalance (response): Balances {
        const result: Dict = { 'info': response };
        const balances = this.safeList (response, 'balances', []);
        for (let i = 0; i < balances.length; i++) {
            const balance = balances[i];
            const account = this.account ();
            account['free'] = this.safeString (balance, 'available');
            account['used'] = this.safeString (balance, 'held');
            account['total'] = this.safeString (balance, 'total');
            result[this.safeCurrencyCode (this.safeString (balance, 'asset'))] = account;
        }
        return this.safeBalance (result);
    }

    /**
     * @method
     * @name unidatum#fetchTradingFees
     * @description fetch the trading fees for multiple markets
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a dictionary of [fee structures]{@link https://docs.ccxt.com/#/?id=fee-structure} indexed by market symbols
     */
    async fetchTradingFees (params = {}): Promise<TradingFees> {
        await this.loadMarkets ();
        const response = await this.privateGetApiV1AccountInfo (params);
        const result: Dict = {};
        for (let i = 0; i < this.symbols.length; i++) {
            const symbol = this.symbols[i];
            result[symbol] = {
                'info': response,
                'symbol': symbol,
                'maker': this.safeNumber (response, 'maker_rate'),
                'taker': this.safeNumber (response, 'taker_rate'),
                'percentage': true,
                'tierBased': true,
            };
        }
        return result;
    }

    /**
     * @method
     * @name unidatum#createOrder
     * @description create a trade order
     * @param {string} symbol unified symbol of the market to create an order in
     * @param {string} type 'market' or 'limit'
     * @param {string} side 'buy' or 'sell'
     * @param {float} amount how much you want to trade in units of the base currency
     * @param {float} [price] the price at which the order is to be fulfilled, in units of the quote currency, ignored in market orders
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @param {string} [params.clientOrderId] your own id, by which an order that is sent again after a time-out is not placed twice
     * @param {string} [params.timeInForce] 'GTC', 'IOC', 'FOK', 'PO', 'GTD' or 'DAY'
     * @param {bool} [params.postOnly] true or false
     * @param {bool} [params.reduceOnly] true or false
     * @param {float} [params.triggerPrice] the price at which a stop order is triggered, as params.stopLossPrice
     * @param {float} [params.takeProfitPrice] the price at which a take profit order is triggered
     * @param {float} [params.trailingAmount] the quote amount to trail away from the best price
     * @param {float} [params.trailingPercent] the percent to trail away from the best price
     * @param {float} [params.cost] *market buys only* the quote quantity to spend at most, fees included
     * @returns {object} an [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async createOrder (symbol: string, type: OrderType, side: OrderSide, amount: number, price: Num = undefined, params = {}): Promise<Order> {
        await this.loadMarkets ();
        const market = this.market (symbol);
        const response = await this.privatePostApiV1Orders (this.createOrderRequest (symbol, type, side, amount, price, params));
        return this.parseOrder (response, market);
    }

    createOrderRequest (symbol: string, type: OrderType, side: OrderSide, amount: number, price: Num = undefined, params = {}): Dict {
        const market = this.market (symbol);
        const stop = this.safeString2 (params, 'triggerPrice', 'stopLossPrice');
        const target = this.safeString (params, 'takeProfitPrice');
        const trailingAmount = this.safeString (params, 'trailingAmount');
        const trailingPercent = this.safeString (params, 'trailingPercent');
        const cost = this.safeString (params, 'cost');
        const clientOrderId = this.safeString (params, 'clientOrderId');
        const isLimit = type === 'limit';
        const request: Dict = {
            'symbol': market['id'],
            'side': side,
            'type': type,
        };
        if (stop !== undefined) {
            request['type'] = isLimit ? 'stop_limit' : 'stop';
            request['stop_price'] = this.priceToPrecision (symbol, stop);
        } else if (target !== undefined) {
            request['type'] = isLimit ? 'take_profit_limit' : 'take_profit';
            request['stop_price'] = this.priceToPrecision (symbol, target);
        } else if (trailingAmount !== undefined) {
            request['type'] = 'trailing_stop';
            request['trailing_offset'] = this.priceToPrecision (symbol, trailingAmount);
        } else if (trailingPercent !== undefined) {
            request['type'] = 'trailing_stop';
            request['trailing_bps'] = Precise.stringMul (trailingPercent, '100');
        }
        if (isLimit) {
            request['price'] = this.priceToPrecision (symbol, price);
        }
        if (cost !== undefined) {
            request['quote_amount'] = this.decimalToPrecision (cost, 0, 8, 2);
        } else {
            request['quantity'] = this.amountToPrecision (symbol, amount);
        }
        let timeInForce = this.safeStringUpper (params, 'timeInForce');
        if (timeInForce === 'PO') {
            timeInForce = undefined;
        }
        if (timeInForce !== undefined) {
            request['time_in_force'] = timeInForce;
        }
        if (this.isPostOnly (type === 'market', undefined, params)) {
            request['post_only'] = true;
        }
        if (this.safeBool (params, 'reduceOnly', false)) {
            request['reduce_only'] = true;
        }
        if (clientOrderId !== undefined) {
            request['client_order_id'] = clientOrderId;
        }
        params = this.omit (params, [ 'triggerPrice', 'stopLossPrice', 'takeProfitPrice', 'trailingAmount', 'trailingPercent', 'cost', 'clientOrderId', 'timeInForce', 'postOnly', 'reduceOnly' ]);
        return this.extend (request, params);
    }

    /**
     * @method
     * @name unidatum#createMarketBuyOrderWithCost
     * @description create a market buy order by providing the symbol and cost
     * @param {string} symbol unified symbol of the market to create an order in
     * @param {float} cost how much you want to trade in units of the quote currency
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} an [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async createMarketBuyOrderWithCost (symbol: string, cost: number, params = {}): Promise<Order> {
        return await this.createOrder (symbol, 'market', 'buy', undefined, undefined, this.extend ({ 'cost': cost }, params));
    }

    /**
     * @method
     * @name unidatum#createOrders
     * @description create a list of trade orders
     * @param {Array} orders list of orders to create, each object should contain the parameters required by createOrder, namely symbol, type, side, amount, price and params
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} an [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async createOrders (orders: OrderRequest[], params = {}): Promise<Order[]> {
        await this.loadMarkets ();
        const requests = [];
        for (let i = 0; i < orders.length; i++) {
            const order = orders[i];
            requests.push (this.createOrderRequest (order['symbol'], order['type'], order['side'], order['amount'], order['price'], this.safeDict (order, 'params', {})));
        }
        return await this.sendBatch (requests, params);
    }

    /**
     * @method
     * @name unidatum#cancelOrders
     * @description cancel multiple orders
     * @param {string[]} ids order ids
     * @param {string} [symbol] unified market symbol, not used
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async cancelOrders (ids: string[], symbol: Str = undefined, params = {}): Promise<Order[]> {
        await this.loadMarkets ();
        const requests = [];
        for (let i = 0; i < ids.length; i++) {
            requests.push ({ 'op': 'cancel', 'order_id': ids[i] });
        }
        return await this.sendBatch (requests, params);
    }

    async sendBatch (requests: Dict[], params = {}): Promise<Order[]> {
        const response = await this.privatePostApiV1OrdersBatch (this.extend ({ 'orders': requests }, params));
        const results = this.safeList (response, 'results', []);
        const orders = [];
        for (let i = 0; i < results.length; i++) {
            const result = results[i];
            const order = this.safeDict (result, 'order');
            if (order === undefined) {
                orders.push (this.safeOrder ({ 'status': 'rejected', 'info': result }));
            } else {
                orders.push (this.parseOrder (order));
            }
        }
        return orders;
    }

    /**
     * @method
     * @name unidatum#editOrder
     * @description edit a trade order, which keeps its id
     * @param {string} id order id
     * @param {string} symbol unified symbol of the market to create an order in
     * @param {string} type not used
     * @param {string} side not used
     * @param {float} [amount] the new total, the filled part included
     * @param {float} [price] the price at which the order is to be fulfilled, in units of the quote currency
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @param {float} [params.triggerPrice] the new price at which the order is triggered
     * @returns {object} an [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async editOrder (id: string, symbol: string, type: OrderType, side: OrderSide, amount: Num = undefined, price: Num = undefined, params = {}): Promise<Order> {
        await this.loadMarkets ();
        const response = await this.privatePutApiV1OrdersId (this.extend ({ 'id': id }, this.editOrderRequest (symbol, amount, price, params)));
        return this.parseOrder (response, this.market (symbol));
    }

    editOrderRequest (symbol: string, amount: Num = undefined, price: Num = undefined, params = {}): Dict {
        const request: Dict = {};
        if (amount !== undefined) {
            request['quantity'] = this.amountToPrecision (symbol, amount);
        }
        if (price !== undefined) {
            request['price'] = this.priceToPrecision (symbol, price);
        }
        const triggerPrice = this.safeString (params, 'triggerPrice');
        if (triggerPrice !== undefined) {
            request['stop_price'] = this.priceToPrecision (symbol, triggerPrice);
        }
        return this.extend (request, this.omit (params, 'triggerPrice'));
    }

    /**
     * @method
     * @name unidatum#cancelOrder
     * @description cancels an open order
     * @param {string} id order id
     * @param {string} [symbol] unified symbol of the market the order was made in
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} An [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async cancelOrder (id: string, symbol: Str = undefined, params = {}): Promise<Order> {
        await this.loadMarkets ();
        const request: Dict = { 'id': id };
        if (symbol !== undefined) {
            request['symbol'] = this.marketId (symbol);
        }
        const response = await this.privateDeleteApiV1OrdersId (this.extend (request, params));
        return this.parseOrder (response);
    }

    /**
     * @method
     * @name unidatum#cancelAllOrders
     * @description cancel all open orders
     * @param {string} [symbol] unified market symbol, only orders in the market of this symbol are cancelled when symbol is not undefined
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async cancelAllOrders (symbol: Str = undefined, params = {}): Promise<Order[]> {
        await this.loadMarkets ();
        const request: Dict = (symbol === undefined) ? { 'all': 'true' } : { 'symbol': this.marketId (symbol) };
        const askedAt = this.milliseconds ();
        try {
            const first = await this.privateDeleteApiV1Orders (this.extend (request, params));
            return this.parseMassCancel (first);
        } catch (e) {
            if (!this.wasTakenForLate (e, askedAt)) {
                throw e;
            }
        }
        // the exchange repeats the first outcome for its idempotency key, so this is a new request
        const second = await this.privateDeleteApiV1Orders (this.extend (request, params));
        return this.parseMassCancel (second);
    }

    parseMassCancel (response): Order[] {
        if (this.safeInteger (response, 'spared_orders', 0) > 0) {
            // a gateway of 0.6.0 reports this as a success
            this.options['timeDifferenceLoadedAt'] = 0;
            throw new InvalidNonce (this.id + ' ' + this.json (response));
        }
        return [ this.safeOrder ({ 'info': response }) ];
    }

    wasTakenForLate (error, askedAt: number): boolean {
        // a timely request that was taken for late carried a wrong time
        return (error instanceof InvalidNonce) && ((this.milliseconds () - askedAt) < this.options['validFor']);
    }

    /**
     * @method
     * @name unidatum#cancelAllOrdersAfter
     * @description dead man's switch, cancel all orders after the given timeout
     * @param {number} timeout time in milliseconds, 0 represents cancel the timer
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} the api result
     */
    async cancelAllOrdersAfter (timeout: Int, params = {}) {
        return await this.privatePostApiV1AccountCancelAllAfter (this.extend ({ 'timeout_ms': timeout }, params));
    }

    /**
     * @method
     * @name unidatum#fetchOrder
     * @description fetches information on an order made by the user
     * @param {string} id order id
     * @param {string} [symbol] unified symbol of the market the order was made in
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} An [order structure]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async fetchOrder (id: string, symbol: Str = undefined, params = {}): Promise<Order> {
        await this.loadMarkets ();
        const response = await this.privateGetApiV1OrdersId (this.extend ({ 'id': id }, params));
        return this.parseOrder (response);
    }

    /**
     * @method
     * @name unidatum#fetchOrders
     * @description fetches information on multiple orders made by the user
     * @param {string} [symbol] unified market symbol of the market orders were made in
     * @param {int} [since] the earliest time in ms to fetch orders for
     * @param {int} [limit] the maximum number of order structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {Order[]} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async fetchOrders (symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Order[]> {
        await this.loadMarkets ();
        const request = this.spanRequest ({}, since, limit);
        let market: Market = undefined;
        if (symbol !== undefined) {
            market = this.market (symbol);
            request['symbol'] = market['id'];
        }
        const response = await this.privateGetApiV1Orders (this.extend (request, params));
        return this.parseOrders (this.safeList (response, 'orders', []), market, since, limit);
    }

    /**
     * @method
     * @name unidatum#fetchOpenOrders
     * @description fetch all unfilled currently open orders
     * @param {string} [symbol] unified market symbol
     * @param {int} [since] the earliest time in ms to fetch open orders for
     * @param {int} [limit] the maximum number of open orders structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {Order[]} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async fetchOpenOrders (symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Order[]> {
        return await this.fetchOrders (symbol, since, limit, this.extend ({ 'status': 'open' }, params));
    }

    /**
     * @method
     * @name unidatum#fetchClosedOrders
     * @description fetches information on multiple filled orders made by the user
     * @param {string} [symbol] unified market symbol of the market orders were made in
     * @param {int} [since] the earliest time in ms to fetch orders for
     * @param {int} [limit] the maximum number of order structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {Order[]} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async fetchClosedOrders (symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Order[]> {
        return await this.fetchOrders (symbol, since, limit, this.extend ({ 'status': 'filled' }, params));
    }

    /**
     * @method
     * @name unidatum#fetchCanceledOrders
     * @description fetches information on multiple canceled orders made by the user
     * @param {string} [symbol] unified market symbol of the market orders were made in
     * @param {int} [since] the earliest time in ms to fetch orders for
     * @param {int} [limit] the maximum number of order structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [order structures]{@link https://docs.ccxt.com/#/?id=order-structure}
     */
    async fetchCanceledOrders (symbol: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}) {
        return await this.fetchOrders (symbol, since, limit, this.extend ({ 'status': 'cancelled' }, params));
    }

    parseOrderStatus (status: Str) {
        const statuses: Dict = {
            'new': 'open',
            'partially_filled': 'open',
            'filled': 'closed',
            'cancelled': 'canceled',
        };
        return this.safeString (statuses, status, status);
    }

    parseOrderType (type: Str) {
        const types: Dict = {
            'stop': 'market',
            'take_profit': 'market',
            'trailing_stop': 'market',
            'stop_limit': 'limit',
            'take_profit_limit': 'limit',
        };
        return this.safeString (types, type, type);
    }

    parseOrder (order: Dict, market: Market = undefined): Order {
        market = this.safeMarket (this.safeString (order, 'symbol'), market);
        const timestamp = this.parse8601 (this.safeString (order, 'created_at'));
        const type = this.safeString (order, 'type');
        const triggerPrice = this.safeString (order, 'stop_price');
        const isTarget = (type === 'take_profit') || (type === 'take_profit_limit');
        const side = this.safeString (order, 'side');
        const rawFills = this.safeList (order, 'fills', []);
        const fills = [];
        for (let i = 0; i < rawFills.length; i++) {
            fills.push (this.extend (rawFills[i], { 'order_id': this.safeString (order, 'order_id'), 'side': side }));
        }
        return this.safeOrder ({
            'id': this.safeString (order, 'order_id'),
            'clientOrderId': this.safeString (order, 'client_order_id'),
            'timestamp': timestamp,
            'datetime': this.iso8601 (timestamp),
            'lastUpdateTimestamp': this.parse8601 (this.safeString (order, 'updated_at')),
            'symbol': market['symbol'],
            'type': this.parseOrderType (type),
            'timeInForce': this.safeString (order, 'time_in_force'),
            'postOnly': this.safeBool (order, 'post_only'),
            'reduceOnly': this.safeBool (order, 'reduce_only'),
            'side': side,
            'price': this.safeString (order, 'price'),
            'triggerPrice': triggerPrice,
            'stopLossPrice': isTarget ? undefined : triggerPrice,
            'takeProfitPrice': isTarget ? triggerPrice : undefined,
            'amount': this.safeString (order, 'quantity'),
            'filled': this.safeString (order, 'filled_quantity'),
            'remaining': this.safeString (order, 'remaining_quantity'),
            'average': this.safeString (order, 'average_price'),
            'status': this.parseOrderStatus (this.safeString (order, 'status')),
            'fee': { 'cost': this.safeString (order, 'fee'), 'currency': market['quote'] },
            'trades': fills,
            'info': order,
        }, market);
    }

    /**
     * @method
     * @name unidatum#fetchLedger
     * @description fetch the history of changes, actions done by the user or operations that altered the balance of the user
     * @param {string} [code] unified currency code
     * @param {int} [since] timestamp in ms of the earliest ledger entry
     * @param {int} [limit] max number of ledger entries to return
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a [ledger structure]{@link https://docs.ccxt.com/#/?id=ledger}
     */
    async fetchLedger (code: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<LedgerEntry[]> {
        await this.loadMarkets ();
        const request = this.spanRequest ({}, since, limit);
        let currency: Currency = undefined;
        if (code !== undefined) {
            currency = this.currency (code);
            request['asset'] = currency['id'];
        }
        const response = await this.privateGetApiV1AccountLedger (this.extend (request, params));
        return this.parseLedger (this.safeList (response, 'entries', []), currency, since, limit);
    }

    parseLedgerEntry (item: Dict, currency: Currency = undefined): LedgerEntry {
        const timestamp = this.parse8601 (this.safeString (item, 'time'));
        const amount = this.safeString (item, 'amount');
        const kind = this.safeString (item, 'kind');
        const isTransaction = (kind === 'deposit') || (kind === 'withdrawal');
        return this.safeLedgerEntry ({
            'id': this.safeString (item, 'sequence') + '-' + this.safeString (item, 'entry'),
            'direction': Precise.stringLt (amount, '0') ? 'out' : 'in',
            'account': undefined,
            'referenceAccount': undefined,
            'referenceId': this.safeStringN (item, [ 'trade_id', 'deposit_id', 'withdrawal_id' ]),
            'type': isTransaction ? 'transaction' : kind,
            'currency': this.safeCurrencyCode (this.safeString (item, 'asset'), currency),
            'amount': this.parseNumber (Precise.stringAbs (amount)),
            'before': undefined,
            'after': undefined,
            'status': 'ok',
            'timestamp': timestamp,
            'datetime': this.iso8601 (timestamp),
            'fee': undefined,
            'info': item,
        }, currency) as LedgerEntry;
    }

    /**
     * @method
     * @name unidatum#fetchDepositAddress
     * @description fetch the deposit address for a currency associated with this account
     * @param {string} code unified currency code
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @param {string} [params.network] needed if the currency has several
     * @returns {object} an [address structure]{@link https://docs.ccxt.com/#/?id=address-structure}
     */
    async fetchDepositAddress (code: string, params = {}): Promise<DepositAddress> {
        await this.loadMarkets ();
        const currency = this.currency (code);
        const request: Dict = { 'asset': currency['id'] };
        const [ network, rest ] = this.handleNetworkCodeAndParams (params);
        if (network !== undefined) {
            request['network'] = this.networkCodeToId (network, code);
        }
        const response = await this.privateGetApiV1AccountDepositAddress (this.extend (request, rest));
        return {
            'info': response,
            'currency': currency['code'],
            'network': this.networkIdToCode (this.safeString (response, 'network'), code),
            'address': this.safeString (response, 'address'),
            'tag': undefined,
        };
    }

    /**
     * @method
     * @name unidatum#fetchDeposits
     * @description fetch all deposits made to an account
     * @param {string} [code] unified currency code
     * @param {int} [since] the earliest time in ms to fetch deposits for
     * @param {int} [limit] the maximum number of deposits structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [transaction structures]{@link https://docs.ccxt.com/#/?id=transaction-structure}
     */
    async fetchDeposits (code: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Transaction[]> {
        await this.loadMarkets ();
        const currency = (code === undefined) ? undefined : this.currency (code);
        const request: Dict = (limit === undefined) ? {} : { 'limit': limit };
        const response = await this.privateGetApiV1AccountDeposits (this.extend (request, params));
        return this.parseTransactions (this.safeList (response, 'deposits', []), currency, since, limit);
    }

    /**
     * @method
     * @name unidatum#fetchWithdrawals
     * @description fetch all withdrawals made from an account
     * @param {string} [code] unified currency code
     * @param {int} [since] the earliest time in ms to fetch withdrawals for
     * @param {int} [limit] the maximum number of withdrawals structures to retrieve
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object[]} a list of [transaction structures]{@link https://docs.ccxt.com/#/?id=transaction-structure}
     */
    async fetchWithdrawals (code: Str = undefined, since: Int = undefined, limit: Int = undefined, params = {}): Promise<Transaction[]> {
        await this.loadMarkets ();
        const request: Dict = (limit === undefined) ? {} : { 'limit': limit };
        let currency: Currency = undefined;
        if (code !== undefined) {
            currency = this.currency (code);
            request['asset'] = currency['id'];
        }
        const response = await this.privateGetApiV1AccountWithdrawals (this.extend (request, params));
        return this.parseTransactions (this.safeList (response, 'withdrawals', []), currency, since, limit);
    }

    /**
     * @method
     * @name unidatum#fetchWithdrawal
     * @description fetch data on a currency withdrawal via the withdrawal id
     * @param {string} id withdrawal id
     * @param {string} [code] unified currency code, not used
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @returns {object} a [transaction structure]{@link https://docs.ccxt.com/#/?id=transaction-structure}
     */
    async fetchWithdrawal (id: string, code: Str = undefined, params = {}) {
        await this.loadMarkets ();
        const response = await this.privateGetApiV1AccountWithdrawalsId (this.extend ({ 'id': id }, params));
        return this.parseTransaction (response);
    }

    /**
     * @method
     * @name unidatum#withdraw
     * @description make a withdrawal
     * @param {string} code unified currency code
     * @param {float} amount what arrives at the address, the fee comes on top
     * @param {string} address the address to withdraw to
     * @param {object} [params] extra parameters specific to the exchange API endpoint
     * @param {string} [params.network] needed if the currency has several
     * @param {float} [params.max_fee] refuse it if the fee is higher
     * @returns {object} a [transaction structure]{@link https://docs.ccxt.com/#/?id=transaction-structure}
     */
    async withdraw (code: string, amount: number, address: string, params: Dict = {}): Promise<Transaction> {
        await this.loadMarkets ();
        const currency = this.currency (code);
        const [ network, rest ] = this.handleNetworkCodeAndParams (params);
        const request: Dict = {
            'asset': currency['id'],
            'amount': this.currencyToPrecision (code, amount, network),
            'address': address,
        };
        if (network !== undefined) {
            request['network'] = this.networkCodeToId (network, code);
        }
        const response = await this.privatePostApiV1AccountWithdrawals (this.extend (request, rest));
        return this.parseTransaction (response, currency);
    }

    parseTransaction (transaction: Dict, currency: Currency = undefined): Transaction {
        const withdrawalId = this.safeString (transaction, 'withdrawal_id');
        const hash = this.safeString (transaction, 'transaction_id');
        const timestamp = this.parse8601 (this.safeString2 (transaction, 'requested_at', 'seen_at'));
        const code = this.safeCurrencyCode (this.safeString (transaction, 'asset'), currency);
        const fee = this.safeNumber (transaction, 'fee');
        const statuses: Dict = {
            'sent': 'pending',
            'credited': 'ok',
            'completed': 'ok',
            'unclaimed': 'failed',
        };
        const status = this.safeString (transaction, 'status');
        return {
            'info': transaction,
            'id': this.safeStringN (transaction, [ 'withdrawal_id', 'deposit_id', 'transaction_id' ]),
            'txid': hash,
            'type': (withdrawalId === undefined) ? 'deposit' : 'withdrawal',
            'currency': code,
            'network': this.networkIdToCode (this.safeString (transaction, 'network'), code),
            'amount': this.safeNumber (transaction, 'amount'),
            'status': this.safeString (statuses, status, status),
            'timestamp': timestamp,
            'datetime': this.iso8601 (timestamp),
            'address': this.safeString (transaction, 'address'),
            'addressFrom': undefined,
            'addressTo': this.safeString (transaction, 'address'),
            'tag': undefined,
            'tagFrom': undefined,
            'tagTo': undefined,
            'updated': this.parse8601 (this.safeString2 (transaction, 'ended_at', 'credited_at')),
            'comment': this.safeString (transaction, 'reason'),
            'internal': undefined,
            'fee': (fee === undefined) ? undefined : { 'cost': fee, 'currency': code },
        } as Transaction;
    }

    isTimeDifferenceKnown (): boolean {
        // sleep and steps of the clock also show in this age
        const age = this.milliseconds () - this.options['timeDifferenceLoadedAt'];
        return !this.options['adjustForTimeDifference'] || ((age >= 0) && (age < this.options['timeDifferenceMaxAge']));
    }

    async checkTimeDifference () {
        if (this.isTimeDifferenceKnown ()) {
            return;
        }
        try {
            await this.loadTimeDifference ();
            this.options['timeDifferenceLoadedAt'] = this.milliseconds ();
        } catch (e) {
            // the last difference serves, because a cancel must go out even if the exchange is overloaded
            this.options['timeDifferenceLoadedAt'] = 0;
        }
    }

    isCancel (method: string, params: Dict): boolean {
        const entries = this.safeList (params, 'orders', []);
        const cancels = this.filterBy (entries, 'op', 'cancel');
        const entryCount = entries.length;
        const cancelCount = cancels.length;
        return (method === 'DELETE') || ((entryCount > 0) && (cancelCount === entryCount));
    }

    async request (path: string, api: string[] = [ 'public' ], method = 'GET', params: Dict = {}, config = {}) {
        if (api[0] === 'public') {
            return await this.fetch2 (path, api, method, params, config);
        }
        // the rate limiter's queue and maxRetriesOnFailure both come before sign (), which finds the call by its key
        const key = this.uuid ();
        const isCancel = this.isCancel (method, params);
        const askedAt = this.milliseconds ();
        this.options['changes'][key] = { 'isCancel': isCancel, 'askedAt': askedAt, 'attempts': 0 };
        const keyed = (method === 'GET') ? params : this.extend (params, { 'changeKey': key });
        let response = undefined;
        try {
            response = await this.requestInTime (key, path, api, method, keyed, config);
        } catch (e) {
            delete this.options['changes'][key];
            throw e;
        }
        delete this.options['changes'][key];
        return response;
    }

    async requestInTime (key: string, path: string, api: string[], method: string, params: Dict, config: Dict) {
        await this.checkTimeDifference ();
        try {
            return await this.fetch2 (path, api, method, params, config);
        } catch (e) {
            if (!(e instanceof InvalidNonce)) {
                throw e;
            }
            this.options['timeDifferenceLoadedAt'] = 0;
            const change = this.options['changes'][key];
            if ((change['attempts'] > 1) && !change['isCancel']) {
                throw new RequestTimeout (this.id + ' a retry came too late, but an earlier attempt may have had its effect');
            }
            const wasLate = (this.milliseconds () - change['askedAt']) >= this.options['validFor'];
            if (wasLate && !change['isCancel'] && (method !== 'GET')) {
                throw e;
            }
        }
        // the clock was wrong, or a read or a cancel came too late
        this.options['changes'][key]['attempts'] = 0;
        await this.checkTimeDifference ();
        return await this.fetch2 (path, api, method, params, config);
    }

    attemptTime (key: string): number {
        const now = this.milliseconds ();
        const change = this.options['changes'][key];
        const isRetry = change['attempts'] > 0;
        this.options['changes'][key]['attempts'] = this.sum (change['attempts'], 1);
        if (change['isCancel'] && !isRetry) {
            // it must cover the orders that were ahead of it in the queue, but no retry may cover later ones
            this.options['changes'][key]['askedAt'] = now;
            return now;
        }
        const age = now - change['askedAt'];
        const isRenewed = isRetry && !change['isCancel'] && (age >= 0) && (age <= this.options['renewFor']);
        return isRenewed ? now : change['askedAt'];
    }

    sign (path: string, api: string[] = [ 'public' ], method = 'GET', params: Dict = {}): Dict {
        const access = api[0];
        let target = '/' + this.implodeParams (path, params);
        const key = this.safeString (params, 'changeKey');
        const rest = this.omit (this.omit (params, 'changeKey'), this.extractParams (path));
        const hasBody = (method === 'POST') || (method === 'PUT');
        if (!hasBody && (Object.keys (rest).length > 0)) {
            target += '?' + this.urlencode (rest);
        }
        const url = this.implodeHostname (this.urls['api'][access]) + target;
        if (access === 'public') {
            return { 'url': url, 'method': method, 'body': undefined, 'headers': undefined };
        }
        this.checkRequiredCredentials ();
        const body = hasBody ? this.json (rest) : undefined;
        let time = this.nonce ();
        let keyLine = '';
        if (key !== undefined) {
            time = this.attemptTime (key) - this.options['timeDifference'];
            keyLine = key + '\n';
        }
        const timestamp = time.toString ();
        const text = timestamp + '\n' + method + '\n' + target + '\n' + keyLine + (hasBody ? body : '');
        const headers: Dict = {
            'Content-Type': 'application/json',
            'X-API-Key': this.apiKey,
            'X-Timestamp': timestamp,
            'X-Signature': this.hmac (this.encode (text), this.base16ToBinary (this.secret), sha256),
        };
        if (key !== undefined) {
            headers['Idempotency-Key'] = key;
        }
        return { 'url': url, 'method': method, 'body': body, 'headers': headers };
    }

    nonce () {
        return this.milliseconds () - this.options['timeDifference'];
    }

    handleErrors (code: int, reason: string, url: string, method: string, headers: Dict, body: string, response, requestHeaders, requestBody) {
        const error = this.safeDict (response, 'error');
        if (error === undefined) {
            return undefined;
        }
        const feedback = this.id + ' ' + body;
        this.throwExactlyMatchedException (this.exceptions['exact'], this.safeString (error, 'code'), feedback);
        this.throwExactlyMatchedException (this.exceptions['status'], code.toString (), feedback);
        throw new ExchangeError (feedback);
    }
}
