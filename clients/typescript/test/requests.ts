import assert from "node:assert/strict";
import { afterEach, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Client, type ExchangeError } from "unidatum";
import { bid, cancelAll, client, openOrders, Relay, scripted, sendJson, symbol, trade } from "./setup.ts";

const failureOf = (call: Promise<unknown>) => call.then(() => assert.fail("it succeeded"), (error: ExchangeError) => error);

describe("a request", () => {
  afterEach(cancelAll);

  it("does not widen a cancel by a missing value", async () => {
    const orders = (await client.sendBatch({ orders: Array(4).fill(bid) })).results.map((result) => result.order!);
    const refused = { code: "INVALID_PARAMETER" };
    await assert.rejects(client.cancelOrders({ symbol, order_id: undefined }), refused);
    await assert.rejects(client.cancelOrders({ symbol, client_order_id: null as never }), refused);
    await assert.rejects(client.cancelOrderByClientId({ symbol } as never), refused);
    await assert.rejects(client.cancelAllOrders({ symbol: undefined, side: "buy" }), refused);
    await assert.rejects(client.killSwitch({ sub_account: undefined }), refused);
    await client.cancelOrder(orders[0].order_id);
    await client.cancelOrderByClientId(orders[1].client_order_id!);
    await client.cancelOrders({ order_id: orders[2].order_id, client_order_id: undefined });
    assert.equal((await client.cancelAllOrders({ symbol })).cancelled_orders, 1);
  });

  it("is refused if JSON would lose one of its values", async () => {
    const { order_id: id } = await client.placeOrder(bid);
    const refused = { code: "INVALID_FIELD" };
    for (const price of [NaN, Infinity, new Date(NaN), () => "1", Promise.resolve("1"), 1n] as never[]) {
      await assert.rejects(client.placeOrder({ ...bid, price: "0.05", stop_loss: { stop_price: "0.02", price } }), refused);
      await assert.rejects(client.sendBatch({ orders: [{ ...bid, display_quantity: price }] }), refused);
      await assert.rejects(client.amendOrder({ id, price, quantity: "20" }), refused);
    }
    assert.deepEqual([await openOrders(), (await client.getOrder(id)).quantity], [[id], "1"]);
  });

  it("takes dates, and a number as the key", async () => {
    const expiry = new Date(Date.now() + 3_600_000);
    const order = await client.placeOrder({ ...bid, time_in_force: "GTD", expire_time: expiry });
    assert.deepEqual(new Date(order.expire_time!), expiry);
    assert.equal((await client.listOrders({ symbol, status: "open", from: new Date("2020-01-01"), to: expiry })).orders.length, 1);
    assert.equal(new Client({ key: 4711, secret: "0".repeat(64) }).key, "4711");
  });

  it("is repeated for the timer, a test order and the kill switch", async () => {
    const relay = await Relay.start();
    const doomed = await relay.client({ testAccount: 1025 });
    relay.losses = 1;
    assert.equal((await doomed.cancelAllAfter({ timeout_ms: 0 })).timeout_ms, 0);
    relay.losses = 1;
    assert.equal((await new Client({ url: relay.url }).testOrder(bid)).status, "new");
    relay.losses = 1;
    assert.equal((await doomed.killSwitch()).status, "blocked");
  });

  it("names an order in doubt, so that it can be found or repeated", async () => {
    const relay = await Relay.start();
    const impatient = await relay.client({ retryForMs: 0 });
    relay.losses = 1;
    const error = await failureOf(impatient.placeOrder(bid));
    assert.ok(error.code === "IN_DOUBT" && error.requestId && error.clientOrderId);
    const [found] = (await client.listOrders({ client_order_id: error.clientOrderId })).orders;
    const repeated = await client.placeOrder({ ...bid, idempotency_key: error.idempotencyKey });
    assert.deepEqual([repeated.order_id, await openOrders()], [found.order_id, [found.order_id]]);
  });

  it("stays in doubt if only the retry of a payment is refused", async (test) => {
    const statuses: number[] = [];
    const payer = new Client({
      url: await scripted(test, (_, response) => {
        const status = statuses.shift()!;
        sendJson(response, status, { error: { code: status === 504 ? "IN_DOUBT" : "INSUFFICIENT_BALANCE" } });
      }),
    });
    for (const [path, replies, code] of [
      ["/api/v1/account/withdrawals", [504, 422], "IN_DOUBT"],
      ["/api/v1/account/transfers", [504, 422], "IN_DOUBT"],
      ["/api/v1/account/withdrawals", [422], "INSUFFICIENT_BALANCE"],
      ["/api/v1/orders", [504, 422], "INSUFFICIENT_BALANCE"],
    ] as const) {
      statuses.push(...replies);
      await assert.rejects(payer.request("POST", path, {}), { code });
    }
  });

  it("is not sent after its signal was aborted or its client closed", async (test) => {
    let attempts = 0;
    const url = await scripted(test, (_, response) => {
      attempts++;
      void closing.close();
      sendJson(response, 503, { error: { code: "NO_LEADER" } });
    });
    const closing: Client = new Client({ url });
    await assert.rejects(closing.placeOrder(bid, { signal: AbortSignal.abort() }), { name: "AbortError" });
    await assert.rejects(closing.placeOrder(bid), { code: "IN_DOUBT" });
    assert.equal(attempts, 1);
  });

  it("recovers from a sequence that went back, but not at a gateway that has lost the leader", async (test) => {
    const url = await scripted(test, ({ search }, response) => search
      ? sendJson(response, 503, { error: { code: "SEQUENCE_NOT_REACHED" } })
      : sendJson(response, 200, { sequence: 5, warning: "no leader" }));
    const [restored, cutOff] = [new Client(), new Client({ url, retryForMs: 0 })];
    restored.sequence = cutOff.sequence = 2 ** 52;
    const order = await restored.placeOrder(bid);
    assert.ok((await restored.getBalance()).sequence >= order.sequence);
    await assert.rejects(cutOff.getBalance(), { code: "SEQUENCE_NOT_REACHED" });
    assert.equal(cutOff.sequence, 2 ** 52);
  });

  it("fails when a requested period is archived", async (test) => {
    const archived = { from: "2024-01-01T00:00:00Z", to: "2024-02-01T00:00:00Z" };
    const url = await scripted(test, (_, response) => sendJson(response, 200, { fills: [], archived }));
    const reader = new Client({ url });
    assert.ok((await reader.iterFills({ after: "0" }).next()).done);
    await assert.rejects(reader.iterFills({ from: new Date(0) }).next(), { code: "HISTORY_ARCHIVED" });
  });

  it("times out on silence, but not on a steady download", async (test) => {
    const url = await scripted(test, async ({ pathname }, response) => {
      response.write("header\n");
      if (!pathname.endsWith("fills.csv")) return;
      for (let row = 0; row < 30; row++) response.write(await sleep(50, "row\n"));
      response.end();
    });
    assert.equal(await new Client({ url, timeoutMs: 1000 }).downloadFills(), `header\n${"row\n".repeat(30)}`);
    await assert.rejects(new Client({ url, timeoutMs: 50, retryForMs: 0 }).downloadStatement(), { code: "UNREACHABLE" });
  });

  it("pages through candles", async () => {
    await trade();
    const starts = new Set<number>();
    for await (const { candles } of client.watchCandles(symbol, "1s")) {
      candles.forEach((candle) => starts.add(Date.parse(candle.start)));
      if (starts.size >= 3) break;
    }
    const wanted = [0, 1000, 2000].map((offset) => Math.min(...starts) + offset);
    const paged = [];
    const span = { from: wanted[0], to: wanted[2] + 1000 };
    for await (const candle of client.iterCandles({ symbol, interval: "1s", limit: 2, ...span })) paged.push(Date.parse(candle.start));
    assert.deepEqual(paged, wanted);
  });
});
