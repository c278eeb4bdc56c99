// What the balances are worth, now and in the past. The past is the present less what the ledger has recorded since.

import { ONE, times, units } from './decimal.js';
import { INTERVALS } from './candles.js';

/** An account that has done more than this within a period is shown from where these pages end. */
const MAX_PAGES = 20;
const TRADING = ['trade', 'fee'];
/** Requests for the prices of deposits and the like; older ones are valued at the start of their step of the curve. */
const MAX_SPANS = 40;
const MAX_CANDLES = 1_000;
const MINUTE_MS = 60_000;

/** The asset that most markets are quoted in. */
export function currencyOf(symbols) {
  const quotes = [...symbols.values()].map(({ quote }) => quote);
  const count = (asset) => quotes.filter((quote) => quote === asset).length;
  return [...new Set(quotes)].sort((a, b) => count(b) - count(a))[0];
}

/** The markets whose prices, multiplied, give the asset's in the currency; null if there are none. */
export function routeOf(asset, currency, symbols) {
  if (asset === currency) {
    return [];
  }
  if (symbols.has(`${asset}/${currency}`)) {
    return [`${asset}/${currency}`];
  }
  const via = [...symbols.values()].find(({ base, quote }) => base === asset && symbols.has(`${quote}/${currency}`));
  return via ? [via.symbol, `${via.quote}/${currency}`] : null;
}

/** Units of the currency; null if a price is missing. */
export function valueOf(amount, route, priceOf) {
  const prices = route?.map(priceOf);
  return prices?.every(Boolean) ? times(amount, prices.map(units).reduce(times, ONE)) : null;
}

/** The same at the last prices. */
export const valueNow = (amount, asset, { symbols, tickers }) =>
  valueOf(amount, routeOf(asset, currencyOf(symbols), symbols), (symbol) => tickers.get(symbol)?.last_price);

/**
 * Value and profit at each of the moments, oldest first. Profit is the change of value that no deposit, withdrawal,
 * transfer or adjustment explains.
 *
 * @param balances units by asset, after all entries.
 * @param entries of the ledger, newest first.
 * @param worth gives the value of an amount of an asset at a moment.
 */
export function curve(balances, entries, moments, worth) {
  const held = new Map(balances);
  const points = [];
  let next = 0;
  let movedSince = 0n;
  for (const moment of [...moments].reverse()) {
    for (; next < entries.length && Date.parse(entries[next].time) > moment; next++) {
      const { asset, amount, kind, time } = entries[next];
      held.set(asset, (held.get(asset) ?? 0n) - units(amount));
      movedSince += TRADING.includes(kind) ? 0n : worth(units(amount), asset, Date.parse(time));
    }
    const value = [...held].reduce((sum, [asset, amount]) => sum + worth(amount, asset, moment), 0n);
    points.unshift({ moment, value, profit: value + movedSince });
  }
  return points.map((point) => ({ ...point, profit: point.profit - points[0].profit }));
}

/** Asks for the past `count` intervals, and gives a function that draws the curve up to the prices of the moment. */
export async function askCurve(api, market, interval, count) {
  const { symbols, tickers } = market;
  const stepMs = INTERVALS[interval] * 1000;
  const from = (Math.floor(Date.now() / stepMs) - count) * stepMs;
  const { balances, sequence } = await api.get('/api/v1/account/balance');
  const { entries, knownFrom } = await askEntries(api, from, sequence);
  const assets = new Set([...balances, ...entries].map(({ asset }) => asset));
  const routes = new Map([...assets].map((asset) => [asset, routeOf(asset, currencyOf(symbols), symbols)]));
  const candles = new Map(await Promise.all([...new Set([...routes.values()].flat())].filter(Boolean).map(async (symbol) =>
    [symbol, await askCandles(api, symbol, `interval=${interval}&limit=${count + 1}`)])));
  const asked = Date.now();
  const exact = await askPrices(api, entries.filter(({ kind }) => !TRADING.includes(kind)), routes);
  /** Before a market's first trade, the price of that trade stands in. */
  const priceAt = (symbol, moment) => {
    const list = candles.get(symbol);
    const index = list.length ? Math.floor((moment - Date.parse(list[0].start)) / stepMs) : Infinity;
    return moment >= asked || index >= list.length ? tickers.get(symbol)?.last_price : list[Math.max(0, index)].open;
  };
  const worth = (amount, asset, moment) => valueOf(amount, routes.get(asset), (symbol) => exact.get(`${symbol} ${moment}`) ?? priceAt(symbol, moment)) ?? 0n;
  const moments = Array.from({ length: count + 1 }, (_, index) => from + index * stepMs).filter((moment) => moment >= knownFrom);
  const held = new Map(balances.map(({ asset, total }) => [asset, units(total)]));
  const past = curve(held, entries, [...moments, Infinity], worth);
  const end = past.pop();
  // A young account's curve begins just before its first deposit.
  while (past[0]?.value === 0n && past[1]?.value === 0n && past[1].profit === 0n) {
    past.shift();
  }
  return () => {
    const value = [...held].reduce((sum, [asset, amount]) => sum + worth(amount, asset, Infinity), 0n);
    return [...past, { moment: Date.now(), value, profit: end.profit + value - end.value }];
  };
}

const askCandles = async (api, symbol, query) => (await api.get(`/api/v1/candles?symbol=${symbol.replace('/', '-')}&${query}`)).candles;

/** The closing price of each entry's minute, by market and moment. Entries that are close in time share a request. */
async function askPrices(api, entries, routes) {
  const minuteOf = (moment) => Math.floor(moment / MINUTE_MS);
  const spans = [];
  for (const { asset, time } of entries) {
    const moment = Date.parse(time);
    for (const symbol of routes.get(asset) ?? []) {
      const span = spans.find((other) => other.symbol === symbol && minuteOf(other.moments[0]) - minuteOf(moment) < MAX_CANDLES);
      if (span) {
        span.moments.push(moment);
      } else if (spans.length < MAX_SPANS) {
        spans.push({ symbol, moments: [moment] });
      }
    }
  }
  const prices = new Map();
  await Promise.all(spans.map(async ({ symbol, moments }) => {
    const first = minuteOf(moments.at(-1));
    const list = await askCandles(api, symbol, `interval=1m&from=${first * MINUTE_MS}&limit=${minuteOf(moments[0]) - first + 1}`);
    const closes = new Map(list.map(({ start, close }) => [minuteOf(Date.parse(start)), close]));
    moments.forEach((moment) => prices.set(`${symbol} ${moment}`, closes.get(minuteOf(moment))));
  }));
  return prices;
}

async function askEntries(api, from, sequence) {
  const entries = [];
  let before = sequence + 1;
  for (let page = 0; before && page < MAX_PAGES; page++) {
    const answer = await api.get(`/api/v1/account/ledger?from=${from}&before=${before}&limit=1000`);
    entries.push(...answer.entries);
    if (answer.archived) {
      const knownFrom = Date.parse(answer.archived.to);
      return { entries: entries.filter(({ time }) => Date.parse(time) >= knownFrom), knownFrom };
    }
    before = answer.entries.length > 0 && answer.next_before;
  }
  return { entries, knownFrom: before ? Date.parse(entries.at(-1).time) : from };
}
