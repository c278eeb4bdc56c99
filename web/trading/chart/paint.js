// What is painted on the chart of prices: candles, volume, indicators, one's own fills and drawings.

import { FONT, PANE, colour, priceShare } from './options.js';

const VOLUME_SHARE = 0.16;
const MAX_CANDLE_PX = 18;

/** `scene` has the columns of candles, their seconds, and what is shown with them. */
export function paint(chart, scene) {
  const { ctx, bbox } = chart;
  const { times } = scene.columns;
  const ratio = devicePixelRatio;
  const x = (time) => Math.round(chart.valToPos(time, 'x', true));
  const [first, last] = chart.series[0].idxs;
  const step = chart.valToPos(times[0] + scene.seconds, 'x', true) - chart.valToPos(times[0], 'x', true);
  const pen = { ctx, ratio, x, left: bbox.left, right: bbox.left + bbox.width,
    y: (price) => Math.round(chart.valToPos(price, 'y', true)),
    half: Math.floor(Math.min(step * 0.36, (MAX_CANDLE_PX / 2) * ratio)),
    thin: Math.max(1, Math.floor(ratio)),
    seen: Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => [first + index, x(times[first + index])]) };
  const height = bbox.height * priceShare(scene);
  clipped(pen, bbox.top, height, () => {
    if (scene.hasVolume) {
      volume(pen, scene.columns, bbox.top + height, height * VOLUME_SHARE);
    }
    if (scene.isLine) {
      closingLine(pen, scene.columns, bbox.top, height);
    } else {
      candles(pen, scene.columns);
    }
    scene.indicators.filter(({ pane }) => !pane).forEach((indicator) => lines(pen, indicator, pen.y));
    scene.drawings.forEach((points) => drawing(pen, points));
    fills(pen, scene);
  });
  scene.indicators.filter(({ pane }) => pane).forEach((indicator, index) =>
    pane(pen, indicator, bbox.top + height + index * bbox.height * PANE, bbox.height * PANE));
}

function clipped({ ctx, left, right }, top, height, work) {
  ctx.save();
  ctx.beginPath();
  ctx.rect(left, top, right - left, height);
  ctx.clip();
  work();
  ctx.restore();
}

const bar = ({ ctx, half, thin }, middle, from, to) => ctx.fillRect(middle - half, Math.min(from, to), 2 * half + thin, Math.max(thin, Math.abs(to - from)));

function candles(pen, { open, high, low, close }) {
  const { ctx, y, thin } = pen;
  const [up, down] = [colour('--up'), colour('--down')];
  for (const [index, middle] of pen.seen) {
    ctx.fillStyle = close[index] >= open[index] ? up : down;
    ctx.fillRect(middle, y(high[index]), thin, y(low[index]) - y(high[index]));
    bar(pen, middle, y(open[index]), y(close[index]));
  }
}

/**
 * Joins the closing prices, shades the area below them, and marks the latest one.
 *
 * @param {object} pen
 * @param {{close: number[]}} columns
 * @param {number} top
 * @param {number} height
 */
function closingLine(pen, { close }, top, height) {
  const { ctx, ratio, y } = pen;
  const points = pen.seen.map(([index, middle]) => [middle, y(close[index])]);
  if (points.length === 0) {
    return;
  }
  const shade = ctx.createLinearGradient(0, top, 0, top + height);
  shade.addColorStop(0, `${colour('--accent')}55`);
  shade.addColorStop(1, `${colour('--accent')}00`);
  ctx.beginPath();
  [[points[0][0], top + height], ...points, [points.at(-1)[0], top + height]].forEach((point) => ctx.lineTo(...point));
  Object.assign(ctx, { fillStyle: shade, lineJoin: 'round' });
  ctx.fill();
  stroke(pen, '--accent', points, 2);
  ctx.beginPath();
  ctx.arc(...points.at(-1), 3.5 * ratio, 0, 2 * Math.PI);
  ctx.fillStyle = colour('--accent');
  ctx.fill();
}

function volume(pen, { open, close, volume: amounts }, bottom, height) {
  const most = Math.max(...pen.seen.map(([index]) => amounts[index]));
  bars(pen, (index) => amounts[index] || null, (index) => close[index] >= open[index], (amount) => bottom - (height * amount) / (most || 1));
}

function bars(pen, valueOf, isUp, y) {
  const [up, down] = [colour('--up'), colour('--down')];
  pen.ctx.globalAlpha = 0.35;
  for (const [index, middle] of pen.seen.filter(([index]) => valueOf(index) !== null)) {
    pen.ctx.fillStyle = isUp(index) ? up : down;
    bar(pen, middle, y(0), y(valueOf(index)));
  }
  pen.ctx.globalAlpha = 1;
}

function stroke({ ctx, ratio }, name, points, width = 1.25) {
  ctx.beginPath();
  points.forEach((point) => ctx.lineTo(...point));
  ctx.strokeStyle = colour(name);
  ctx.lineWidth = width * ratio;
  ctx.stroke();
}

function lines(pen, indicator, y) {
  indicator.lines.forEach((values, line) => stroke(pen, indicator.colours[line],
    pen.seen.filter(([index]) => values[index] !== null).map(([index, middle]) => [middle, y(values[index])])));
}

function pane(pen, indicator, top, height) {
  const { ctx, ratio, left, right } = pen;
  const values = indicator.lines.flatMap((line) => pen.seen.map(([index]) => line[index] ?? 0));
  const reach = Math.max(...values.map(Math.abs)) || 1;
  const [low, high] = indicator.range ?? [-reach, reach];
  const y = (value) => top + height * (0.92 - (0.84 * (value - low)) / (high - low));
  ctx.save();
  ctx.fillStyle = colour('--panel');
  ctx.fillRect(left, top, ctx.canvas.width, height);
  stroke(pen, '--border', [[left, top], [ctx.canvas.width, top]], 0.5);
  Object.assign(ctx, { fillStyle: colour('--muted'), font: FONT.replace(/\d+/, (size) => size * ratio), textAlign: 'left', textBaseline: 'middle' });
  ctx.fillText(indicator.name, left + 12 * ratio, top + 12 * ratio);
  indicator.marks.forEach((mark) => {
    stroke(pen, '--line', [[left, y(mark)], [right, y(mark)]], 1);
    ctx.fillText(mark, right + 6 * ratio, y(mark));
  });
  ctx.restore();
  clipped(pen, top, height, () => {
    if (indicator.bars) {
      bars(pen, (index) => indicator.bars[index], (index) => indicator.bars[index] >= 0, y);
    }
    lines(pen, indicator, y);
  });
}

/** One point is a level, two are a line. */
function drawing(pen, points) {
  const { x, y, left, right } = pen;
  const [{ price }] = points;
  stroke(pen, '--accent', points.length === 1 ? [[left, y(price)], [right, y(price)]] : points.map((point) => [x(point.time), y(point.price)]), 1.5);
}

/** A triangle points at the price of a candle's latest buy from below, and at that of its latest sale from above. */
function fills({ ctx, ratio, x, y, seen }, { columns: { times }, seconds, fills: all }) {
  const colours = { buy: colour('--up'), sell: colour('--down') };
  Object.assign(ctx, { strokeStyle: colour('--text'), lineWidth: ratio });
  const marked = new Set();
  for (const fill of all) {
    const time = Date.parse(fill.time) / 1000;
    const [index] = seen.find(([index]) => time >= times[index] && time < (times[index + 1] ?? times[index] + 2 * seconds)) ?? [];
    if (index !== undefined && !marked.has(`${index} ${fill.side}`)) {
      marked.add(`${index} ${fill.side}`);
      const [middle, tip, size] = [x(times[index]), y(Number(fill.price)), (fill.side === 'buy' ? 9 : -9) * ratio];
      const triangle = new Path2D(`M${middle} ${tip}l${size * 0.6} ${size}h${-size * 1.2}z`);
      ctx.fillStyle = colours[fill.side];
      ctx.fill(triangle);
      ctx.stroke(triangle);
    }
  }
}
