// The iterator that the watch methods return.
import type { Subscription } from "./subscription.ts";

const END = { done: true, value: undefined } as const;

/** Unlike a plain generator, it can be ended while it waits for an item. */
export class Stream<T> implements AsyncGenerator<T, void> {
  /** Resolves once the starting point is fixed. Orders of the same client wait for it by themselves. */
  readonly started: Promise<void>;
  readonly #subscription: Subscription<T>;
  readonly #items: AsyncGenerator<T, void>;
  #delivered?: string;

  constructor(subscription: Subscription<T>) {
    this.#subscription = subscription;
    this.started = subscription.feed.start(subscription.signal);
    this.#items = subscription.items();
  }

  /** How far fills or trades have been delivered. A new stream continues there if it gets this as `after`. */
  get position(): string | undefined {
    return this.#delivered ?? this.#subscription.feed.origin;
  }

  get connected(): boolean {
    return this.#subscription.connected;
  }

  get closed(): boolean {
    return this.#subscription.signal.aborted;
  }

  /** Ends the stream, and with it a loop that is waiting for the next item. */
  close(): void {
    this.#subscription.stop();
  }

  async next(): Promise<IteratorResult<T, void>> {
    await this.started;
    const result = await this.#items.next().catch((error) => this.throw(error));
    if (this.closed) return this.return();
    this.#delivered = this.#subscription.feed.position;
    return result;
  }

  async return(_value?: void | PromiseLike<void>): Promise<IteratorResult<T, void>> {
    this.close();
    await this.#items.return();
    return END;
  }

  async throw(error: unknown): Promise<IteratorResult<T, void>> {
    await this.return();
    throw error;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }
}
