import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { afterEach, describe, it } from "node:test";
import { inspect } from "node:util";
import { Client, fromUnits, toUnits } from "unidatum";
import { bid, cancelAll, client, fillOf, isSnapshot, other, Relay, symbol, trade, until } from "./setup.ts";

describe("the SDK", () => {
  afterEach(cancelAll);

  it("signs a query as it is sent, and reads its own writes", async () => {
    const client_order_id = `a+b &c=/'%${randomUUID().slice(0, 8)}`;
    const order = await client.placeOrder({ ...bid, client_order_id });
    assert.equal(client.sequence, order.sequence);
    assert.deepEqual((await client.listOrders({ client_order_id })).orders.map((one) => one.order_id), [order.order_id]);
    assert.match(await client.downloadFills({ from: "2100-01-01" }), /trade_id/);
  });

  it("gives errors their codes, and keeps the secret to itself", async () => {
    await assert.rejects(client.placeOrder({ ...bid, symbol: "NO/USD" }), { code: "UNKNOWN_SYMBOL" });
    await assert.rejects(new Client({ key: client.key, secret: "0".repeat(64) }).getBalance(), { code: "INVALID_SIGNATURE", status: 401 });
    await assert.rejects(client.cancelOrder({ id: "", symbol }), { code: "INVALID_PARAMETER" });
    await assert.rejects(client.cancelOrders({ symbol, sid: "buy" } as object), { code: "UNKNOWN_FIELD" });
    await assert.rejects(client.watchTicker("NO/USD").next(), { code: "UNKNOWN_SYMBOL" });
    assert.doesNotMatch(inspect(client), /secret|Buffer/);
  });

  it("places an order once although its responses are lost", async () => {
    const relay = await Relay.start();
    const relayed = await relay.client();
    relay.losses = 2;
    const order = await relayed.placeOrder(bid);
    assert.deepEqual((await client.listOrders({ symbol, status: "open" })).orders.map((one) => one.order_id), [order.order_id]);
  });

  it("treats unsent and doubtful requests differently", async () => {
    const relay = await Relay.start();
    const impatient = await relay.client({ retryForMs: 0 });
    relay.losses = 1;
    await assert.rejects(impatient.placeOrder(bid), { code: "IN_DOUBT" });
    relay.close();
    await assert.rejects(impatient.placeOrder(bid), { code: "UNREACHABLE" });
  });

  it("reads all pages in both directions", async () => {
    const ids = (await client.sendBatch({ orders: Array(5).fill(bid) })).results.map((result) => result.order!.order_id);
    const read = async (after?: string) => {
      const found = [];
      for await (const order of client.iterOrders({ symbol, status: "open", limit: 2, after })) found.push(order.order_id);
      return found;
    };
    assert.deepEqual(await read("0"), ids);
    assert.deepEqual(await read(), ids.toReversed());
  });

  it("delivers each fill once, whether or not the stream can resume", async () => {
    const relay = await Relay.start();
    const stream = new Client({ url: relay.url }).watchAccount();
    const heard = await until(stream, isSnapshot);
    const traded: string[] = [];
    const tradeAndHear = async () => {
      traded.push(await trade());
      heard.push(...(await until(stream, (message) => fillOf(message) === traded.at(-1))));
    };
    await tradeAndHear();
    relay.cut();
    await tradeAndHear();
    assert.equal(heard.filter(isSnapshot).length, 1);
    assert.equal(new Set(heard.map((message) => JSON.stringify(message))).size, heard.length);
    relay.cut();
    // More messages than the gateway keeps.
    for (let i = 0; i < 5; i++) await client.sendBatch({ orders: Array(64).fill(bid) });
    await client.cancelOrders({ symbol });
    await tradeAndHear();
    await tradeAndHear();
    await stream.return();
    assert.equal(heard.filter(isSnapshot).length, 2);
    assert.deepEqual(heard.flatMap((message) => fillOf(message) ?? []), traded);
  });

  it("keeps the order book and the trades across a disconnect", async () => {
    const relay = await Relay.start();
    const watcher = new Client({ url: relay.url });
    const [books, trades] = [watcher.watchOrderBook(symbol, 1000), watcher.watchTrades(symbol)];
    const first = await trade();
    await until(trades, (one) => one.trade_id === first);
    await books.next();
    relay.cut();
    const second = await trade();
    const heard = await until(trades, (one) => one.trade_id === second);
    assert.ok(heard.every((one) => BigInt(one.trade_id) > BigInt(first)));
    await until(books, (book) => book.snapshot);
    await other.replaceQuotes({ symbol, bids: [["0.09", "1"], ["0.1", "2"]], asks: [["900000", "1"], ["1000000", "3"]] });
    const book = (await until(books, (one) => one.asks.at(-1)?.[0] === "1000000" && one.bids.at(-1)?.[0] === "0.09")).at(-1)!;
    assert.deepEqual([book.snapshot, book.bids.at(-2), book.asks.at(-2)], [false, ["0.1", "2"], ["900000", "1"]]);
    await Promise.all([books.return(), trades.return()]);
  });

  it("computes amounts exactly", () => {
    assert.equal(fromUnits(toUnits("92233720368.54775806") + toUnits("0.00000001")), "92233720368.54775807");
    for (const amount of ["0", "100", "-0.5", "10.01"]) assert.equal(fromUnits(toUnits(amount)), amount);
    for (const amount of ["", "1e3", "1,5", "0.000000001"]) assert.throws(() => toUnits(amount), RangeError);
  });
});
