// Signed requests, repeated until their outcome is known. Needs nothing but Node.js.
import { createHmac } from "node:crypto";
import { readFileSync } from "node:fs";
import { ExchangeClock, Moment, TIME_PATH, VALID_MS } from "./clock.ts";
import { ExchangeError, EXPIRED, isSuperseded, STALE, SUPERSEDED } from "./errors.ts";
import { type Address, addressOf, transmit } from "./http.ts";
import { optionsFor } from "./operation-options.ts";
import { Request, type RequestOptions, type Response } from "./request.ts";
import { following, settleWithin, sharedController, sleep } from "./signals.ts";

export { ExchangeError };

// The exchange remembers an idempotency key for 25 s, and an attempt is valid for 10 s: a later repetition could arrive
// as a new request.
const MAX_RETRY_MS = 14_000;
// A gateway that responds without a warning is at most this far behind the cluster.
const MAX_LAG_MS = 5000;
// How long a cancel waits for the responses to orders that it would cancel. HTTP does not keep connections in order.
const MAX_CANCEL_WAIT_MS = 1000;
const MAX_CLOCK_WAIT_MS = 2000;
// Without a reason, each abort would create an exception with a stack trace.
const ENDED = "the call has ended";

/** The address, and the credentials if none are given, come from the environment. */
export interface Options {
  url?: string;
  key?: string | number | bigint;
  secret?: string;
  testAccount?: string | number;
  /** The longest silence within one attempt. */
  timeoutMs?: number;
  retryForMs?: number;
  /** The time without a connection after which a stream fails. */
  reconnectForMs?: number;
}

function credentialsOfEnvironment(): Options {
  const { EXCHANGE_KEY: key, EXCHANGE_SECRET_FILE: file, EXCHANGE_TEST_ACCOUNT: testAccount } = process.env;
  try {
    return { key, secret: file ? readFileSync(file, "utf8") : process.env.EXCHANGE_SECRET, testAccount };
  } catch {
    // Without the name, which may be the secret in the wrong variable.
    throw new Error("the file that EXCHANGE_SECRET_FILE names cannot be read");
  }
}

/** Without a key it acts for a test account of a development exchange. */
export class Session {
  readonly url: string;
  readonly key: string;
  readonly testAccount?: string;
  readonly timeoutMs: number;
  readonly reconnectForMs: number;
  /** Of the latest change made through this session. */
  sequence = 0;
  /** The logical connections that are open or superseded, by id. */
  protected readonly holders = new Map<string, { error?: Error }>();
  /** The calls in progress. */
  readonly #requests = new Set<Request>();
  /** The cancels among them, each with a promise of its end. An order's cost must not grow with the orders in flight. */
  readonly #cancels = new Map<Request, Promise<void>>();
  readonly #address: Address;
  readonly #clock = new ExchangeClock();
  readonly #secret: Buffer;
  readonly #retryForMs: number;
  readonly #holds = new Set<Promise<void>>();
  #closer = sharedController();
  #measuring?: Promise<unknown>;
  #sequenceRaisedAt = -Infinity;
  #lastAcknowledged = 0;

  constructor(options: Options = {}) {
    this.url = (options.url || process.env.EXCHANGE_URL || "http://localhost:8000").trim().replace(/\/+$/, "");
    if (!/^https?:\/\//.test(this.url) || !URL.canParse(this.url)) {
      throw new Error("the exchange's address must begin with http:// or https://");
    }
    this.#address = addressOf(this.url);
    const given = options.key || options.secret || options.testAccount ? options : credentialsOfEnvironment();
    const secret = given.secret?.trim() ?? "";
    this.key = String(given.key ?? "").trim();
    if ((this.key || secret) && !/^\d{1,20}:[\da-f]{64}$/i.test(`${this.key}:${secret}`)) {
      throw new Error("an API key is a number (EXCHANGE_KEY) with a secret of 64 hex digits (EXCHANGE_SECRET)");
    }
    this.#secret = Buffer.from(secret, "hex");
    this.testAccount = given.testAccount?.toString();
    this.timeoutMs = options.timeoutMs ?? 10_000;
    this.reconnectForMs = options.reconnectForMs ?? 300_000;
    this.#retryForMs = Math.min(options.retryForMs ?? MAX_RETRY_MS, MAX_RETRY_MS);
  }

  sign(text: string): string {
    return createHmac("sha256", this.#secret).update(text).digest("hex");
  }

  /** Returns the response's JSON or text. Unless `repeatable`, it is not sent again once it may have arrived. */
  async request<T>(
    method: string,
    path: string,
    body?: object,
    headers: Record<string, string> = {},
    repeatable = true,
    options: RequestOptions = optionsFor(method, path),
  ): Promise<T> {
    const request = new Request(method, path, body, headers, repeatable, options);
    // A signal is costly to create and to abort, so only a call that brings its own gets one.
    const call = options.signal && following(options.signal, this.closing);
    const signal = call?.signal ?? this.closing;
    const sending = this.#stopObsolete(request);
    const cancels = [...this.#cancels].filter(([cancel]) => request.waitsFor(cancel)).map(([, ended]) => ended);
    let onEnd = () => {};
    this.#requests.add(request);
    if (request.effect.isCancel) this.#cancels.set(request, new Promise((resolve) => (onEnd = resolve)));
    try {
      if (cancels.length > 0) await settleWithin(cancels, VALID_MS, signal);
      const isInOrder = sending.length === 0 || (await settleWithin(sending, MAX_CANCEL_WAIT_MS, signal));
      if (this.#holds.size > 0 && request.canFill) await Promise.all(this.#holds);
      if (request.changes && !this.#clock.isTrusted) await this.#measureClock(signal);
      signal.throwIfAborted();
      let response = await this.#perform(request, options, signal);
      if (request.wasTakenForLate(response)) {
        await this.#measureClock(signal);
        response = await this.#performAnew(request, response, options, signal);
      }
      if (isInOrder || !request.effect.isSweeping) return request.result(response) as T;
      return request.result(await this.#cancelAgain(request, sending, response, options, signal)) as T;
    } finally {
      this.#requests.delete(request);
      this.#cancels.delete(request);
      call?.abort(ENDED);
      onEnd();
    }
  }

  /** Ends the requests in flight and their retries. A later call connects again. */
  async close(): Promise<void> {
    this.#closer.abort();
    this.#closer = sharedController();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  protected get closing(): AbortSignal {
    return this.#closer.signal;
  }

  /** Delays the requests that can cause a fill; cancels and reads go ahead. */
  protected holdOrdersUntil(event: Promise<void>): void {
    this.#holds.add(event);
    void event.then(() => this.#holds.delete(event));
  }

  /** Ends the retries that would undo a request, and returns their attempts that are on the way. */
  #stopObsolete(request: Request): Promise<unknown>[] {
    if (!request.effect.endsAnything) return [];
    const obsolete = [...this.#requests].filter((earlier) => request.effect.ends(earlier.effect));
    for (const earlier of obsolete) earlier.isObsolete = true;
    return obsolete.flatMap((earlier) => earlier.sending ?? []);
  }

  /** Repeats a cancel once the attempts that it may have overtaken have ended. */
  async #cancelAgain(request: Request, overtaken: Promise<unknown>[], first: Response, options: RequestOptions, signal: AbortSignal): Promise<Response> {
    const hasEnded = await settleWithin(overtaken, this.timeoutMs, signal);
    if (request.isObsolete) return first;
    if (!hasEnded || signal.aborted) throw new ExchangeError("IN_DOUBT", "this took effect, but an earlier request may undo it: send it again", 504);
    return this.#performAnew(request, first, options, signal);
  }

  async #performAnew(request: Request, first: Response, options: RequestOptions, signal: AbortSignal): Promise<Response> {
    request.renew();
    const second = await this.#perform(request, options, signal);
    if (second.cancelled_orders !== undefined) second.cancelled_orders += first.cancelled_orders ?? 0;
    return second;
  }

  #checkStillWanted(request: Request): void {
    if (request.isObsolete) throw new ExchangeError("PASSED_OVER", "a later cancel of this client came first, so this was not sent", 503);
    if (isSuperseded(this.holders.get(request.headers["x-connection-id"])?.error) && !request.effect.reducesRisk) {
      throw new ExchangeError(SUPERSEDED, "another session has taken over this connection, so this was not sent", 409);
    }
  }

  async #perform(request: Request, options: RequestOptions, signal: AbortSignal): Promise<Response> {
    // A cancel must cover the earlier orders that it has waited for.
    if (request.effect.isCancel) request.asked = request.stamped = new Moment();
    const retryForMs = Math.min(this.#retryForMs, options.retryForMs ?? Infinity);
    const mayRepeat = async (delayMs: number) => {
      if (!(request.asked.ageMs + delayMs <= retryForMs)) return false;
      await sleep(delayMs, signal);
      if (request.changes && !this.#clock.isTrusted) await this.#measureClock(signal);
      request.prepareRetry();
      return request.asked.ageMs <= retryForMs && !signal.aborted && !request.isObsolete;
    };
    for (;;) {
      const minSequence = options.readsOwnWrites ? this.sequence : 0;
      try {
        this.#checkStillWanted(request);
        const attempt = this.#attempt(request, minSequence, signal);
        request.sending = attempt;
        const response = await attempt.finally(() => (request.sending = undefined));
        if (!request.changes) return response;
        this.#acknowledge(response.sequence ?? 0);
        if (!(await mayRepeat(request.delayAfterResponse(response)))) return response;
      } catch (error) {
        if (!(error instanceof ExchangeError)) throw error;
        if (error.code === "SEQUENCE_NOT_REACHED" && minSequence) await this.#lowerIfLost(minSequence, signal);
        const delayMs = request.delayAfterError(error);
        if (error.code === STALE || error.code === EXPIRED) await this.#measureClock(signal);
        if (await mayRepeat(delayMs)) continue;
        if (!request.inDoubt) signal.throwIfAborted();
        throw request.failure(error);
      }
    }
  }

  /** Asks for the exchange's time, once for all who need it. If that fails, the last estimate serves. */
  async #measureClock(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    this.#clock.distrust();
    this.#measuring ??= this.#attempt(new Request("GET", TIME_PATH), 0, this.closing, Math.min(this.timeoutMs, MAX_CLOCK_WAIT_MS))
      .catch(() => undefined)
      .finally(() => (this.#measuring = undefined));
    await settleWithin([this.#measuring], MAX_CLOCK_WAIT_MS, signal);
  }

  #acknowledge(sequence: number): void {
    this.#lastAcknowledged = sequence || this.#lastAcknowledged;
    if (sequence <= this.sequence) return;
    this.sequence = sequence;
    this.#sequenceRaisedAt = performance.now();
  }

  /** Stops waiting for a sequence that a current gateway lacks: the exchange was restored to an earlier one. */
  async #lowerIfLost(awaited: number, signal: AbortSignal): Promise<void> {
    if (performance.now() - this.#sequenceRaisedAt <= MAX_LAG_MS) return;
    const current = await this.#attempt(new Request("GET", "/api/v1/account/balance"), 0, signal).catch(() => undefined);
    if (current?.sequence === undefined || current.warning || current.sequence >= awaited || awaited !== this.sequence) return;
    const writtenSince = this.#lastAcknowledged < awaited ? this.#lastAcknowledged : 0;
    this.sequence = Math.max(current.sequence, writtenSince);
  }

  async #attempt(request: Request, minSequence: number, signal: AbortSignal, timeoutMs = this.timeoutMs): Promise<Response> {
    const sent = new Moment();
    const timestamp = String(this.#clock.timestamp(request.changes ? request.stamped : sent));
    const { method, headers, text: body, idempotencyKey } = request;
    const path = minSequence ? `${request.path}${request.path.includes("?") ? "&" : "?"}min_sequence=${minSequence}` : request.path;
    if (body) headers["content-type"] = "application/json";
    if (this.key) {
      headers["x-api-key"] = this.key;
      headers["x-timestamp"] = timestamp;
      headers["x-signature"] = this.sign([timestamp, method, path, ...(idempotencyKey ? [idempotencyKey] : []), body ?? ""].join("\n"));
    } else {
      if (this.testAccount) headers["x-test-account"] = this.testAccount;
      if (request.changes) headers["x-client-time"] = timestamp;
    }
    const response = await transmit(this.#address, { method, path, headers, body }, signal, timeoutMs);
    if (path === TIME_PATH && response.timestamp) this.#clock.observe(response.timestamp, sent);
    return response;
  }
}
