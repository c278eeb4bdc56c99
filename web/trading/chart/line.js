// Decides when the chart is a line. A candle with a single price is a dash, and many dashes do not read as a chart.

const RECENT_CANDLES = 120;
/** The two shares of dashes are far apart, so that the chart does not flicker between its forms. */
const LINE_FROM = 0.2;
const CANDLES_BELOW = 0.05;

/**
 * Longer intervals are always candles, because traders read their highs and lows.
 *
 * @param {{high: number[], low: number[]}} columns
 * @param {number} seconds of one candle.
 * @param {boolean} wasLine
 */
export function isLine({ high, low }, seconds, wasLine) {
  if (seconds > 1) {
    return false;
  }
  const lows = low.slice(-RECENT_CANDLES);
  const dashes = high.slice(-RECENT_CANDLES).filter((price, index) => price === lows[index]);
  return dashes.length >= lows.length * (wasLine ? CANDLES_BELOW : LINE_FROM);
}
