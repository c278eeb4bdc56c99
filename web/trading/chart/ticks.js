// Grid lines for an axis of prices. A line between two ticks would repeat its neighbour's label.

const FACTORS = [1, 2, 5, 10];

/**
 * Returns the prices in a range that are multiples of a round number of ticks.
 *
 * @param {number} min
 * @param {number} max
 * @param {number} tick
 * @param {number} maxSteps for which the axis has room.
 * @returns {number[]}
 */
export function gridPrices(min, max, tick, maxSteps) {
  const ticksNeeded = Math.max(1, (max - min) / tick / Math.max(1, maxSteps));
  const magnitude = 10 ** Math.floor(Math.log10(ticksNeeded));
  const step = tick * magnitude * (FACTORS.find((factor) => factor * magnitude >= ticksNeeded) ?? 1);
  const first = Math.max(0, Math.ceil(min / step));
  return Array.from({ length: Math.floor(max / step) - first + 1 }, (_, index) => (first + index) * step);
}
