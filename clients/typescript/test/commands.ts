import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { afterEach, describe, it, type TestContext } from "node:test";
import { fileURLToPath } from "node:url";
import { bid, cancelAll, client, symbol } from "./setup.ts";

const CLI = fileURLToPath(new URL("cli.js", import.meta.resolve("unidatum")));
const PLACE = ["place-order", ...Object.entries(bid).flatMap(([key, value]) => [`--${key}`, value]), "--post-only"];

const unidatum = (...words: string[]) =>
  new Promise<{ status: unknown; text: string }>((resolve) =>
    execFile(process.execPath, [CLI, ...words], (error, out, problems) => resolve({ status: error?.code ?? 0, text: out + problems })));

/** Speaks the protocol itself, so that anything else on the server's output fails. */
async function mcp(test: TestContext, ...words: string[]) {
  const server = spawn(process.execPath, [CLI, "mcp", ...words], { stdio: ["pipe", "pipe", "inherit"] });
  test.after(() => server.kill());
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const send = (message: object) => server.stdin.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
  let id = 0;
  const ask = async (method: string, params: object) => {
    send({ id: ++id, method, params });
    return JSON.parse((await lines.next()).value);
  };
  const { result } = await ask("initialize", { protocolVersion: "2025-06-18", capabilities: {}, clientInfo: { name: "test", version: "1" } });
  send({ method: "notifications/initialized" });
  const tools: { name: string; annotations: { readOnlyHint: boolean } }[] = (await ask("tools/list", {})).result.tools;
  return { instructions: result.instructions as string, tools, call: (name: string, given: object) => ask("tools/call", { name, arguments: given }) };
}

const openOrders = async () => (await client.listOrders({ symbol, status: "open" })).orders.map((order) => order.order_id);

describe("the command line", () => {
  afterEach(cancelAll);

  it("trades only when it is allowed to, and needs more to withdraw", async () => {
    assert.deepEqual(await unidatum(...PLACE), { status: 2, text: "unidatum: place-order is not read-only: add --allow trade; see --help\n" });
    const placed = JSON.parse((await unidatum(...PLACE, "--allow", "trade")).text);
    assert.deepEqual([placed.post_only, await openOrders()], [true, [placed.order_id]]);
    assert.match((await unidatum("withdraw", "--asset=DEC", "--amount=1", "--address=x", "--allow=trade")).text, /add --allow withdraw/);
  });

  it("names what is wrong without repeating a value", async () => {
    assert.deepEqual(await unidatum("get-balance", "--secret", "abc"), { status: 2, text: "unidatum: there is no option --secret; see --help\n" });
    const refused = await unidatum("get-ticker", "--symbol", "NO/USD");
    assert.deepEqual([refused.status, refused.text.split(":")[0]], [1, "UNKNOWN_SYMBOL"]);
  });
});

describe("the MCP server", () => {
  afterEach(cancelAll);

  it("only reads by default", async (test) => {
    const { tools, call } = await mcp(test);
    assert.ok(tools.every((tool) => tool.annotations.readOnlyHint));
    assert.equal(JSON.parse((await call("get_order_book", { symbol })).result.content[0].text).symbol, symbol);
    assert.match(JSON.stringify(await call("place_order", bid)), /not found/);
    assert.deepEqual(await openOrders(), []);
  });

  it("manages webhooks, but does not register one, which returns a secret", async (test) => {
    const { tools } = await mcp(test, "--allow", "withdraw");
    assert.deepEqual(tools.map((tool) => tool.name).filter((name) => name.includes("webhook")).sort(),
      ["delete_webhook", "list_webhooks", "pause_webhook", "replay_webhook", "resume_webhook", "test_webhook"]);
  });

  it("trades when it is allowed to, but does not withdraw", async (test) => {
    const { tools, call } = await mcp(test, "--allow", "trade");
    assert.ok(!tools.some((tool) => tool.name === "withdraw"));
    const placed = JSON.parse((await call("place_order", bid)).result.content[0].text);
    const { result } = await call("place_order", { ...bid, symbol: "NO/USD" });
    assert.deepEqual([result.isError, result.content[0].text.split(":")[0]], [true, "UNKNOWN_SYMBOL"]);
    assert.deepEqual(await openOrders(), [placed.order_id]);
  });
});
