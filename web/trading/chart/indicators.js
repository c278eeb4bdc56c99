// Indicators from columns of candles. Each gives a value a candle, and null while it has too few.

const DAY_S = 86_400;

export function sma(values, length) {
  let sum = 0;
  return values.map((value, index) => {
    sum += value - (values[index - length] ?? 0);
    return index >= length - 1 ? sum / length : null;
  });
}

/** Begins with the plain average of the first values. */
export function ema(values, length, weight = 2 / (length + 1)) {
  let count = 0;
  let average = 0;
  return values.map((value) => {
    if (value === null) {
      return null;
    }
    average += ++count <= length ? value / length : (value - average) * weight;
    return count >= length ? average : null;
  });
}

/** The average price of all that has traded since midnight UTC. */
export function vwap({ times, volume, turnover }) {
  let [day, quantity, worth] = [null, 0, 0];
  return times.map((time, index) => {
    if (Math.floor(time / DAY_S) !== day) {
      [day, quantity, worth] = [Math.floor(time / DAY_S), 0, 0];
    }
    quantity += volume[index];
    worth += turnover[index];
    return quantity ? worth / quantity : null;
  });
}

/** With Wilder's smoothing. */
export function rsi(values, length) {
  const moves = (sign) => ema(values.map((value, index) => (index ? Math.max(0, sign * (value - values[index - 1])) : null)), length, 1 / length);
  const losses = moves(-1);
  return moves(1).map((gain, index) => (gain === null ? null : gain + losses[index] ? (100 * gain) / (gain + losses[index]) : 50));
}

const minus = (these, those) => these.map((value, index) => (value === null || those[index] === null ? null : value - those[index]));

export function macd(values) {
  const line = minus(ema(values, 12), ema(values, 26));
  const signal = ema(line, 9);
  return { lines: [line, signal], bars: minus(line, signal) };
}

/** Those with a `pane` stand below the prices; `marks` are levels to compare with, in a fixed `range`. */
export const INDICATORS = {
  'MA 20': { colours: ['--warn'], of: ({ close }) => ({ lines: [sma(close, 20)] }) },
  'MA 50': { colours: ['--muted'], of: ({ close }) => ({ lines: [sma(close, 50)] }) },
  'EMA 9': { colours: ['--accent'], of: ({ close }) => ({ lines: [ema(close, 9)] }) },
  VWAP: { colours: ['--text'], of: (columns) => ({ lines: [vwap(columns)] }) },
  'RSI 14': { pane: true, range: [0, 100], marks: [30, 70], colours: ['--accent'], of: ({ close }) => ({ lines: [rsi(close, 14)] }) },
  MACD: { pane: true, marks: [0], colours: ['--accent', '--warn'], of: ({ close }) => macd(close) },
};
