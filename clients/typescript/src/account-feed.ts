// An account's events across connections, with each fill exactly once.
import { Feed } from "./feed.ts";
import type { Operations } from "./generated/operations.ts";
import type * as api from "./generated/schemas.ts";
import type { CallOptions } from "./request.ts";

export type AccountUpdate = api.AccountMessage | api.WarningMessage;

/**
 * A position is a trade id, followed by the orders whose fills of that trade were delivered; none means all. The trade
 * id alone would not do: in an auction, an account can be on both sides of one trade.
 */
export class AccountFeed extends Feed<AccountUpdate> {
  readonly #seen = new Set<string>();
  #sequence = 0;
  #snapshotPartsLeft = 0;
  #warning: string | null = null;
  /** Only a stored position can be old enough to lie in an archived period. */
  #mayBeArchived: boolean;
  readonly #notices: (string | null)[] = [];

  constructor(client: Operations, after?: string) {
    super(client, "account");
    if (after != null && !/^\d+(:\d+)*$/.test(after)) throw new RangeError("after must be a stream's position or a trade id");
    this.origin = this.position = after?.toString();
    this.#mayBeArchived = after != null;
  }

  override async start(signal: AbortSignal): Promise<void> {
    // One attempt only, since orders wait for it. If it fails, the time of opening serves instead.
    await this.#findOrigin(undefined, { signal, retryForMs: 0 }).catch(() => undefined);
  }

  override greet(welcome: api.WelcomeMessage): object[] {
    if (this.parameters.from_sequence === undefined) this.#seen.clear();
    return [this.authentication(welcome), ...super.greet(welcome)];
  }

  override async *read(message: AccountUpdate, signal: AbortSignal): AsyncGenerator<AccountUpdate, void> {
    if (message.type === "warning" || message.snapshot) this.#warning = message.warning ?? null;
    if (message.type === "warning") {
      yield message;
      return;
    }
    await this.#findOrigin(this.openedAt, { signal });
    if (this.#isRepeated(message)) return;
    const { type, channel, account, sequence } = message;
    if (message.snapshot) {
      // The stream can resume only once the whole snapshot and the missed fills have been delivered.
      delete this.parameters.from_sequence;
      this.#snapshotPartsLeft = 1 + (message.more_orders ?? 0);
    }
    if (!message.fill || this.#advance(message.fill)) yield message;
    if (this.#snapshotPartsLeft > 0) {
      if (--this.#snapshotPartsLeft > 0) return;
      for await (const fill of this.#fillsSincePosition(signal)) {
        yield* this.#takeNotices(account);
        if (this.#advance(fill)) yield { type, channel, account, sequence, snapshot: false, event: "fill", fill };
      }
      yield* this.#takeNotices(account);
    }
    this.parameters.from_sequence = sequence;
  }

  async #findOrigin(to: Date | undefined, options: CallOptions): Promise<void> {
    if (this.position !== undefined) return;
    const latest = await this.client.iterFills({ limit: 1, to }, options).next();
    this.origin = this.position = latest.value?.trade_id ?? "0";
  }

  /** Resuming repeats the messages of the last event. */
  #isRepeated(message: api.AccountMessage): boolean {
    const text = JSON.stringify(message);
    if (this.#seen.has(text)) return true;
    if (message.snapshot || message.sequence !== this.#sequence) this.#seen.clear();
    this.#sequence = message.sequence;
    this.#seen.add(text);
    return false;
  }

  #fillsSincePosition(signal: AbortSignal): AsyncGenerator<api.OwnFill, void> {
    const [trade, ...orders] = this.position!.split(":");
    const after = orders.length > 0 ? String(BigInt(trade) - 1n) : trade;
    return this.client.iterFills({ after, min_sequence: this.#sequence }, { signal, onArchived: (period) => this.#onArchived(period) });
  }

  #onArchived({ from, to }: { from: string; to: string }): void {
    if (!this.#mayBeArchived) return;
    this.#mayBeArchived = false;
    // The gateway's own warning follows, since programs pause until a warning is cleared.
    this.#notices.push(`HISTORY_ARCHIVED: any fills from ${from} to ${to} cannot be delivered`, this.#warning);
  }

  #takeNotices(account: string): api.WarningMessage[] {
    return this.#notices.splice(0).map((warning) => ({ type: "warning", channel: "account", account, warning }));
  }

  /** Moves the position past a fill. Returns false if it was past it already. */
  #advance({ trade_id, order_id }: { trade_id: string; order_id: string }): boolean {
    const [trade, ...orders] = this.position!.split(":");
    if (BigInt(trade_id) > BigInt(trade)) this.position = `${trade_id}:${order_id}`;
    else if (trade_id === trade && orders.length > 0 && !orders.includes(order_id)) this.position += `:${order_id}`;
    else return false;
    return true;
  }
}
