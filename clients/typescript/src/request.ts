// One request across its attempts: decides whether to send it again, and what a failure means.
import { randomUUID } from "node:crypto";
import { clientIdsOf, newKey, withClientIds } from "./client-ids.ts";
import { Moment, VALID_MS } from "./clock.ts";
import { Effect } from "./effect.ts";
import { ExchangeError, EXPIRED, isSuperseded, STALE } from "./errors.ts";
import { toJson } from "./values.ts";

const MAX_ATTEMPTS = 12;
/** A refusal leaves the key of these requests unused, so an earlier attempt that is delayed may still be executed. */
const PAYMENT = /^\/api\/v1\/account\/(withdrawals|transfers)(\?|$)/;

export const backOff = (attempt: number): number => (Math.min(100 * 2 ** attempt, 4000) * (1 + Math.random())) / 2;

export interface CallOptions {
  /** Ends the call and its retries. It fails with IN_DOUBT if it may have taken effect, else with the signal's reason. */
  signal?: AbortSignal;
  /** Retries for less time than the client does; 0 for a single attempt. */
  retryForMs?: number;
  /** Called by the `iter` methods for each page that skips an archived period. */
  onArchived?: (period: { from: string; to: string }) => void;
}

export interface RequestOptions extends CallOptions {
  readOnly?: boolean;
  placesOrders?: boolean;
  readsOwnWrites?: boolean;
}

export type Response = {
  sequence?: number;
  cancelled_orders?: number;
  spared_orders?: number;
  status?: unknown;
  timestamp?: number;
  warning?: string;
  results?: { status?: number; error?: { code?: string; message?: string; client_order_id?: string } }[];
  error?: { code?: string; message?: string; spared_orders?: number };
};

export class Request {
  readonly method: string;
  readonly path: string;
  readonly text?: string;
  /** The names are in lower case. */
  readonly headers: Record<string, string> = {};
  readonly changes: boolean;
  readonly effect: Effect;
  /** When the call was made. */
  asked = new Moment();
  /** The moment whose time the next attempt carries. */
  stamped = this.asked;
  inDoubt = false;
  /** Whether a later request has ended what this one sets up, so that it must not be sent any more. */
  isObsolete = false;
  /** The attempt that awaits its response. */
  sending?: Promise<unknown>;
  readonly #repeatable: boolean;
  readonly #clientOrderIds: (string | undefined)[];
  #attempts = 0;

  constructor(method: string, path: string, body?: object, headers = {}, repeatable = true, options: RequestOptions = {}) {
    this.method = method;
    this.path = path;
    this.changes = method !== "GET" && !options.readOnly;
    // The exchange checks the signature against the trimmed value.
    for (const [name, value] of Object.entries(headers)) this.headers[name.toLowerCase()] = String(value).trim();
    this.headers["x-request-id"] ??= randomUUID();
    if (this.changes) this.headers["idempotency-key"] ??= newKey();
    // As plain JSON first, since an order may be an object with its own toJSON.
    this.text = body && toJson(body);
    let fields = JSON.parse(this.text ?? "{}") ?? {};
    if (body && options.placesOrders) {
      fields = withClientIds(fields, this.idempotencyKey!);
      this.text = JSON.stringify(fields);
    }
    this.effect = new Effect(method, path, fields);
    this.#clientOrderIds = clientIdsOf(fields);
    this.#repeatable = repeatable;
  }

  get idempotencyKey(): string | undefined {
    return this.headers["idempotency-key"];
  }

  get canFill(): boolean {
    return ["POST", "PUT"].includes(this.method) && /^\/api\/v1\/(orders|quotes)/.test(this.path) && !this.effect.reducesRisk;
  }

  /** Whether an earlier cancel would end this request's orders if it, or its retry, came later. */
  waitsFor(cancel: Request): boolean {
    return cancel.effect.ends(this.effect);
  }

  /** Makes this a new request with the same content, which the exchange executes again. */
  renew(): void {
    this.headers["idempotency-key"] = newKey();
    this.asked = this.stamped = new Moment();
    this.inDoubt = false;
    this.#attempts = 0;
  }

  prepareRetry(): void {
    // With its first time, a late cancel spares the orders that were placed after its cut-off.
    if (!this.effect.isCancel) this.stamped = new Moment();
  }

  /** The milliseconds until the next attempt; Infinity if there is to be none. */
  delayAfterError(error: ExchangeError): number {
    this.inDoubt ||= this.changes && error.status >= 500 && error.status !== 503;
    if (this.#wasLate(error)) {
      if (!this.effect.isCancel) return Infinity;
      // Gateways refuse a late kill switch or cancel of a withdrawal, and it must still take effect.
      this.stamped = new Moment();
    }
    const mayPass = error.transient || error.code === STALE;
    return mayPass && (this.#repeatable || !this.inDoubt) ? Math.max(error.retryAfterMs, this.#delay()) : Infinity;
  }

  /** A batch is sent again while one of its entries is in doubt. */
  delayAfterResponse({ results = [] }: Response): number {
    for (const [index, result] of results.entries()) {
      // The exchange may have forgotten an earlier attempt by now.
      if (this.inDoubt && result.error?.code === EXPIRED) Object.assign(result, { status: 504, error: { code: "IN_DOUBT", message: this.#advice } });
      if (result.status === 504 && result.error) result.error.client_order_id ??= this.#clientOrderIds[index];
    }
    this.inDoubt = results.some((result) => result.status === 504);
    return this.inDoubt ? this.#delay() : Infinity;
  }

  /** Whether a timely cancel has spared orders, which means that it carried a wrong time. */
  wasTakenForLate(response: Response): boolean {
    return this.effect.isCancel && Boolean(response.spared_orders) && this.stamped.ageMs < VALID_MS;
  }

  /** Returns the last response, unless it is that of a mass cancel that has left orders open. */
  result(response: Response): Response {
    if (!this.effect.isCancel || !response.spared_orders) return response;
    const counts = `cancelled_orders ${response.cancelled_orders}, spared_orders ${response.spared_orders}`;
    const error = new ExchangeError(STALE, `this late cancel has left newer orders open (${counts}): send it again`, 401);
    error.cancelledOrders = response.cancelled_orders;
    error.sparedOrders = response.spared_orders;
    throw this.#identify(error);
  }

  /** The error to throw after the last attempt. */
  failure(last: ExchangeError): ExchangeError {
    let error = last;
    // These errors say nothing about an earlier attempt.
    if (this.inDoubt && (PAYMENT.test(this.path) || last.transient || [401, 408].includes(last.status) || isSuperseded(last))) {
      error = new ExchangeError("IN_DOUBT", `${this.#advice} (${last.message})`, 504, last.requestId);
    } else if (this.#wasLate(last)) {
      error = new ExchangeError(EXPIRED, "this reached the exchange too late, and had no effect", 503, last.requestId);
    }
    return this.#identify(error);
  }

  #identify(error: ExchangeError): ExchangeError {
    error.requestId ??= this.headers["x-request-id"];
    error.idempotencyKey = this.idempotencyKey;
    error.clientOrderIds = this.#clientOrderIds;
    return error;
  }

  get #advice(): string {
    const ids = this.#clientOrderIds.filter(Boolean).join(", ");
    const names = `${ids && `client_order_id ${ids}; `}idempotency_key ${this.idempotencyKey}`;
    return `check whether the request took effect before you send it again: ${names}`;
  }

  /** Tells a request that was delayed from one that carried a wrong time. */
  #wasLate(error: ExchangeError): boolean {
    return this.changes && [STALE, EXPIRED].includes(error.code) && this.stamped.ageMs >= VALID_MS;
  }

  #delay(): number {
    return ++this.#attempts < MAX_ATTEMPTS && !this.isObsolete ? backOff(this.#attempts) : Infinity;
  }
}
