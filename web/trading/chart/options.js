// How uPlot lays out candles, depth and curves.

import { roughly, text } from '../decimal.js';
import { locale } from '../texts.js';
import { gridPrices } from './ticks.js';

export const FONT = '11px system-ui, sans-serif';
/** The share of the height that an indicator below the prices takes. */
export const PANE = 0.2;
const AXIS_PX = 84;
const GRID_PX = 44;
const DEPTH_GRID_PX = 100;
/** A flat market still gets several lines of the grid. */
const MIN_TICKS = 4;
const TAG_PX = 16;
const HALF_LABEL_PX = 28;

export const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();
export const priceShare = ({ indicators }) => 1 - PANE * indicators.filter(({ pane }) => pane).length;

const formats = [];

/** A number that is only drawn, for people. */
export function rounded(value, decimals) {
  formats[decimals] ??= new Intl.NumberFormat(locale, { numberingSystem: 'latn', minimumFractionDigits: decimals, maximumFractionDigits: decimals });
  return value === null || value === undefined ? '–' : formats[decimals].format(value);
}

/** With as many decimals as tell one line of the grid from the next. */
const amounts = (chart, values, _axis, _space, step) => values.map((value) => rounded(value, Math.min(8, step.toFixed(8).replace(/0*$/, '').split('.')[1].length)));

function axis(values, more) {
  return { size: 28, gap: 4, stroke: colour('--muted'), font: FONT, grid: { stroke: `${colour('--line')}80`, width: 1 }, ticks: { show: false }, values, ...more };
}

const side = (values, size = AXIS_PX) => axis(values, { side: 1, size, gap: 6, space: GRID_PX });

/** Candles of a day or more are days of UTC, all others begin at the same moment everywhere. */
const DAY = 86_400;
const zoneOf = (seconds) => (seconds >= DAY ? 'UTC' : undefined);

const dates = new Map();

/** Making a format takes long, and the pointer asks for one with each move. */
function dateFormat(parts) {
  const key = JSON.stringify(parts);
  if (!dates.has(key)) {
    dates.set(key, new Intl.DateTimeFormat(locale, { ...parts, hourCycle: 'h23', numberingSystem: 'latn' }));
  }
  return dates.get(key);
}

/** When a candle begins, in words. */
export function startOf(candle, seconds) {
  const timeStyle = seconds >= DAY ? undefined : seconds < 60 ? 'medium' : 'short';
  const words = dateFormat({ dateStyle: 'medium', timeStyle, timeZone: zoneOf(seconds) }).format(new Date(candle.start));
  return seconds >= DAY ? `${words} (UTC)` : words;
}

function clock(seconds) {
  return axis((chart, values, _axis, _space, step) => values.map((value, index) => {
    const moment = new Date(value * 1000);
    const isNewDay = index > 0 && moment.getDate() !== new Date(values[index - 1] * 1000).getDate();
    const parts = step >= 28 * DAY ? { month: 'short', year: 'numeric' }
      : seconds >= DAY || step >= DAY || isNewDay ? { day: 'numeric', month: 'short' } : { timeStyle: step < 60 ? 'medium' : 'short' };
    return chart.valToPos(value, 'x') < HALF_LABEL_PX ? '' : dateFormat({ ...parts, timeZone: zoneOf(seconds) }).format(moment);
  }), { space: 90 });
}

const quiet = { paths: () => null, points: { show: false } };
const common = { legend: { show: false }, padding: [0, 0, 0, 0], cursor: { drag: { x: false, y: false }, points: { show: false } } };

/** Options for columns of time, high and low; what is painted is in the scene of the moment. */
export function candleOptions(size, scene) {
  const { seconds, decimals, tick } = scene();
  const isCovered = (chart, value) => chart.valToPos(value, 'y') < TAG_PX / 2
    || scene().marks.some(({ price }) => Math.abs(chart.valToPos(Number(price), 'y') - chart.valToPos(value, 'y')) < TAG_PX);
  const prices = {
    ...side((chart, values) => values.map((value) => (isCovered(chart, value) ? '' : rounded(value, decimals)))),
    splits: (chart, _axis, min, max) => gridPrices(min, max, tick, chart.height / GRID_PX),
  };
  return {
    ...common, ...size,
    tzDate: (value) => (seconds >= DAY ? uPlot.tzDate(new Date(value * 1000), 'UTC') : new Date(value * 1000)),
    scales: { x: { time: true, range: () => scene().span }, y: { range: (chart, min, max) => room(min, max, scene()) } },
    axes: [clock(seconds), prices],
    series: [{}, quiet, quiet],
  };
}

/** Air above the highest price for the legend, and below the lowest for the volume and the indicators. */
function room(min, max, scene) {
  const half = (Math.max(max - min || max * 0.002, MIN_TICKS * scene.tick) * scene.stretch) / 2;
  const top = (min + max) / 2 + half * 1.36;
  return [top - (half * 2.86) / priceShare(scene), top];
}

/** Options for columns of time and an amount of money. */
export function curveOptions(size, seconds) {
  const line = { stroke: colour('--accent'), fill: `${colour('--accent')}22`, width: 2, points: { show: false } };
  return { ...common, ...size, padding: [10, 0, 0, 16], axes: [clock(seconds), side(amounts, 96)], series: [{}, line] };
}

/** Columns of price, bids and asks up to it; as far to either side of the middle as both have orders. */
export function depthData(book) {
  const add = (levels) => {
    let total = 0n;
    return levels.map(({ price, quantity }) => [Number(text(price)), Number(text((total += quantity)))]);
  };
  const [bids, asks] = [add(book.bids), add(book.asks)];
  const middle = ((bids[0] ?? asks[0])?.[0] + (asks[0] ?? bids[0])?.[0]) / 2;
  const reach = (levels) => (levels.length ? Math.abs(levels.at(-1)[0] - middle) : Infinity);
  const near = Math.max(Math.min(reach(bids), reach(asks)), middle * 0.001);
  const isNear = ([price]) => Math.abs(price - middle) <= near * 1.0001;
  const left = bids.filter(isNear).reverse();
  const right = asks.filter(isNear);
  return [[...left, ...right].map(([price]) => price),
    [...left.map(([, total]) => total), ...right.map(() => null)],
    [...left.map(() => null), ...right.map(([, total]) => total)]];
}

export function depthOptions(size, terms) {
  const prices = axis((chart, values) => values.map((value) => rounded(value, terms.priceDecimals)),
    { splits: (chart, _axis, min, max) => gridPrices(min, max, Number(terms.tick_size), chart.width / DEPTH_GRID_PX) });
  const quantities = side((chart, values) => values.map((value) => roughly(String(value))));
  const area = (name, align) => ({ stroke: colour(name), fill: colour(`${name}-soft`), width: 2, paths: uPlot.paths.stepped({ align }), points: { show: false } });
  return {
    ...common, ...size,
    scales: { x: { time: false }, y: { range: (chart, min, max) => [0, max * 1.1 || 1] } },
    axes: [prices, quantities],
    series: [{}, area('--up', -1), area('--down', 1)],
  };
}
