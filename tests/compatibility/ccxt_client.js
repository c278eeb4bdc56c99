// ccxt in JavaScript: places, finds, replaces and cancels, hears of its fills, follows the book.
import assert from "node:assert";
import ccxt from "ccxt";

const [settings, otherSettings] = JSON.parse(process.env.CLIENT_SETTINGS);
const symbol = "DEC/USD";

// ccxt keeps a book's sides in classes of its own.
const plain = (side) => Array.from(side, ([price, quantity]) => [price, quantity]);

async function sameBook(client) {
  for (let i = 0; i < 100; i++) {
    const followed = await client.watchOrderBook(symbol);
    const asked = await client.fetchOrderBook(symbol, 1000);
    if (followed.nonce === asked.nonce) {
      assert.deepStrictEqual(plain(followed.bids), asked.bids);
      assert.deepStrictEqual(plain(followed.asks), asked.asks);
      return;
    }
  }
  throw new Error("the two books never had the same number");
}

const client = new ccxt.pro.binance(settings);
const other = new ccxt.pro.binance(otherSettings);
try {
  // For ws:// without TLS.
  await client.loadHttpProxyAgent();
  await Promise.all([client.loadMarkets(), other.loadMarkets()]);
  for (const exchange of [client, other]) {
    for (const left of await exchange.fetchOpenOrders(symbol)) await exchange.cancelOrder(left.id, symbol);
  }
  const base = Math.round(5000 + (Date.now() / 10) % 2000) / 100;
  const book = sameBook(client);
  const fills = client.watchMyTrades(symbol);
  await client.sleep(1000);

  let order = await client.createOrder(symbol, "limit", "buy", 3, base);
  assert.strictEqual((await client.fetchOrder(order.id, symbol)).status, "open");
  order = await client.editOrder(order.id, symbol, "limit", "buy", 2, base + 0.01);
  await other.createOrder(symbol, "limit", "sell", 1, base + 0.01);

  const heard = await fills;
  assert.strictEqual(heard[heard.length - 1].order, order.id);
  await book;
  await client.cancelOrder(order.id, symbol);
  await assert.rejects(client.cancelOrder(order.id, symbol), ccxt.OrderNotFound);
  assert.ok((await client.fetchOHLCV(symbol, "1m", undefined, 5)).length > 0);
} finally {
  await Promise.all([client.close(), other.close()]);
}
console.log("ok ccxt", ccxt.version, "(JavaScript)");
process.exit(0);
