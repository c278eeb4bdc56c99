// The time that requests carry, on a computer whose clock is wrong and across delays.
import assert from "node:assert/strict";
import { describe, it, type TestContext } from "node:test";
import { Client } from "unidatum";
import { bid, isSnapshot, openOrders, scripted, sendJson, symbol } from "./setup.ts";

const HOUR = 3600;
type Reply = [status: number, body: object];
const refusal = (status: number, code: string): Reply => [status, { error: { code } }];
const DONE: Reply = [200, { cancelled_orders: 0 }];
const SPARED: Reply = [401, { error: { code: "STALE_TIMESTAMP", message: "", cancelled_orders: 1, spared_orders: 2 } }];
const LOST = refusal(504, "IN_DOUBT");

/** Starts an exchange whose time passes only with its `steps`. Times are in seconds from the start of the test. */
async function timed(test: TestContext) {
  const world = {
    start: Math.floor(Date.now() / 1000),
    now: 0,
    clockError: 0,
    attempts: [] as string[],
    steps: [] as [seconds: number, reply: Reply, clockStep?: number][],
  };
  test.mock.method(Date, "now", () => (world.start + world.now + world.clockError) * 1000);
  test.mock.method(performance, "now", () => world.now * 1000);
  const url = await scripted(test, (_, response) => {
    const { method, headers } = response.req;
    const time = Number(headers["x-timestamp"] ?? headers["x-client-time"]) / 1000 - world.start;
    world.attempts.push(`${method} ${time}`);
    const [seconds, reply, clockStep = 0] = world.steps.shift() ?? [0, Math.abs(world.now - time) > 10 ? refusal(401, "STALE_TIMESTAMP") : DONE];
    world.now += seconds;
    world.clockError += clockStep;
    sendJson(response, ...reply);
  }, () => (world.start + world.now) * 1000);
  const client = new Client({ url, key: 1, secret: "0".repeat(64), timeoutMs: 600_000 });
  return { world, url, client };
}

describe("the time of a request", () => {
  it("lets a computer trade and stream although its clock is wrong and is stepped", async (test) => {
    const realNow = Date.now;
    let errorMs = HOUR * 1000;
    test.mock.method(Date, "now", () => realNow() + errorMs);
    const client = new Client();
    test.after(() => client.close());
    assert.ok(isSnapshot((await client.watchAccount().next()).value!));
    await client.placeOrder(bid);
    // An exchange that took this cancel for a late one would spare the order.
    errorMs = -60_000;
    assert.equal((await client.cancelAllOrders({ symbol })).cancelled_orders, 1);
    errorMs = 0;
    assert.deepEqual(await openOrders(), []);
  });

  it("is the exchange's, with or without a key", async (test) => {
    const { world, url, client } = await timed(test);
    world.clockError = 9;
    await client.placeOrder(bid);
    await new Client({ url, testAccount: 1 }).placeOrder(bid);
    assert.deepEqual(world.attempts, ["POST 0", "POST 0"]);
  });

  it("is corrected if the clock stood still unnoticed", async (test) => {
    const { world, client } = await timed(test);
    await client.placeOrder(bid);
    world.start += HOUR;
    world.clockError = -HOUR;
    await client.placeOrder(bid);
    assert.deepEqual(world.attempts, ["POST 0", `POST ${-HOUR}`, "POST 0"]);
  });

  it("is corrected if it has made a timely cancel spare orders", async (test) => {
    const { world, client } = await timed(test);
    await client.getTime();
    world.start += 60;
    world.clockError = -60;
    world.steps.push([0, SPARED], [0, [200, { cancelled_orders: 2 }]]);
    assert.deepEqual(await client.cancelAllOrders({ symbol }), { cancelled_orders: 3 });
    assert.deepEqual(world.attempts, ["DELETE -60", "DELETE 0"]);
  });

  it("fails a delayed cancel that has spared orders, with both counts", async (test) => {
    const { world, client } = await timed(test);
    const fromRelease06: Reply = [200, { cancelled_orders: 1, spared_orders: 2 }];
    for (const reply of [SPARED, fromRelease06]) {
      world.steps.push([11, reply]);
      await assert.rejects(client.cancelAllOrders({ symbol }), { code: "STALE_TIMESTAMP", cancelledOrders: 1, sparedOrders: 2 });
    }
    assert.deepEqual(world.attempts, ["DELETE 0", "DELETE 11"]);
  });

  it("is not renewed for longer when the clock is set back", async (test) => {
    const { world, client } = await timed(test);
    world.steps.push([8, LOST, -8], [8, LOST]);
    await assert.rejects(client.placeOrder(bid), { code: "IN_DOUBT" });
    assert.deepEqual(world.attempts, ["POST 0", "POST 8"]);
  });

  it("ends a late order as not placed", async (test) => {
    const { world, client } = await timed(test);
    for (const reply of [refusal(503, "EXPIRED_COMMAND"), refusal(401, "STALE_TIMESTAMP")]) {
      world.steps.push([11, reply]);
      await assert.rejects(client.placeOrder(bid), { code: "EXPIRED_COMMAND" });
    }
    assert.deepEqual(world.attempts, ["POST 0", "POST 11"]);
  });

  it("leaves an order in doubt if its retry is late", async (test) => {
    const { world, client } = await timed(test);
    world.steps.push([1, LOST], [30, refusal(503, "EXPIRED_COMMAND")]);
    await assert.rejects(client.placeOrder(bid), { code: "IN_DOUBT" });
    world.steps.push([1, LOST], [30, [200, { results: [{ status: 503, error: { code: "EXPIRED_COMMAND" } }] }]]);
    assert.equal((await client.sendBatch({ orders: [bid] })).results[0].status, 504);
  });

  it("stays the same for a cancel's retry", async (test) => {
    const { world, client } = await timed(test);
    world.steps.push([11, LOST], [0, DONE]);
    await client.cancelAllOrders({ symbol });
    assert.deepEqual(world.attempts, ["DELETE 0", "DELETE 0"]);
  });

  it("is renewed for a kill switch that was refused as late", async (test) => {
    const { world, client } = await timed(test);
    world.steps.push([11, LOST]);
    await client.killSwitch();
    assert.deepEqual(world.attempts, ["POST 0", "POST 0", "POST 11"]);
  });

  it("is that of the call for an order that waits behind the retry of an earlier cancel", async (test) => {
    const { world, client } = await timed(test);
    world.steps.push([3, LOST]);
    await Promise.all([client.cancelAllOrders({ symbol }), client.placeOrder(bid)]);
    assert.deepEqual(world.attempts, ["DELETE 0", "DELETE 0", "POST 0"]);
  });
});
