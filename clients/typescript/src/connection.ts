// A logical connection: the exchange cancels its orders when the program is gone for longer than a grace period.
import { randomInt } from "node:crypto";
import { ExchangeError } from "./errors.ts";
import { Feed, type Message } from "./feed.ts";
import type { Operations } from "./generated/operations.ts";
import type * as api from "./generated/schemas.ts";
import { sleep } from "./signals.ts";
import { type StreamOptions, Subscription } from "./subscription.ts";

export interface ConnectionOptions extends StreamOptions {
  /** Drops the socket without logging out, so the orders stay for the grace period. */
  signal?: AbortSignal;
  graceMs?: number;
  /** The connection to resume; by default, a new one. */
  connectionId?: string;
  /** Called if the connection reopens after its grace period: its orders have been cancelled. */
  onExpired?: () => void;
}

type Update = api.AuthenticatedMessage | api.LoggedOutMessage;

class ConnectionFeed extends Feed<Update> {
  override greet(welcome: api.WelcomeMessage): object[] {
    return [{ ...this.authentication(welcome), ...this.parameters }];
  }

  override accepts(message: Message): boolean {
    return message.type === "authenticated" || message.type === "logged_out";
  }
}

export class Connection {
  /** Pass it as `connection_id` with each order that belongs to this connection. */
  readonly id: string;
  /** Resolves when the connection has ended. */
  readonly ended: Promise<void>;
  /** Why it has ended, unless the exchange has confirmed its logout. */
  error?: Error;
  readonly #subscription: Subscription<Update>;
  readonly #onExpired: () => void;
  #isClosing = false;
  #isLoggedOut = false;

  constructor(client: Operations, options: ConnectionOptions) {
    options.signal?.throwIfAborted();
    // The id is chosen here, so that a lost response does not leave a second connection behind.
    this.id = String(options.connectionId ?? randomInt(1, 2 ** 48));
    const parameters = { cancel_on_disconnect: true, connection_id: this.id, grace_ms: options.graceMs };
    this.#subscription = new Subscription(new ConnectionFeed(client, "connection", parameters), options);
    this.ended = new Promise((resolve) => this.#subscription.signal.addEventListener("abort", () => resolve()));
    this.#onExpired = options.onExpired ?? (() => this.#warn("had expired, so its orders were cancelled"));
  }

  get connected(): boolean {
    return this.#subscription.connected;
  }

  /** Set while the gateway's heartbeats say that it is behind the cluster or has lost it. */
  get warning(): string | undefined {
    return this.#subscription.warning;
  }

  async open(): Promise<this> {
    const updates = this.#subscription.items();
    await updates.next().catch((error) => {
      this.#subscription.stop();
      throw error;
    });
    if (this.#isClosing) this.#subscription.stop();
    this.#subscription.signal.throwIfAborted();
    void this.#keepOpen(updates);
    return this;
  }

  /** Logs out. Returns whether the exchange has confirmed that the orders are cancelled; if not, see `error`. */
  async close(): Promise<boolean> {
    this.#isClosing = true;
    // Without a socket, the next one sends it; failing that, the grace period cancels the orders.
    this.#subscription.send({ type: "logout" });
    await sleep(this.#subscription.feed.client.timeoutMs, this.#subscription.signal);
    if (!this.#isLoggedOut && !this.error) {
      this.error = new ExchangeError("IN_DOUBT", "the logout was not confirmed: the orders may still be open", 504);
      this.#warn(`has ended: ${this.error}`);
    }
    this.#subscription.stop();
    return this.#isLoggedOut;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #keepOpen(updates: AsyncGenerator<Update, void>): Promise<void> {
    try {
      for await (const update of updates) {
        if (update.type === "logged_out") {
          // Without the id, the socket no longer held the connection, and nothing was cancelled.
          this.#isLoggedOut = update.connection_id !== undefined;
          return;
        }
        if (this.#isClosing) this.#subscription.send({ type: "logout" });
        else if (!update.resumed) this.#onExpired();
      }
    } catch (error) {
      this.error = error as Error;
      this.#warn(`has ended: ${error}`);
    } finally {
      this.#subscription.stop();
    }
  }

  #warn(problem: string): void {
    process.emitWarning(`unidatum: connection ${this.id} ${problem}`);
  }
}
