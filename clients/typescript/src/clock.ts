// Estimates the exchange's time, because the local clock may be wrong, stepped, or stopped during sleep.

export const TIME_PATH = "/api/v1/time";
/** The exchange executes an order for this long after its timestamp. */
export const VALID_MS = 10_000;
// A clock that gains or loses a minute a day drifts by less than half a second in this time.
const TRUSTED_MS = 600_000;
const MAX_STEP_MS = 500;
const MAX_ROUND_TRIP_MS = 2000;

/** A reading of both clocks: the wall clock may be set back, and the monotonic one does not count sleep. */
export class Moment {
  readonly #wall = Date.now();
  readonly #monotonic = performance.now();

  get ageMs(): number {
    return Math.max(Date.now() - this.#wall, performance.now() - this.#monotonic);
  }

  /** False once the computer has slept, or its clock has been stepped. */
  get clocksAgree(): boolean {
    return Math.abs(Date.now() - this.#wall - (performance.now() - this.#monotonic)) <= MAX_STEP_MS;
  }
}

export class ExchangeClock {
  #offsetMs = 0;
  #measured?: Moment;

  get isTrusted(): boolean {
    return this.#measured !== undefined && this.#measured.clocksAgree && this.#measured.ageMs < TRUSTED_MS;
  }

  distrust(): void {
    this.#measured = undefined;
  }

  /** Takes a time that the exchange has read since `asked`. A slow response does not spoil a good offset. */
  observe(exchangeMs: number, asked: Moment): void {
    const lowest = exchangeMs - Date.now();
    const roundTripMs = asked.ageMs;
    this.#offsetMs = Math.min(Math.max(this.#offsetMs, lowest), lowest + roundTripMs);
    if (roundTripMs <= MAX_ROUND_TRIP_MS) this.#measured = asked;
  }

  /** The exchange's time at that moment, in milliseconds since 1970. */
  timestamp(moment: Moment): number {
    return Math.round(Date.now() + this.#offsetMs - moment.ageMs);
  }
}
