// The generated operations, and the streams.
import { AccountFeed, type AccountUpdate } from "./account-feed.ts";
import { Connection, type ConnectionOptions } from "./connection.ts";
import { isSuperseded } from "./errors.ts";
import { Feed } from "./feed.ts";
import { Operations } from "./generated/operations.ts";
import type * as api from "./generated/schemas.ts";
import { BookFeed, TradeFeed } from "./market-feeds.ts";
import type { CallOptions } from "./request.ts";
import { Stream } from "./stream.ts";
import { type StreamOptions, Subscription } from "./subscription.ts";

const MAX_CANDLES = 1000;

export interface ResumeOptions extends StreamOptions {
  /** An earlier stream's position, or a trade id. */
  after?: string;
}

/** A method for each operation of openapi.yaml, and streams that reconnect by themselves. */
export class Client extends Operations {
  readonly #connections = new Set<Connection>();

  /** The candles of all pages, oldest first. `limit` is the size of a page. */
  async *iterCandles(given: api.GetCandlesArguments, options?: CallOptions): AsyncGenerator<api.Candle, void> {
    const limit = given.limit ?? MAX_CANDLES;
    for (let from = given.from ?? 0; ; ) {
      const { candles } = await this.getCandles({ ...given, from, limit }, options);
      yield* candles;
      if (candles.length < limit || !candles.at(-1)!.closed) return;
      from = Date.parse(candles.at(-1)!.start) + 1;
    }
  }

  watchTicker(symbol: string, options: StreamOptions = {}): Stream<api.TickerMessage> {
    return this.#watch(new Feed(this, "ticker", { symbol }), options);
  }

  watchCandles(symbol: string, interval: api.Interval = "1m", options: StreamOptions = {}): Stream<api.CandlesMessage> {
    return this.#watch(new Feed(this, "candles", { symbol, interval }), options);
  }

  /** The latest trades, or all since `after`; then each new one, once and in order. */
  watchTrades(symbol: string, options: ResumeOptions = {}): Stream<api.Trade> {
    return this.#watch(new TradeFeed(this, symbol, options.after), options);
  }

  /** The whole order book after each change, best price first, verified by its checksum. */
  watchOrderBook(symbol: string, depth = 20, options: StreamOptions = {}): Stream<api.OrderbookMessage> {
    return this.#watch(new BookFeed<api.OrderbookMessage>(this, "orderbook", { symbol, depth }), options);
  }

  /** The best 1,000 orders of each side after each change, in the order in which they trade. */
  watchLevel3(symbol: string, options: StreamOptions = {}): Stream<api.Level3Message> {
    return this.#watch(new BookFeed<api.Level3Message>(this, "level3", { symbol }), options);
  }

  /**
   * A snapshot, the fills since this call or since `after`, then each change once. If it cannot resume after a
   * disconnect, a new snapshot follows, and then the fills that were missed.
   */
  watchAccount(options: ResumeOptions = {}): Stream<AccountUpdate> {
    const stream = this.#watch(new AccountFeed(this, options.after), options);
    // The stream must not take the fill of a later order for its starting point.
    this.holdOrdersUntil(stream.started);
    return stream;
  }

  /** Opens or resumes a logical connection, for cancel-on-disconnect. */
  async openConnection(options: ConnectionOptions = {}): Promise<Connection> {
    const connection = new Connection(this, options);
    this.#connections.add(connection);
    void connection.ended.then(() => {
      this.#connections.delete(connection);
      if (this.holders.get(connection.id) === connection && !isSuperseded(connection.error)) this.holders.delete(connection.id);
    });
    await connection.open();
    this.holders.set(connection.id, connection);
    return connection;
  }

  /** Ends requests, streams and logical connections. A later call connects again. */
  override async close(): Promise<void> {
    await Promise.all([super.close(), ...[...this.#connections].map((connection) => connection.close())]);
  }

  #watch<T>(feed: Feed<T>, options: StreamOptions): Stream<T> {
    return new Stream(new Subscription(feed, options, this.closing));
  }
}
