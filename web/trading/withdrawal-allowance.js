// How much of an asset an account can withdraw now. Nothing here touches the document.

import { showIn, text, time, units } from './decimal.js';
import { t } from './texts.js';

/** @typedef {{ fee: string, daily_limit: string | null }} Rules */
/** @typedef {{ remaining: string | null, resets_at: string }} Today The response of `withdrawal-limit`. */

/**
 * @param {string} asset
 * @param {bigint} available
 * @param {Rules} rules
 * @param {Today | null} today Null if it could not be loaded. The whole limit then counts, and the exchange decides.
 * @returns {{ most: bigint, note: string, excess: string }} `note` states the daily limit, if there is one. `excess`
 *   explains why more than `most` is refused.
 */
export function allowanceOf(asset, available, { fee, daily_limit: limit }, today) {
  /** @param {string} amount */
  const shown = (amount) => `${showIn(amount, asset)} ${asset}`;
  const affordable = available > units(fee) ? available - units(fee) : 0n;
  const byBalance = {
    most: affordable,
    excess: t`You can withdraw at most ${showIn(text(affordable), asset)} ${asset}.`,
  };
  if (!limit) {
    return { ...byBalance, note: '' };
  }
  const note = today?.remaining
    ? t`Daily limit: ${shown(limit)}, of which ${shown(today.remaining)} remain until ${time(today.resets_at)}.`
    : t`Daily limit: ${shown(limit)}.`;
  const remaining = today?.remaining ?? limit;
  return units(remaining) < affordable
    ? { most: units(remaining), note, excess: t`Your daily limit allows at most ${shown(remaining)} now.` }
    : { ...byBalance, note };
}
