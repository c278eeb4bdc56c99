// Times signed orders through the TypeScript SDK that clients/build has built, or through bare node:http.
// Usage: node orders.mjs sdk|bare IN_FLIGHT SECONDS
// It needs EXCHANGE_URL, EXCHANGE_KEY and EXCHANGE_SECRET, and prints one line of JSON.
import { createHmac } from "node:crypto";
import { request } from "node:http";
import { Client } from "../../../target/clients/node_modules/unidatum/dist/src/index.js";

const PATH = "/api/v1/orders";
// It trades with nothing, and does not rest.
const ORDER = { symbol: "BTC/USD", side: "buy", type: "limit", quantity: "0.001", price: "1000", time_in_force: "IOC" };
const CREATED = 201;
// The JIT compiler needs thousands of orders.
const WARM_UP_SECONDS = 3;

const { hostname, port } = new URL(process.env.EXCHANGE_URL);
const key = process.env.EXCHANGE_KEY;
const secret = Buffer.from(process.env.EXCHANGE_SECRET, "hex");
const client = new Client({ retryForMs: 0 });
let orderNumber = Date.now() * 1000;

function placeBare() {
  const body = JSON.stringify({ ...ORDER, client_order_id: String(orderNumber++) });
  const now = String(Date.now());
  const signature = createHmac("sha256", secret).update(`${now}\nPOST\n${PATH}\n${body}`).digest("hex");
  const headers = { "Content-Type": "application/json", "X-API-Key": key, "X-Timestamp": now, "X-Signature": signature };
  return new Promise((resolve, reject) => {
    const onResponse = (response) => {
      let text = "";
      response.on("data", (part) => (text += part)).on("error", reject);
      response.on("end", () => (response.statusCode === CREATED ? resolve(JSON.parse(text)) : reject(new Error(text))));
    };
    request({ hostname, port, method: "POST", path: PATH, headers }, onResponse).on("error", reject).end(body);
  });
}

async function measure(place, inFlight, seconds) {
  const latencies = [];
  const start = performance.now();
  const startCpu = process.cpuUsage();
  const repeat = async () => {
    for (let sent = performance.now(); sent < start + seconds * 1000; sent = performance.now()) {
      await place();
      latencies.push(performance.now() - sent);
    }
  };
  await Promise.all(Array.from({ length: inFlight }, repeat));
  const { user, system } = process.cpuUsage(startCpu);
  return {
    orders: latencies.length,
    seconds: (performance.now() - start) / 1000,
    cpu_us: (user + system) / latencies.length,
    median_ms: latencies.sort((a, b) => a - b)[latencies.length >> 1],
  };
}

const [kind, inFlight, seconds] = process.argv.slice(2);
const place = { sdk: () => client.placeOrder(ORDER), bare: placeBare }[kind];
if (!place) throw new Error("usage: node orders.mjs sdk|bare IN_FLIGHT SECONDS");
await measure(place, Number(inFlight), WARM_UP_SECONDS);
console.log(JSON.stringify(await measure(place, Number(inFlight), Number(seconds))));
