// Compares what the exchange owes of each asset with the reserves that it claims.

import { units } from './decimal.js';

/**
 * @typedef {object} Coverage
 * @property {string} asset
 * @property {bigint} owed
 * @property {bigint} signed Reserves at addresses that signed the statement.
 * @property {bigint} unsigned Reserves at other addresses.
 * @property {number | null} percent Rounded down, so a shortfall never shows as 100. Null if nothing is owed.
 * @property {boolean} isShort
 */

/**
 * @param {Map<string, { total: bigint }>} liabilities by asset.
 * @param {{ asset: string, amount: string, signature?: string | null }[]} reserves
 * @returns {Coverage[]}
 */
export function coverageOf(liabilities, reserves) {
  return [...liabilities].map(([asset, { total: owed }]) => {
    const [signed, unsigned] = [true, false].map((isSigned) =>
      reserves
        .filter((each) => each.asset === asset && Boolean(each.signature) === isSigned)
        .reduce((sum, each) => sum + units(each.amount), 0n),
    );
    const held = signed + unsigned;
    const percent = owed === 0n ? null : Number((10_000n * held) / owed) / 100;
    return { asset, owed, signed, unsigned, percent, isShort: held < owed };
  });
}
