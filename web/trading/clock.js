// Estimates the exchange's time, because the local clock may be wrong, stepped, or stopped during sleep.

import { request } from './request.js';

/** A clock that gains or loses a minute a day drifts by less than half a second in this time. */
const TRUSTED_MS = 600_000;
const MAX_STEP_MS = 500;
const MAX_ROUND_TRIP_MS = 2_000;

/** A reading of both clocks: the wall clock may be set back, and the monotonic one does not count sleep. */
export class Moment {
  wall = Date.now();
  monotonic = performance.now();

  get ageMs() {
    return Math.max(Date.now() - this.wall, performance.now() - this.monotonic);
  }

  /** False once the device has slept, or its clock has been stepped. */
  get clocksAgree() {
    return Math.abs(Date.now() - this.wall - (performance.now() - this.monotonic)) <= MAX_STEP_MS;
  }
}

class ExchangeClock {
  offsetMs = 0;
  /** @type {Moment | null} */
  measured = null;
  /** @type {Promise<void> | null} */
  measuring = null;

  distrust() {
    this.measured = null;
  }

  /**
   * Takes a time that the exchange has read since `asked`. A slow response does not spoil a good offset.
   *
   * @param {number} exchangeMs
   * @param {Moment} asked
   */
  observe(exchangeMs, asked) {
    const lowest = exchangeMs - Date.now();
    const roundTripMs = asked.ageMs;
    this.offsetMs = Math.min(Math.max(this.offsetMs, lowest), lowest + roundTripMs);
    if (roundTripMs <= MAX_ROUND_TRIP_MS) {
      this.measured = asked;
    }
  }

  /** The exchange's time at a moment, in ms since 1970. If the exchange cannot be asked, the last estimate serves. */
  async timestamp(moment = new Moment()) {
    if (!this.measured?.clocksAgree || this.measured.ageMs >= TRUSTED_MS) {
      this.measuring ??= this.measure();
      await this.measuring;
    }
    return Math.round(Date.now() + this.offsetMs - moment.ageMs);
  }

  async measure() {
    const asked = new Moment();
    const response = await request('/api/v1/time', { timeoutMs: MAX_ROUND_TRIP_MS }).catch(() => null);
    if (response?.timestamp) {
      this.observe(response.timestamp, asked);
    }
    this.measuring = null;
  }
}

export const exchangeClock = new ExchangeClock();
