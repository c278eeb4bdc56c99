// Waiting that an AbortSignal can end.
import { setMaxListeners } from "node:events";
import { setTimeout } from "node:timers/promises";

/** Returns a controller whose signal may have any number of listeners. */
export function sharedController(): AbortController {
  const controller = new AbortController();
  setMaxListeners(Infinity, controller.signal);
  return controller;
}

/**
 * Returns a controller that is aborted with any of the signals. Abort it when its work is done, which removes its
 * listeners. AbortSignal.any would leak memory on a long-lived signal in Node.js 20.
 */
export function following(...signals: (AbortSignal | undefined)[]): AbortController {
  const controller = new AbortController();
  for (const signal of signals.filter((one) => one !== undefined)) {
    const abort = () => controller.abort(signal.reason);
    setMaxListeners(Infinity, signal);
    signal.addEventListener("abort", abort);
    controller.signal.addEventListener("abort", () => signal.removeEventListener("abort", abort));
  }
  const aborted = signals.find((signal) => signal?.aborted);
  if (aborted) controller.abort(aborted.reason);
  return controller;
}

/** Returns early if the signal is aborted. */
export const sleep = (ms: number, signal: AbortSignal): Promise<void> => setTimeout(ms, undefined, { signal }).catch(() => undefined);

/** Whether all promises settle in time, and before the signal is aborted. */
export async function settleWithin(promises: Promise<unknown>[], ms: number, signal: AbortSignal): Promise<boolean> {
  const waiting = following(signal);
  try {
    return await Promise.race([Promise.allSettled(promises).then(() => true), sleep(ms, waiting.signal).then(() => false)]);
  } finally {
    waiting.abort();
  }
}
