import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { afterEach, beforeEach, describe, it } from "node:test";
import { type api, Client, type ExchangeError } from "unidatum";
import { bid, cancelAll, client, fillOf, isSnapshot, openOrders, other, Relay, symbol, trade, until } from "./setup.ts";

type AccountStream = ReturnType<Client["watchAccount"]>;

const fillsThrough = async (stream: AccountStream, last: string) =>
  (await until(stream, (message) => fillOf(message) === last)).flatMap((message) => fillOf(message) ?? []);

const nextMessage = async (stream: AccountStream, isWanted: (message: api.AccountMessage) => boolean) =>
  (await until(stream, (message) => message.type === "account" && isWanted(message))).at(-1) as api.AccountMessage;

const nextCancelled = async (stream: AccountStream) => (await nextMessage(stream, ({ order }) => order?.status === "cancelled")).order!;

async function drain(stream: AsyncIterator<unknown>): Promise<void> {
  while (!(await stream.next()).done);
}

describe("a stream", () => {
  let relay: Relay;
  let relayed: Client;

  beforeEach(async () => {
    relay = await Relay.start();
    relayed = new Client({ url: relay.url });
  });
  afterEach(() => Promise.all([relayed.close(), cancelAll()]));

  it("starts at the call, and continues from a position", async () => {
    await trade();
    const stream = relayed.watchAccount();
    const traded = [await trade(relayed), await trade()];
    assert.deepEqual(await fillsThrough(stream, traded[0]), traded.slice(0, 1));
    stream.close();
    assert.equal((await stream.next()).done, true);
    traded.push(await trade());
    assert.deepEqual(await fillsThrough(relayed.watchAccount({ after: stream.position }), traded[2]), traded.slice(1));
    assert.equal((await relayed.watchTrades(symbol, { after: traded[1] }).next()).value!.trade_id, traded[2]);
  });

  it("starts at the call although the exchange is unreachable", async () => {
    relay.losses = 1;
    const stream = relayed.watchAccount();
    await stream.started;
    const missed = await trade();
    await stream.next();
    assert.ok((await fillsThrough(stream, await trade())).includes(missed));
  });

  it("takes a new snapshot if a long one is cut", async () => {
    for (let i = 0; i < 33; i++) await client.sendBatch({ orders: Array(64).fill(bid) });
    relay.cutAt = '"event":"order"';
    const stream = relayed.watchAccount();
    await until(stream, isSnapshot);
    const { orders = [], more_orders = 0 } = await nextMessage(stream, isSnapshot);
    for (let i = 0; i < more_orders; i++) orders.push((await nextMessage(stream, () => true)).order!);
    assert.equal(new Set(orders.map((order) => order.order_id)).size, 33 * 64);
  });

  it("reports an outage, and gives up at its bound", async () => {
    const notices: string[] = [];
    const stream = relayed.watchAccount({ onDisconnect: (error) => notices.push(error.code), onReconnect: () => notices.push("back") });
    const impatient = relayed.watchTicker(symbol, { reconnectForMs: 0 });
    await Promise.all([stream.next(), impatient.next()]);
    relay.cut();
    await fillsThrough(stream, await trade());
    await fillsThrough(stream, await trade());
    assert.deepEqual([notices, stream.connected], [["UNREACHABLE", "back"], true]);
    await assert.rejects(drain(impatient), { code: "UNREACHABLE" });
  });

  it("can be ended while it waits", async () => {
    const stopper = new AbortController();
    const streams = [{}, { signal: stopper.signal }, {}].map((options) => relayed.watchTicker(symbol, options));
    await Promise.all(streams.map((stream) => stream.next()));
    const readers = streams.map(drain);
    await client.getTime();
    await streams[0].return();
    stopper.abort();
    await Promise.all(readers.slice(0, 2));
    assert.deepEqual(streams.map((stream) => stream.connected), [false, false, true]);
    await relayed.close();
    await readers[2];
  });

  it("keeps the book order by order", async () => {
    const books = relayed.watchLevel3(symbol, { onDisconnect: (error) => assert.notEqual(error.code, "WRONG_CHECKSUM") });
    const lastBids = (book: api.Level3Message) => book.bids.slice(-3).map(([, quantity]) => quantity).join();
    await books.next();
    await other.placeOrder({ ...bid, side: "sell", price: "900000" });
    const { results } = await client.sendBatch({ orders: ["6", "7", "9", "8"].map((quantity) => ({ ...bid, quantity })) });
    await until(books, (book) => lastBids(book) === "7,9,8");
    await client.cancelOrder(results[1].order!.order_id);
    assert.equal(lastBids((await until(books, (book) => lastBids(book) !== "7,9,8")).at(-1)!), "6,9,8");
  });

  it("keeps a logical connection until another session takes it over and closes it", async () => {
    const events = new EventEmitter();
    const first = await relayed.openConnection({ graceMs: 300_000, onReconnect: () => events.emit("back") });
    const { order_id } = await client.placeOrder({ ...bid, connection_id: first.id });
    relay.cut();
    await once(events, "back");
    const second = await relayed.openConnection({ graceMs: 300_000, connectionId: first.id });
    await first.ended;
    assert.deepEqual([(first.error as ExchangeError).code, await openOrders()], ["CONNECTION_SUPERSEDED", [order_id]]);
    assert.equal(await first.close(), false);
    const stream = relayed.watchAccount();
    await stream.next();
    assert.equal(await second.close(), true);
    assert.equal((await nextCancelled(stream)).order_id, order_id);
  });

  it("places nothing for a logical connection that another client has taken over", async () => {
    const first = await relayed.openConnection({ graceMs: 300_000 });
    await using second = await client.openConnection({ graceMs: 300_000, connectionId: first.id });
    await first.ended;
    await assert.rejects(relayed.placeOrder({ ...bid, connection_id: second.id }), { code: "CONNECTION_SUPERSEDED" });
    assert.deepEqual(await openOrders(), []);
  });

  it("sends a warning if archived fills cannot be delivered", async (test) => {
    test.mock.method(relayed, "request", async () => ({ fills: [], archived: { from: "2024-01-01", to: "2024-02-01" } }));
    await using stream = relayed.watchAccount({ after: "0" });
    const notice = (await until(stream, (message) => message.type === "warning")).at(-1)!;
    assert.match(String(notice.warning), /^HISTORY_ARCHIVED.* 2024-01-01 to 2024-02-01/);
    assert.deepEqual((await stream.next()).value, { ...notice, warning: null });
  });

  it("reports a logical connection that has expired", async () => {
    const events = new EventEmitter();
    await using stream = client.watchAccount();
    await stream.next();
    const connection = await relayed.openConnection({ graceMs: 0, onExpired: () => events.emit("expired") });
    await client.placeOrder({ ...bid, connection_id: connection.id });
    relay.losses = Infinity;
    relay.cut();
    assert.equal((await nextCancelled(stream)).cancel_reason, "disconnect");
    relay.losses = 0;
    await once(events, "expired");
  });
});
