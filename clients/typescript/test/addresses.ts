// Node.js itself moves on from a silent address. These tests keep the SDK from losing that.
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { connect } from "node:net";
import { describe, it, type TestContext } from "node:test";
import { Worker } from "node:worker_threads";
import { Client } from "unidatum";
import { Relay, symbol } from "./setup.ts";

const SILENT = "127.0.0.2";
const LIVE = "127.0.0.1";
const BACKLOG = 1;

/** Linux ignores requests to a port whose backlog is full. The listener's thread is blocked, so that it accepts none. */
async function listenSilently(test: TestContext, port: number): Promise<void> {
  const program = `
    const { parentPort, workerData } = require("node:worker_threads");
    require("node:net").createServer().listen(workerData, () => {
      parentPort.postMessage("listening");
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });`;
  const worker = new Worker(program, { eval: true, workerData: { host: SILENT, port, backlog: BACKLOG } });
  test.after(() => worker.terminate());
  await once(worker, "message");
  for (let i = 0; i <= BACKLOG; i++) {
    const socket = connect(port, SILENT).on("error", () => undefined);
    test.after(() => socket.destroy());
    await once(socket, "connect");
  }
}

/** It does not retry, so waiting for the silent address would make a call fail. */
async function clientWithSilentAddress(test: TestContext): Promise<Client> {
  const relay = await Relay.start();
  const port = Number(new URL(relay.url).port);
  await listenSilently(test, port);
  const addresses = [SILENT, LIVE].map((address) => ({ address, family: 4 }));
  const lookup = (_host: string, options: dns.LookupOptions, done: (...results: unknown[]) => void) =>
    options.all ? done(null, addresses) : done(null, SILENT, 4);
  test.mock.method(dns, "lookup", lookup as never);
  const client = new Client({ url: `http://localhost:${port}`, retryForMs: 0 });
  test.after(() => client.close());
  return client;
}

describe("a name whose first address is silent", () => {
  it("takes requests at the next one", async (test) => {
    const client = await clientWithSilentAddress(test);
    assert.equal((await client.cancelAllOrders({ symbol })).cancelled_orders, 0);
  });

  it("serves streams at the next one", async (test) => {
    const client = await clientWithSilentAddress(test);
    assert.equal((await client.watchTicker(symbol, { reconnectForMs: 0 }).next()).value?.type, "ticker");
  });
});
