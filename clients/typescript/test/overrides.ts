// Programs override request() to log, throttle or simulate.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { Client } from "unidatum";

class Auditing extends Client {
  override async request<T>(method: string, path: string, body?: object, headers = {}, repeatable = true): Promise<T> {
    await super.request("GET", "/audit");
    return super.request(method, path, body, { ...headers }, repeatable);
  }
}

test("keeps an operation's options through an override with five arguments", async () => {
  const paths: unknown[] = [];
  const server = createServer((request, response) => {
    paths.push(request.url);
    response.writeHead(200, { "Content-Type": "application/json", Connection: "close" }).end("{}");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    const client = new Auditing({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` });
    client.sequence = 7;
    await client.getBalance();
    await assert.rejects(client.getBalance({}, { signal: AbortSignal.abort() }));
    assert.deepEqual(paths, ["/audit", "/api/v1/account/balance?min_sequence=7", "/audit"]);
  } finally {
    server.close();
  }
});
