import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { afterEach, describe, it, type TestContext } from "node:test";
import { fileURLToPath } from "node:url";
import { bid, cancelAll, client, openOrders, scripted, sendJson, symbol } from "./setup.ts";

const CLI = fileURLToPath(new URL("cli.js", import.meta.resolve("unidatum")));
const PLACE = ["place-order", ...Object.entries(bid).flatMap(([key, value]) => [`--${key}`, value]), "--post-only"];

type Schema = { description?: string; required?: string[]; properties?: Record<string, Schema>; items?: Schema };
type Tool = { name: string; description: string; inputSchema: Schema; annotations: { readOnlyHint: boolean } };

const at = (url: string) => ({ env: { ...process.env, EXCHANGE_URL: url } });
const unidatum = (...words: string[]) => unidatumAt(client.url, ...words);
const unidatumAt = (url: string, ...words: string[]) =>
  new Promise<{ status: unknown; text: string }>((resolve) =>
    execFile(process.execPath, [CLI, ...words], at(url), (error, out, problems) => resolve({ status: error?.code ?? 0, text: out + problems })));

const mcp = (test: TestContext, ...words: string[]) => mcpAt(client.url, test, ...words);

/** Speaks the protocol itself, so that anything else on the server's output fails. */
async function mcpAt(url: string, test: TestContext, ...words: string[]) {
  const server = spawn(process.execPath, [CLI, "mcp", ...words], at(url));
  test.after(() => server.kill());
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const send = (message: object) => server.stdin.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
  let id = 0;
  const ask = async (method: string, params: object) => {
    send({ id: ++id, method, params });
    return JSON.parse((await lines.next()).value);
  };
  await ask("initialize", { protocolVersion: "2025-06-18", capabilities: {}, clientInfo: { name: "test", version: "1" } });
  send({ method: "notifications/initialized" });
  const tools: Tool[] = (await ask("tools/list", {})).result.tools;
  return { tools, send, log: server.stderr, call: (name: string, given: object) => ask("tools/call", { name, arguments: given }) };
}

const undescribed = (path: string, schema: Schema): string[] =>
  Object.entries((schema.items ?? schema).properties ?? {}).flatMap(([key, field]) => [
    ...(!field.description || field.description === "At most 8 decimals" ? [`${path}.${key}`] : []),
    ...undescribed(`${path}.${key}`, field),
  ]);

const manifest = (folder: string) => JSON.parse(readFileSync(new URL(`../../../${folder}/package.json`, import.meta.url), "utf8"));

describe("the command line", () => {
  afterEach(cancelAll);

  it("trades only when it is allowed to, and needs more to withdraw", async () => {
    assert.deepEqual(await unidatum(...PLACE), { status: 2, text: "unidatum: place-order is not read-only: add --allow trade; see --help\n" });
    const placed = JSON.parse((await unidatum(...PLACE, "--allow", "trade")).text);
    assert.deepEqual([placed.post_only, await openOrders()], [true, [placed.order_id]]);
    assert.match((await unidatum("withdraw", "--asset=DEC", "--amount=1", "--address=x", "--allow=trade")).text, /add --allow withdraw/);
    assert.match((await unidatum("cancel-withdrawal", "--id=1", "--allow=trade")).text, /add --allow withdraw/);
  });

  it("reports a batch's outcome in its exit status", async (test) => {
    const send = (url: string, ...orders: object[]) => unidatumAt(url, "--allow", "trade", "send-batch", "--orders", JSON.stringify(orders));
    const wrong = { ...bid, symbol: "NO/USD" };
    const failing = await scripted(test, (_, response) => sendJson(response, 200, { results: [{ status: 500 }], sequence: 1 }));
    const runs = await Promise.all([send(client.url, bid), send(client.url, wrong), send(failing, bid), send(client.url, bid, wrong)]);
    assert.deepEqual(runs.map((run) => run.status), [0, 1, 3, 4]);
  });

  it("has the version and the libraries that an installation from git gets", async () => {
    const [published, tested] = [manifest("."), manifest("clients/typescript")];
    assert.deepEqual(await unidatum("--version"), { status: 0, text: `${published.version}\n` });
    assert.deepEqual(published.dependencies, tested.dependencies);
    assert.deepEqual({ ...tested.devDependencies, ...published.devDependencies }, tested.devDependencies);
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
    assert.equal(JSON.parse((await call("test_order", bid)).result.content[0].text).status, "new");
    assert.match((await call("get_order_book", { symbol, dept: 1 })).result.content[0].text, /no argument dept/);
    assert.deepEqual(await openOrders(), []);
  });

  it("describes each argument", async (test) => {
    const { tools } = await mcp(test, "--allow", "withdraw");
    const tool = (name: string) => tools.find((one) => one.name === name)!;
    assert.deepEqual(tools.flatMap((one) => undescribed(one.name, one.inputSchema)), []);
    assert.match(tool("kill_switch").description, /operator/);
    assert.deepEqual(tool("replace_quotes").inputSchema.required, ["symbol", "bids", "asks"]);
  });

  it("lowers a default limit until the result fits", async (test) => {
    const url = await scripted(test, ({ searchParams }, response) =>
      sendJson(response, 200, { candles: Array(Number(searchParams.get("limit") ?? 500)).fill("x".repeat(205)) }));
    const { call } = await mcpAt(url, test);
    assert.equal(JSON.parse((await call("get_candles", { symbol })).result.content[0].text).candles.length, 250);
    assert.match((await call("get_candles", { symbol, limit: 1000 })).result.content[0].text, /ask for less/);
  });

  it("does not send an order again after its call was cancelled", async (test) => {
    const requests = new EventEmitter();
    let attempts = 0;
    const url = await scripted(test, ({ pathname }, response) =>
      pathname.endsWith("/orders") ? requests.emit("order", ++attempts) : sendJson(response, 200, { limited: false, limits: [] }));
    const { send, log } = await mcpAt(url, test, "--allow", "trade");
    send({ id: "order", method: "tools/call", params: { name: "place_order", arguments: bid } });
    await once(requests, "order");
    send({ method: "notifications/cancelled", params: { requestId: "order" } });
    let outcome = "";
    for await (outcome of createInterface(log)) if (outcome.includes("place_order")) break;
    assert.match(outcome, /was cancelled: IN_DOUBT.*client_order_id sdk-/);
    assert.equal(attempts, 1);
  });

  it("manages webhooks, but does not register one, which returns a secret", async (test) => {
    const { tools } = await mcp(test, "--allow", "withdraw");
    assert.deepEqual(tools.map((tool) => tool.name).filter((name) => name.includes("webhook")).sort(),
      ["delete_webhook", "list_webhooks", "pause_webhook", "replay_webhook", "resume_webhook", "test_webhook"]);
  });

  it("cancels withdrawals when it is allowed to withdraw", async (test) => {
    const { call } = await mcp(test, "--allow", "withdraw");
    assert.match((await call("cancel_withdrawal", { id: "999999999" })).result.content[0].text, /^UNKNOWN_WITHDRAWAL/);
  });

  it("trades when it is allowed to, but does not withdraw", async (test) => {
    const { tools, call } = await mcp(test, "--allow", "trade");
    assert.ok(!tools.some((tool) => ["withdraw", "cancel_withdrawal"].includes(tool.name)));
    const placed = JSON.parse((await call("place_order", bid)).result.content[0].text);
    const { result } = await call("place_order", { ...bid, symbol: "NO/USD" });
    assert.deepEqual([result.isError, result.content[0].text.split(":")[0]], [true, "UNKNOWN_SYMBOL"]);
    assert.deepEqual(await openOrders(), [placed.order_id]);
  });
});
