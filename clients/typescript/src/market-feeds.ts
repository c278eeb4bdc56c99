// Public trades without gaps, and whole order books from their updates.
import { crc32 } from "node:zlib";
import { toUnits } from "./decimals.ts";
import { ExchangeError } from "./errors.ts";
import { Feed } from "./feed.ts";
import type { Operations } from "./generated/operations.ts";
import type * as api from "./generated/schemas.ts";

const CHECKED_LEVELS = 100;
const TRADES_IN_SNAPSHOT = 50;
const SIDES = ["bids", "asks"] as const;

export class TradeFeed extends Feed<api.Trade> {
  constructor(client: Operations, symbol: string, after?: string) {
    super(client, "trades", { symbol });
    if (after != null && !/^\d+$/.test(after)) throw new RangeError("after must be a stream's position or a trade id");
    this.origin = this.position = after?.toString();
  }

  override async *read(message: api.TradesMessage, signal: AbortSignal): AsyncGenerator<api.Trade, void> {
    const gap = this.#gapBefore(message);
    const missed = gap ? this.client.iterTrades({ symbol: message.symbol, ...gap }, { signal }) : [];
    if (this.position === undefined && message.trades.length === 0) this.origin = this.position = "0";
    for (const trades of [missed, message.trades]) {
      for await (const trade of trades) {
        if (BigInt(trade.trade_id) <= BigInt(this.position ?? 0)) continue;
        this.position = trade.trade_id;
        yield trade;
      }
    }
  }

  /** Returns the query for the trades that the socket may have left out. */
  #gapBefore({ snapshot, missing_after, trades }: api.TradesMessage): { after: string; from?: Date } | undefined {
    if (this.position !== undefined) return snapshot || missing_after !== undefined ? { after: this.position } : undefined;
    const mayBeMore = trades.length >= TRADES_IN_SNAPSHOT && new Date(trades[0].time) >= this.openedAt;
    return mayBeMore ? { after: "0", from: this.openedAt } : undefined;
  }
}

type Entry = { texts: string[]; price: bigint; quantity: bigint; id: bigint };

/** For `orderbook`, whose entries are [price, quantity], and `level3`, whose entries add the order's public id. */
export class BookFeed<T extends api.OrderbookMessage | api.Level3Message> extends Feed<T> {
  readonly #sides = { bids: new Map<string, Entry>(), asks: new Map<string, Entry>() };

  override async *read(message: T): AsyncGenerator<T, void> {
    for (const side of SIDES) {
      const entries = this.#sides[side];
      if (message.snapshot) entries.clear();
      for (const texts of message[side]) {
        const [price, quantity, id = "0"] = texts;
        if (quantity === "0") entries.delete(`${price}:${id}`);
        else entries.set(`${price}:${id}`, { texts, price: toUnits(price), quantity: toUnits(quantity), id: BigInt(id) });
      }
      const byPriority = (a: Entry, b: Entry) => Number((side === "bids" ? b.price - a.price : a.price - b.price) || a.id - b.id);
      message[side] = [...entries.values()].sort(byPriority).map((entry) => [...entry.texts]);
    }
    if ((this.channel === "level3" ? this.#checksumOfOrders() : checksumOfLevels(message)) !== message.checksum) {
      // A new snapshot repairs a wrong update, so that error is transient.
      const problem = `the order book of ${message.symbol} does not match its checksum`;
      throw new ExchangeError("WRONG_CHECKSUM", problem, message.snapshot ? 0 : 503);
    }
    yield message;
  }

  #checksumOfOrders(): number {
    const bytes = Buffer.alloc(25);
    let sum = 0;
    for (const side of SIDES) {
      for (const { price, quantity, id } of this.#sides[side].values()) {
        bytes.writeBigInt64LE(price, 0);
        bytes.writeBigInt64LE(quantity, 8);
        bytes.writeBigInt64LE(id, 16);
        bytes.writeUInt8(side === "bids" ? 1 : 2, 24);
        sum += crc32(bytes);
      }
    }
    return sum % 2 ** 32;
  }
}

function checksumOfLevels(book: Pick<api.OrderBook, "bids" | "asks">): number {
  const checked = SIDES.flatMap((side) => book[side].slice(0, CHECKED_LEVELS));
  return crc32(checked.map((level) => level.join(":")).join("|"));
}
