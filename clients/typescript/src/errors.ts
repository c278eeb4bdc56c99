// The one error that requests and streams throw.

/** Go by `code`. IN_DOUBT: the request may have taken effect. UNREACHABLE: it has not. */
export class ExchangeError extends Error {
  readonly code: string;
  readonly status: number;
  requestId?: string;
  idempotencyKey?: string;
  /** The id of the request's order, or one for each entry of a batch. */
  clientOrderIds: (string | undefined)[] = [];
  retryAfterMs = 0;
  /** How many orders a late mass cancel has ended. */
  cancelledOrders?: number;
  /** How many orders a late mass cancel has left open. */
  sparedOrders?: number;

  constructor(code: string, message: string, status = 0, requestId?: string) {
    super(`${code}: ${message}`);
    this.code = code;
    this.status = status;
    this.requestId = requestId;
  }

  get clientOrderId(): string | undefined {
    return this.clientOrderIds[0];
  }

  get transient(): boolean {
    return this.status === 429 || this.status >= 500 || this.code === "UNREACHABLE";
  }
}

export const SUPERSEDED = "CONNECTION_SUPERSEDED";
export const EXPIRED = "EXPIRED_COMMAND";
export const STALE = "STALE_TIMESTAMP";

export const isSuperseded = (error: unknown): boolean => error instanceof ExchangeError && error.code === SUPERSEDED;
