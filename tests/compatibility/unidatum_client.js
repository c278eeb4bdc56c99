// The class of clients/ccxt: trades by all that the exchange's own API has, over REST and the stream.
import assert from "node:assert";
import { RequestTimeout } from "./src/base/errors.js";
import Unidatum from "./src/pro/unidatum.js";

const { EXCHANGE_REST, CLIENT_KEY, CLIENT_SECRET, OTHER_KEY, OTHER_SECRET } = process.env;
const symbol = "ETH/USD";
const hostname = new URL(EXCHANGE_REST).host;
const plain = (side) => Array.from(side, ([price, quantity]) => [price, quantity]);

async function sameBook(client) {
  for (let i = 0; i < 100; i++) {
    const followed = await client.watchOrderBook(symbol);
    const asked = await client.fetchOrderBook(symbol, 100);
    if (followed.nonce === asked.nonce) {
      assert.deepStrictEqual(plain(followed.bids), asked.bids);
      assert.deepStrictEqual(plain(followed.asks), asked.asks);
      return;
    }
  }
  throw new Error("the two books never had the same number");
}

async function overTheStream(client, other) {
  const fills = client.watchMyTrades(symbol);
  const orders = client.watchOrders(symbol);
  const balance = client.watchBalance();
  const book = sameBook(client);
  await client.sleep(1000);
  let order = await client.createOrderWs(symbol, "limit", "buy", 0.3, 1900, { clientOrderId: `w${Date.now()}` });
  order = await client.editOrderWs(order.id, symbol, "limit", "buy", 0.2, 1901);
  assert.strictEqual((await orders).at(-1).status, "open");
  await other.createOrder(symbol, "market", "sell", 0.1);
  assert.strictEqual((await fills).at(-1).order, order.id);
  await book;
  assert.strictEqual((await client.cancelOrderWs(order.id)).status, "canceled");
  await assert.rejects(client.cancelOrderWs(order.id), { name: "OrderNotFound" });
  assert.ok((await balance).USD.total > 0);
  assert.ok((await client.watchTrades(symbol)).length > 0);
  // The first ticker may be the one from before the trade.
  let ticker = await client.watchTicker(symbol);
  if (ticker.last !== 1901) ticker = await client.watchTicker(symbol);
  assert.strictEqual(ticker.last, 1901);
  assert.ok((await client.watchOHLCV(symbol, "1m")).length > 0);
}

async function overRest(client) {
  const far = { triggerPrice: 5000 };
  const stop = await client.createOrder(symbol, "limit", "buy", 0.1, 5001, far);
  assert.strictEqual(stop.triggerPrice, 5000);
  await client.createOrder(symbol, "market", "sell", 0.1, undefined, { trailingPercent: 5 });
  await client.createMarketBuyOrderWithCost(symbol, 10);
  const pair = await client.createOrders([
    { symbol, type: "limit", side: "buy", amount: 0.1, price: 1500 },
    { symbol, type: "limit", side: "buy", amount: 0.1, price: 1501, params: { postOnly: true } },
  ]);
  assert.deepStrictEqual(pair.map((order) => order.status), ["open", "open"]);
  assert.strictEqual((await client.fetchOpenOrders(symbol)).length, 4);
  await client.cancelOrders(pair.map((order) => order.id));
  await client.cancelAllOrders(symbol);
  assert.strictEqual((await client.fetchOpenOrders()).filter((order) => order.symbol === symbol).length, 0);
  await assert.rejects(client.createOrder(symbol, "limit", "buy", 100_000, 1900), { name: "InsufficientFunds" });
  assert.ok((await client.fetchMyTrades(symbol, Date.now() - 60_000)).length > 0);
  assert.ok((await client.fetchClosedOrders(symbol)).length >= 0);
  assert.ok((await client.fetchTrades(symbol, undefined, 5)).length > 0);
  assert.ok((await client.fetchOHLCV(symbol, "1m", undefined, 5)).length > 0);
  assert.ok((await client.fetchLedger("ETH")).length > 0);
  assert.ok((await client.fetchTickers())[symbol].last > 0);
  assert.ok((await client.fetchBidsAsks())[symbol]);
  assert.ok((await client.fetchTradingFees())[symbol].taker > 0);
  assert.strictEqual((await client.fetchStatus()).status, "ok");
  assert.ok(Math.abs((await client.fetchTime()) - Date.now()) < 5000);
  assert.ok((await client.fetchDepositAddress("DEC")).address.startsWith("DEC"));
  assert.strictEqual(client.currency("DEC").networks.decoin.deposit, true);
  assert.strictEqual((await client.fetchDepositAddress("DEC", { network: "decoin" })).network, "decoin");
  await client.fetchDeposits();
  await client.fetchWithdrawals();
  await client.cancelAllOrdersAfter(60_000);
  await client.cancelAllOrdersAfter(0);
}

async function withAWrongClock(client) {
  let errorMs = 3_600_000;
  client.milliseconds = () => Date.now() + errorMs;
  await client.createOrder(symbol, "limit", "buy", 0.1, 1500);
  errorMs += 30_000;
  await client.createOrderWs(symbol, "limit", "buy", 0.1, 1500);
  errorMs += 30_000;
  await client.createOrder(symbol, "limit", "buy", 0.1, 1500);
  errorMs = -60_000;
  assert.strictEqual((await client.cancelAllOrdersWs(symbol))[0].info.cancelled_orders, 3);
  for (const cancelAll of [client.cancelAllOrders, client.cancelAllOrdersWs]) {
    await client.createOrder(symbol, "limit", "buy", 0.1, 1500);
    // This stands for a step back that the client has not noticed.
    client.options.timeDifference += 30_000;
    await cancelAll.call(client, symbol);
    assert.deepStrictEqual(await client.fetchOpenOrders(symbol), []);
  }
  errorMs = 0;
}

async function withALostResponse(client) {
  const { fetch } = client;
  client.fetch = async (url, method, ...rest) => {
    const response = await fetch.call(client, url, method, ...rest);
    if (method !== "POST") return response;
    client.fetch = fetch;
    throw new RequestTimeout("the response was lost");
  };
  await client.createOrder(symbol, "limit", "buy", 0.1, 1500, { maxRetriesOnFailure: 1 });
  assert.strictEqual((await client.cancelAllOrders(symbol))[0].info.cancelled_orders, 1);
}

async function withALongQueue(client) {
  const { throttle } = client;
  let waitedMs = 0;
  // The order was asked for 11 s before it leaves the queue.
  client.milliseconds = () => Date.now() - 11_000 + waitedMs;
  client.throttle = (cost) => {
    waitedMs = 11_000;
    return throttle.call(client, cost);
  };
  await assert.rejects(client.createOrder(symbol, "limit", "buy", 0.1, 1500), { name: "InvalidNonce" });
  client.throttle = throttle;
}

const client = new Unidatum({ hostname, apiKey: CLIENT_KEY, secret: CLIENT_SECRET });
const other = new Unidatum({ hostname, apiKey: OTHER_KEY, secret: OTHER_SECRET });
try {
  // For ws:// without TLS.
  await client.loadHttpProxyAgent();
  await Promise.all([client.loadMarkets(), other.loadMarkets()]);
  await Promise.all([client.cancelAllOrders(symbol), other.cancelAllOrders(symbol)]);
  // A market order buys from this ask, so it must lie within the protection band of the first trade, at 1901.
  await other.createOrder(symbol, "limit", "sell", 5, 2050);
  await overTheStream(client, other);
  await overRest(client);
  await withALostResponse(client);
  await withALongQueue(client);
  await withAWrongClock(client);
} finally {
  await other.cancelAllOrders(symbol);
  await Promise.all([client.close(), other.close()]);
}
console.log("ok clients/ccxt");
process.exit(0);
