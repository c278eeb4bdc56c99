// What a request does to an account's risk, and which earlier requests it makes obsolete.

const ORDERS = "/api/v1/orders";
const QUOTES = "/api/v1/quotes/";
const KILL_SWITCH = "/api/v1/account/kill-switch";
const TIMER = "/api/v1/account/cancel-all-after";
const WITHDRAWALS = "/api/v1/account/withdrawals/";

type Entry = { op?: unknown; symbol?: unknown; side?: unknown; client_order_id?: unknown; stop_client_order_id?: unknown };
type Body = Entry & { orders?: unknown; bids?: unknown[]; asks?: unknown[] };

const marketOf = (symbol: string): string => symbol.toUpperCase().replace(/%2F|[^A-Z0-9]/g, "");
/** An empty market or side stands for any. */
const label = (market: string, side: string): string => `order ${market} ${side.toLowerCase()}`;
const labels = (market: string, side: string): string[] => [label(market, side), label(market, ""), label("", side), label("", "")];

/** Labels such as "order ETHUSD buy" describe what a request sets up. A cancel names the label of what it ends. */
export class Effect {
  reducesRisk = false;
  /** Whether it succeeds even if what it ends has yet to arrive, unlike a cancel that names its order. */
  isSweeping = false;
  readonly #sets: string[] = [];
  readonly #ends: string[] = [];

  constructor(method: string, target: string, body: Body) {
    const [path, query] = target.split("?");
    const parameters = new URLSearchParams(query);
    if (path.startsWith(QUOTES) && ["PUT", "DELETE"].includes(method)) {
      this.#readQuotes(marketOf(path.slice(QUOTES.length)), body);
    } else if (path.startsWith(ORDERS) && method === "DELETE") {
      this.#readCancel(path, parameters);
    } else if (method === "POST" && [ORDERS, `${ORDERS}/oco`, `${ORDERS}/batch`].includes(path)) {
      this.#readOrders(Array.isArray(body.orders) ? body.orders : [body]);
    } else if (path.startsWith(WITHDRAWALS) && method === "DELETE") {
      this.reducesRisk = true;
    } else if (method === "POST" && path === KILL_SWITCH) {
      this.reducesRisk = true;
      this.#ends.push(label("", ""));
    } else if (method === "POST" && path === TIMER) {
      this.reducesRisk = this.isSweeping = true;
      this.#sets.push(`timer ${parameters.get("sub_account")} ${parameters.get("firm") === "true"}`);
      this.#ends.push(...this.#sets);
    }
    // A client's orders always belong to its own account.
    if (parameters.has("sub_account") && path !== TIMER) this.#ends.length = 0;
  }

  /** Whether it only ends things, so that the exchange executes it however late it comes. */
  get isCancel(): boolean {
    return this.reducesRisk && this.#sets.length === 0;
  }

  get endsAnything(): boolean {
    return this.#ends.length > 0;
  }

  /** Whether the earlier request would undo this one if it arrived later. */
  ends(earlier: Effect): boolean {
    return this.#ends.some((ended) => earlier.#sets.includes(ended));
  }

  #readQuotes(market: string, { bids, asks }: Body): void {
    this.reducesRisk = this.isSweeping = !bids?.length && !asks?.length;
    if (this.reducesRisk) this.#ends.push(`quotes ${market}`);
    else this.#sets.push(`quotes ${market}`, ...labels(market, "buy"), ...labels(market, "sell"));
  }

  #readCancel(path: string, parameters: URLSearchParams): void {
    this.reducesRisk = true;
    // An order whose id is known has been placed, so its request can only be replayed.
    if (parameters.has("client_order_id")) {
      this.#ends.push(`id ${parameters.get("client_order_id")}`);
    } else if (path === ORDERS && !parameters.has("order_id")) {
      this.isSweeping = true;
      this.#ends.push(label(marketOf(parameters.get("symbol") ?? ""), parameters.get("side") ?? ""));
    }
  }

  #readOrders(entries: (Entry | null)[]): void {
    const operationOf = (entry: Entry | null) => String(entry?.op ?? "new").toLowerCase();
    this.reducesRisk = entries.every((entry) => operationOf(entry) === "cancel");
    for (const entry of entries) {
      const ids = [entry?.client_order_id, entry?.stop_client_order_id].filter(Boolean).map((id) => `id ${id}`);
      if (operationOf(entry) === "cancel") this.#ends.push(...ids);
      else if (operationOf(entry) !== "amend") this.#sets.push(...ids, ...labels(marketOf(String(entry?.symbol)), String(entry?.side)));
    }
  }
}
