// The TypeScript SDK's part of RiskReductionTest in tests/api, whose SdkProcess describes the lines on stdin.
import { createInterface } from "node:readline";
import { Client, type ExchangeError } from "unidatum";

const symbol = "DEC/USD";
const calls: Record<string, (client: Client) => Promise<unknown>> = {
  TIME: (client) => client.getTime(),
  ORDER: (client) => client.placeOrder({ symbol, side: "buy", type: "limit", quantity: "1", price: "10" }),
  QUOTE: (client) => client.replaceQuotes({ symbol, bids: [["10", "1"]], asks: [] }),
  CANCEL: (client) => client.cancelOrderByClientId("target"),
  CANCEL_BATCH: (client) => client.sendBatch({ orders: [{ op: "cancel", client_order_id: "target" }] }),
  MASS_CANCEL: (client) => client.cancelAllOrders({ symbol: "DEC-USD" }),
  EMPTY_QUOTE: (client) => client.replaceQuotes({ symbol, bids: [], asks: [] }),
  KILL_SWITCH: (client) => client.killSwitch({}),
  TIMER: (client) => client.cancelAllAfter({ timeout_ms: 3_600_000 }),
};

const clients = new Map<string, Client>();
for await (const line of createInterface({ input: process.stdin })) {
  const [url, account, name] = line.split(" ");
  const client = clients.get(account) ?? new Client({ url, testAccount: account, timeoutMs: 60_000 });
  clients.set(account, client);
  void calls[name](client).then(
    () => console.log(account, name, "accepted"),
    (error: ExchangeError) => console.log(account, name, error.code),
  );
  console.log(account, `${name}_STARTED`, "yes");
}
