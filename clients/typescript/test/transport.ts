// What one attempt does on the network. These tests need no exchange.
import assert from "node:assert/strict";
import { EventEmitter, getEventListeners, once } from "node:events";
import type { ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { describe, it } from "node:test";
import { gzipSync } from "node:zlib";
import { Client } from "unidatum";
import { bid, scripted, sendJson } from "./setup.ts";

const IN_FLIGHT = 32;

const clientOf = (url: string) => new Client({ url, testAccount: 1, retryForMs: 0, timeoutMs: 60_000 });

describe("an attempt", () => {
  it("is sent once although its connection is lost", async (test) => {
    const methods: unknown[] = [];
    const client = clientOf(await scripted(test, (_, response) => {
      methods.push(response.req.method);
      response.destroy();
    }));
    for (const method of ["POST", "PUT", "DELETE"]) {
      await client.getTime();
      await assert.rejects(client.request(method, "/"), { code: "IN_DOUBT" });
    }
    assert.deepEqual(methods, ["POST", "PUT", "DELETE"]);
  });

  it("is in doubt if its response is cut short", async (test) => {
    const client = clientOf(await scripted(test, (_, response) => response.write("half", () => response.destroy())));
    await assert.rejects(client.placeOrder(bid), { code: "IN_DOUBT" });
  });

  it("follows no redirect", async (test) => {
    let attempts = 0;
    const client = clientOf(await scripted(test, (_, response) => response.writeHead(307, { Location: `/${++attempts}` }).end()));
    await assert.rejects(client.placeOrder(bid), { code: "HTTP_307" });
    assert.equal(attempts, 1);
  });

  it("carries a body with any method, and reads a compressed response", async (test) => {
    const client = clientOf(await scripted(test, async (_, response) => {
      const headers = { "Content-Type": "application/json", "Content-Encoding": response.req.headers["accept-encoding"] };
      response.writeHead(200, headers).end(gzipSync(await text(response.req)));
    }));
    assert.deepEqual(await client.request("DELETE", "/", { name: "Zoë" }), { name: "Zoë" });
  });

  it("ends with its signal, and leaves no listener on it", async (test) => {
    const events = new EventEmitter();
    const client = clientOf(await scripted(test, (_, response) => events.emit("request", response)));
    const controller = new AbortController();
    events.once("request", (response) => sendJson(response, 200, {}));
    await client.placeOrder(bid, { signal: controller.signal });
    assert.deepEqual(getEventListeners(controller.signal, "abort"), []);

    const placed = client.placeOrder(bid, { signal: controller.signal });
    const [response] = await once(events, "request");
    controller.abort();
    await Promise.all([assert.rejects(placed, { code: "IN_DOUBT" }), once(response, "close")]);
  });

  it("runs beside others on kept connections, without a signal of its own", async (test) => {
    const waiting: ServerResponse[] = [];
    const sockets = new Set<unknown>();
    const client = clientOf(await scripted(test, (_, response) => {
      sockets.add(response.socket);
      if (waiting.push(response) === IN_FLIGHT) waiting.splice(0).forEach((each) => sendJson(each, 200, {}));
    }));
    await client.getTime();
    const abort = test.mock.method(AbortController.prototype, "abort");
    for (let round = 0; round < 2; round++) await Promise.all(Array.from({ length: IN_FLIGHT }, () => client.placeOrder(bid)));
    assert.deepEqual([sockets.size, abort.mock.callCount()], [IN_FLIGHT, 0]);
  });
});
