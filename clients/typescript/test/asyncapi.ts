import assert from "node:assert/strict";
import { on } from "node:events";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after, describe, it } from "node:test";
import { fileURLToPath } from "node:url";
import { Ajv2019 } from "ajv/dist/2019.js";
import WebSocket from "ws";
import { parse } from "yaml";
import { bid, cancelAll, client, other, symbol, trade } from "./setup.ts";

// Without their types, which would double the time that compiling takes.
const require = createRequire(import.meta.url);
const { Parser, fromFile } = require("@asyncapi/parser");
const { OpenAPISchemaParser } = require("@asyncapi/openapi-schema-parser");

const DOCS = fileURLToPath(new URL("../../../docs", import.meta.url));
/** They take a new market, or a gateway that falls behind. */
const NOT_CAUSED = ["Symbols", "Warning"];

type Message = { type: string; id?: number; event?: string; snapshot?: boolean };
type Described = {
  operations: Record<string, { action: "receive" | "send"; messages: { $ref: string }[] }>;
  components: { messages: Record<string, { payload: { schema: { properties: { type: { enum: string[] } } } } }> };
};

/** Ajv knows OpenAPI's nullable, but wants null among the values of an enum. */
const read = (name: string) =>
  JSON.parse(JSON.stringify(parse(readFileSync(`${DOCS}/${name}`, "utf8"))), (_, node) =>
    node?.nullable && node.enum ? { ...node, enum: [...node.enum, null] } : node);

/** Sends one of each message, and waits for one of each kind of update. */
async function converse(): Promise<{ receive: Message[]; send: Message[] }> {
  const socket = new WebSocket(`${client.url.replace("http", "ws")}/api/v1/websocket`);
  after(() => socket.terminate());
  const incoming = on(socket, "message", { signal: AbortSignal.timeout(60_000) });
  const [sent, heard]: Message[][] = [[], []];
  const hear = async (isWanted: (message: Message) => boolean) => {
    while (!heard.some(isWanted)) {
      const { value } = await incoming.next().catch(() => assert.fail(`no ${isWanted} among ${JSON.stringify(heard)}`));
      heard.push(JSON.parse(String(value[0])));
    }
  };
  const ask = async (type: string, fields: object = {}) => {
    const id = sent.length;
    sent.push({ type, id, ...fields });
    socket.send(JSON.stringify(sent[id]));
    await hear((message) => message.id === id);
  };
  const channels = ["orderbook", "level3", "level3_complete", "trades", "ticker", "candles"];
  await hear((message) => message.type === "welcome");
  await ask("ping");
  await ask("auth", { account: other.testAccount, cancel_on_disconnect: true, grace_ms: 0 });
  for (const channel of channels) await ask("subscribe", { channel, symbol });
  await ask("subscribe", { channel: "account" });
  await ask("place", { order: { ...bid, client_order_id: "described" }, idempotency_key: `described-${Date.now()}` });
  await ask("amend", { client_order_id: "described", quantity: 2 });
  await ask("cancel", { client_order_id: "described" });
  await trade(other, client);
  await ask("place_oco", { order: { symbol, side: "sell", quantity: "1", price: "900000", stop_price: "0.01" } });
  await ask("batch", { orders: [bid, { op: "cancel", client_order_id: "never" }] });
  await ask("set_maker_protection", { symbol, quantity: "1000", window_ms: 100 });
  await ask("set_maker_protection", { symbol, quantity: "0" });
  await ask("quote", { symbol, bids: [[bid.price, bid.quantity]], asks: [], skip_crossing: true });
  await ask("cancel_all", { symbol });
  await ask("cancel", { client_order_id: "never" });
  await other.cancelAllAfter({ timeout_ms: 60_000 });
  await other.cancelAllAfter({ timeout_ms: 0 });
  await ask("logout");
  for (const channel of channels) await hear((message) => message.type === channel && !message.snapshot);
  for (const event of ["order", "fill", "balance", "dead_man_timer", "connection"]) await hear((message) => message.event === event);
  await ask("unsubscribe", { channel: "candles", symbol });
  assert.deepEqual(heard.filter((message) => message.type === "error").map((error) => sent[error.id!].type), ["cancel"]);
  return { receive: sent, send: heard };
}

describe("asyncapi.yaml", () => {
  after(cancelAll);

  it("is valid", async () => {
    const { diagnostics } = await fromFile(new Parser({ schemaParsers: [OpenAPISchemaParser()] }), `${DOCS}/asyncapi.yaml`).parse();
    assert.deepEqual(diagnostics.filter((found: { severity: number }) => found.severity <= 1), []);
  });

  it("describes every field of real messages", async () => {
    const real = await converse();
    const ajv = new Ajv2019({ strict: false, validateFormats: false, validateSchema: false });
    const { paths, components } = read("openapi.yaml");
    ajv.addSchema({ paths, components }, "openapi.yaml");
    const document: Described = read("asyncapi.yaml");
    for (const operation of Object.values(document.operations)) {
      const left = new Set(real[operation.action]);
      for (const name of operation.messages.map((message) => message.$ref.split("/").at(-1)!)) {
        const { schema } = document.components.messages[name].payload;
        const fits = ajv.compile({ ...schema, unevaluatedProperties: false });
        const own = [...left].filter((message) => schema.properties.type.enum.includes(message.type));
        assert.ok(own.length > 0 || NOT_CAUSED.includes(name), `no ${name} was seen`);
        for (const message of own) {
          left.delete(message);
          assert.ok(fits(message), `${JSON.stringify(message)}: ${JSON.stringify(fits.errors)}`);
        }
      }
      assert.deepEqual([...left], []);
    }
  });
});
