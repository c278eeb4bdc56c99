// The exchange at EXCHANGE_URL, the account of EXCHANGE_KEY, and the test account OTHER_ACCOUNT to trade with.
import { once } from "node:events";
import { createServer as createHttpServer, type ServerResponse } from "node:http";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { TestContext } from "node:test";
import { type api, Client, type Options } from "unidatum";

export const symbol = "ETH/USD";
export const client = new Client();
export const other = new Client({ testAccount: process.env.OTHER_ACCOUNT });
/** Below all asks, so it rests. */
export const bid = { symbol, side: "buy", type: "limit", quantity: "1", price: "0.01" } as const;

export async function trade(buyer = client, seller = other): Promise<string> {
  const order = { symbol, type: "limit", quantity: "0.001", price: "100000" } as const;
  await seller.placeOrder({ ...order, side: "sell" });
  const bought = await buyer.placeOrder({ ...order, side: "buy", time_in_force: "IOC" });
  // Waits for the history, where a stream that is opened next looks up its starting point.
  await client.listFills({ limit: 1, min_sequence: bought.sequence });
  return bought.fills.at(-1)!.trade_id;
}

export async function cancelAll(): Promise<void> {
  await Promise.all([client, other].map((one) => one.cancelOrders({ symbol })));
}

export const openOrders = async (): Promise<string[]> =>
  (await client.listOrders({ symbol, status: "open" })).orders.map((order) => order.order_id);

type Update = api.AccountMessage | api.WarningMessage;
export const fillOf = (message: Update): string | undefined => (message.type === "account" ? message.fill?.trade_id : undefined);
export const isSnapshot = (message: Update): boolean => message.type === "account" && message.snapshot;

/** Starts a server for the responses that a healthy exchange cannot be made to give, and returns its address. It tells the time by itself. */
export async function scripted(test: TestContext, respond: (url: URL, response: ServerResponse) => unknown, nowMs = Date.now): Promise<string> {
  const server = createHttpServer((request, response) =>
    request.url === "/api/v1/time" ? sendJson(response, 200, { timestamp: nowMs() }) : respond(new URL(request.url!, "http://127.0.0.1"), response));
  test.after(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

export function sendJson(response: ServerResponse, status: number, body: object): void {
  response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(body));
}

/** Reads a stream up to and including the message that is waited for. */
export async function until<T>(stream: AsyncGenerator<T, void>, isLast: (message: T) => boolean): Promise<T[]> {
  const messages: T[] = [];
  do messages.push((await stream.next()).value!);
  while (!isLast(messages.at(-1)!));
  return messages;
}

/** A network between a client and the exchange that a test can break. */
export class Relay {
  url = "";
  /** So many responses are lost, each with its connection. */
  losses = 0;
  /** The first response that has this text ends just before it, and its connection with it. */
  cutAt?: string;
  readonly #sockets: Socket[] = [];
  readonly #server = createServer((near) => {
    const { hostname, port } = new URL(client.url);
    const far = connect(Number(port), hostname);
    near.pipe(far);
    far.on("data", (bytes) => (this.losses-- > 0 ? this.cut() : this.#pass(bytes, far, near))).on("end", () => near.end());
    for (const socket of [near, far]) this.#sockets.push(socket.on("error", () => undefined).unref());
  }).unref();

  static async start(): Promise<Relay> {
    const relay = new Relay();
    await once(relay.#server.listen(0, "127.0.0.1"), "listening");
    relay.url = `http://127.0.0.1:${(relay.#server.address() as AddressInfo).port}`;
    return relay;
  }

  /** Returns a client that knows the exchange's time, so that the next response lost is that of its next call. */
  async client(options: Options = {}): Promise<Client> {
    const relayed = new Client({ url: this.url, ...options });
    await relayed.getTime();
    return relayed;
  }

  cut(): void {
    this.#sockets.splice(0).forEach((socket) => socket.destroy());
  }

  close(): void {
    this.#server.close();
  }

  #pass(bytes: Buffer, far: Socket, near: Socket): void {
    const end = this.cutAt ? bytes.indexOf(this.cutAt) : -1;
    if (end < 0) return void near.write(bytes);
    this.cutAt = undefined;
    far.destroy();
    near.end(bytes.subarray(0, end));
  }
}
