// The candles of one market and interval: the past is asked for as far as one looks back, the present comes by itself.

import { text, units } from './decimal.js';

const PAGE = 500;
const MAX_GAP = 300;
/** A page that is open for days forgets the oldest; whoever looks back that far asks for them again. */
const MAX_KEPT = 10_000;

/** Seconds of each interval; of a month, on average. */
export const INTERVALS = { '1s': 1, '1m': 60, '3m': 180, '5m': 300, '15m': 900, '30m': 1_800, '1h': 3_600, '2h': 7_200, '4h': 14_400,
  '6h': 21_600, '8h': 28_800, '12h': 43_200, '1d': 86_400, '3d': 259_200, '1w': 604_800, '1M': 2_629_746 };

export class Candles {
  list = [];
  isTold = false;
  lastTrade = 0n;

  constructor(api, symbol, interval) {
    this.api = api;
    this.symbol = symbol;
    this.interval = interval;
  }

  isFor({ symbol, interval }) {
    return symbol === this.symbol && interval === this.interval;
  }

  /** Takes in what the exchange tells; a snapshot may come after a time in which nobody listened. */
  async take({ snapshot, candles }) {
    const last = this.isTold ? this.list.at(-1) : null;
    this.isTold = true;
    if (snapshot && (!last || candles.length === 0 || last.start < candles[0].start)) {
      this.list = candles;
      this.hasAll = false;
      await this.older();
      return;
    }
    for (const candle of candles) {
      let index = this.list.length;
      while (index > 0 && this.list[index - 1].start > candle.start) {
        index--;
      }
      const isThere = this.list[index - 1]?.start === candle.start;
      this.list.splice(isThere ? index - 1 : index, isThere ? 1 : 0, candle);
    }
    this.trim();
  }

  /**
   * Sums up trades, oldest first. They stand in until the exchange tells of candles, which it cannot while its ledger is
   * away. Where longer candles than days begin, only the exchange knows.
   */
  add(trades) {
    for (const trade of trades) {
      const id = BigInt(trade.trade_id);
      if (!this.isTold && id > this.lastTrade && INTERVALS[this.interval] <= INTERVALS['1d']) {
        this.lastTrade = id;
        this.addOne(trade);
      }
    }
  }

  addOne({ price, quantity, time }) {
    const length = INTERVALS[this.interval] * 1000;
    const startMs = Math.floor(Date.parse(time) / length) * length;
    const before = this.list.at(-1);
    const beforeMs = before ? Date.parse(before.start) : startMs;
    if (startMs === beforeMs && before) {
      before.high = units(price) > units(before.high) ? price : before.high;
      before.low = units(price) < units(before.low) ? price : before.low;
      before.close = price;
      before.volume = text(units(before.volume) + units(quantity));
      return;
    }
    const start = (ms) => new Date(ms).toISOString();
    const flat = (ms, at) => ({ start: start(ms), open: at, high: at, low: at, close: at, volume: '0' });
    for (let ms = Math.max(beforeMs + length, startMs - MAX_GAP * length); before && ms < startMs; ms += length) {
      this.list.push(flat(ms, before.close));
    }
    this.list.push({ ...flat(startMs, price), volume: quantity });
    this.trim();
  }

  trim() {
    if (this.list.length > MAX_KEPT + PAGE) {
      this.list.splice(0, this.list.length - MAX_KEPT);
      this.hasAll = false;
    }
  }

  /** Asks for the page before the first candle that is known. */
  async older() {
    const first = this.list[0]?.start;
    if (this.isAsking || this.hasAll || !this.isTold) {
      return;
    }
    this.isAsking = true;
    try {
      const before = first ? `&to=${encodeURIComponent(first)}` : '';
      const { candles } = await this.api.get(
        `/api/v1/candles?symbol=${this.symbol.replace('/', '-')}&interval=${this.interval}&limit=${PAGE}${before}`);
      if (this.list[0]?.start === first) {
        this.list = [...candles, ...this.list];
        this.hasAll = candles.length < PAGE;
      }
    } catch {
      // The ledger may be away for a while: it is asked again when somebody looks back.
    } finally {
      this.isAsking = false;
    }
  }
}

/** Columns as a chart takes them: what is drawn may be floating point, what is money never is. */
export function columns(candles) {
  const column = (name) => candles.map((candle) => Number(candle[name]));
  return { times: candles.map((candle) => Date.parse(candle.start) / 1000),
    open: column('open'), high: column('high'), low: column('low'), close: column('close'), volume: column('volume'),
    turnover: candles.map((candle) => Number(candle.quote_volume ?? candle.close * candle.volume)) };
}
