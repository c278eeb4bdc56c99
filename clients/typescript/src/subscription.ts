// One WebSocket subscription that outlives its connections.
import { on } from "node:events";
import WebSocket from "ws";
import { ExchangeError } from "./errors.ts";
import type { Feed, Message } from "./feed.ts";
import { backOff } from "./request.ts";
import { following, sleep } from "./signals.ts";

// Three heartbeats.
const SILENCE_MS = 45_000;
// Beyond so many unread messages the socket is paused, and the gateway treats us as a slow client.
const MAX_QUEUED = 1000;
// After a restore, the exchange may never reach the sequence again.
const NOT_RESUMABLE = ["CANNOT_RESUME", "SEQUENCE_NOT_REACHED"];
const TRANSIENT = [
  ...NOT_RESUMABLE,
  "HISTORY_LOST",
  "IN_DOUBT",
  "INTERNAL",
  "MARKET_DATA_UNAVAILABLE",
  "NO_LEADER",
  "OVERLOADED",
  "RATE_LIMITED",
  "SHUTTING_DOWN",
  "STALE_TIMESTAMP",
  "STARTING",
];

export interface StreamOptions {
  /** Ends the stream without an error. */
  signal?: AbortSignal;
  /** The time without a connection after which the stream fails; by default, the client's setting. */
  reconnectForMs?: number;
  /** Called once per outage: what the stream delivered is now stale. By default, a process warning is emitted. */
  onDisconnect?: (error: ExchangeError) => void;
  onReconnect?: () => void;
}

export class Subscription<T> {
  readonly feed: Feed<T>;
  /** From the latest heartbeat. */
  warning?: string;
  readonly #options: StreamOptions;
  readonly #stopper: AbortController;
  #socket?: WebSocket;
  #isLive = false;
  #downSince?: number;
  #failures = 0;

  constructor(feed: Feed<T>, options: StreamOptions, closing?: AbortSignal) {
    this.feed = feed;
    this.#options = options;
    this.#stopper = following(options.signal, closing);
    this.signal.addEventListener("abort", () => this.#socket?.terminate());
  }

  get signal(): AbortSignal {
    return this.#stopper.signal;
  }

  get connected(): boolean {
    return this.#isLive && this.#socket?.readyState === WebSocket.OPEN;
  }

  stop(): void {
    this.#stopper.abort();
  }

  /** Does nothing without a connection. */
  send(message: object): void {
    if (this.connected) this.#socket!.send(JSON.stringify(message));
  }

  /** Yields what the feed makes of the messages, until it is stopped. */
  async *items(): AsyncGenerator<T, void> {
    while (!this.signal.aborted) {
      try {
        for await (const message of this.#connection()) {
          if (message.type === "subscribed" || "cancel_on_disconnect" in message) this.#onEstablished();
          if (!this.feed.accepts(message)) continue;
          this.#isLive = true;
          yield* this.feed.read(message, this.signal);
        }
      } catch (error) {
        if (!this.signal.aborted) await sleep(this.#delayAfter(error), this.signal);
      }
    }
  }

  async *#connection(): AsyncGenerator<Message> {
    const { url, timeoutMs } = this.feed.client;
    const socket = new WebSocket(`${url.replace(/^http/, "ws")}/api/v1/websocket`, { handshakeTimeout: timeoutMs, maxPayload: 4 << 20 });
    this.#socket = socket;
    const silence = setTimeout(() => socket.terminate(), SILENCE_MS).unref();
    // The loop below reports errors; one that comes after it must not end the program.
    socket.on("message", () => silence.refresh()).on("error", () => undefined);
    try {
      for await (const [text] of on(socket, "message", { close: ["close"], highWaterMark: MAX_QUEUED, signal: this.signal })) {
        const message = JSON.parse(String(text));
        if (message.type === "error") throw new ExchangeError(message.code, message.message);
        if (message.type === "welcome" || message.type === "heartbeat") this.#onHealth(message.warning);
        if (message.type === "welcome") this.feed.greet(message).forEach((request) => socket.send(JSON.stringify(request)));
        yield message;
      }
      throw new Error("the connection was closed");
    } catch (failure) {
      throw failure instanceof ExchangeError ? failure : new ExchangeError("UNREACHABLE", `no stream from ${url}: ${failure}`);
    } finally {
      this.#isLive = false;
      clearTimeout(silence);
      socket.terminate();
    }
  }

  #onHealth(warning?: string): void {
    if (warning && warning !== this.warning) process.emitWarning(`unidatum: the gateway of the ${this.feed.channel} stream warns: ${warning}`);
    this.warning = warning;
  }

  #onEstablished(): void {
    const wasDown = this.#downSince !== undefined;
    this.#isLive = true;
    this.#downSince = undefined;
    this.#failures = 0;
    if (wasDown) this.#options.onReconnect?.();
  }

  /** Returns the milliseconds until the next connection, or throws the error if there is to be none. */
  #delayAfter(error: unknown): number {
    if (!(error instanceof ExchangeError && (error.transient || TRANSIENT.includes(error.code)))) throw error;
    if (NOT_RESUMABLE.includes(error.code)) delete this.feed.parameters.from_sequence;
    const { onDisconnect, reconnectForMs = this.feed.client.reconnectForMs } = this.#options;
    if (this.#downSince === undefined) {
      this.#downSince = performance.now();
      if (onDisconnect) onDisconnect(error);
      else process.emitWarning(`unidatum: the ${this.feed.channel} stream is disconnected: ${error.message}`);
    }
    const left = this.#downSince + reconnectForMs - performance.now();
    if (left > 0) return Math.min(left, backOff(this.#failures++));
    throw error;
  }
}
