// What a stream asks for on each connection, and what it makes of the messages.
import type { Operations } from "./generated/operations.ts";
import type { WelcomeMessage } from "./generated/schemas.ts";
import { toJson } from "./values.ts";

export type Message = { type: string; channel?: string };

/** Passes a channel's messages on as they are. */
export class Feed<T> {
  readonly client: Operations;
  readonly channel: string;
  readonly parameters: Record<string, unknown>;
  /** The position at which the stream began, if its channel has positions. */
  origin?: string;
  /** The position after the item that was yielded last. */
  position?: string;
  /** When the stream was opened, by the exchange's clock from the first welcome on. */
  protected openedAt = new Date();
  readonly #opened = performance.now();

  constructor(client: Operations, channel: string, parameters: Record<string, unknown> = {}) {
    this.client = client;
    this.channel = channel;
    this.parameters = JSON.parse(toJson(parameters));
  }

  /** Fixes the starting point. It does not fail: errors are thrown when the stream is read. */
  async start(_signal: AbortSignal): Promise<void> {}

  /** Returns the messages to send on a new connection. */
  greet(welcome: WelcomeMessage): object[] {
    this.openedAt = new Date(Date.parse(welcome.time) - (performance.now() - this.#opened));
    return [{ type: "subscribe", channel: this.channel, ...this.parameters }];
  }

  accepts(message: Message): boolean {
    return message.channel === this.channel && message.type !== "subscribed";
  }

  async *read(message: Message, _signal: AbortSignal): AsyncGenerator<T, void> {
    yield message as T;
  }

  protected authentication(welcome: WelcomeMessage): object {
    if (!this.client.key) return { type: "auth", account: this.client.testAccount };
    // The exchange's own time is right whatever this computer's clock says.
    const timestamp = Date.parse(welcome.time);
    const signature = this.client.sign(`${timestamp}\nAUTH\n${welcome.connection_id}\n`);
    return { type: "auth", api_key: this.client.key, timestamp, signature };
  }
}
