// Trades with itself in the auction that SdksTest holds, and prints the sides of the fills that it hears.
import assert from "node:assert/strict";
import { type api, Client } from "unidatum";
import { fillOf, until } from "./setup.ts";

async function nextFill(stream: ReturnType<Client["watchAccount"]>): Promise<{ trade: string; side: string }> {
  const { fill } = (await until(stream, (message) => fillOf(message) !== undefined)).at(-1) as api.AccountMessage;
  return { trade: fill!.trade_id, side: fill!.side };
}

await using client = new Client({ testAccount: 1023 });
const stream = client.watchAccount();
await stream.next();
// The second-best bid meets the second-best ask.
await client.placeOrder({ symbol: "BTC/DEC", side: "buy", type: "limit", quantity: "1", price: "11" });
await client.placeOrder({ symbol: "BTC/DEC", side: "sell", type: "limit", quantity: "1", price: "9" });
const [first, between, second] = [await nextFill(stream), stream.position, await nextFill(stream)];
assert.equal(first.trade, second.trade);
assert.deepEqual(await nextFill(client.watchAccount({ after: between })), second);
console.log([first.side, second.side].sort().join(" "));
