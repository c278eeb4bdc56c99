// The overview's summary of the revenue report: the recent days as charts, and today's busiest markets.

import { money, show } from '../decimal.js';
import { h } from '../dom.js';
import { lines } from '../status/chart.js';
import { SLOW_MS, live } from './live.js';
import { COLUMNS, problems, reportTable } from './revenue-tables.js';
import { facts, hint, section } from './table.js';

/**
 * @typedef {import('./revenue-tables.js').Row} Row
 * @typedef {{ from: string, through: string, days: Row[], assets: Row[], markets: Row[], warnings: string[] }} Summary
 */

const DAY_MS = 86_400_000;
const MAX_MARKETS = 5;

/** @type {import('./revenue-tables.js').Column[]} */
const MARKETS_TODAY = [['Markets today', (row) => row.market], ...COLUMNS.market.slice(1)];

/** @param {Summary} summary */
function daysOf({ from, through }) {
  const first = Date.parse(from);
  const length = (Date.parse(through) - first) / DAY_MS + 1;
  return Array.from({ length }, (_, at) => new Date(first + at * DAY_MS).toISOString().slice(0, 10));
}

/**
 * Amounts of different assets do not add up, so the charts show the asset with the most trades. Between the two assets
 * of a market, the one that earns its fees wins.
 * @param {Row[]} rows
 */
function mainAsset(rows) {
  /** @type {Map<string, number>} */
  const trades = new Map();
  const earning = rows.filter((row) => row.trading_fees !== '0');
  for (const row of earning.length > 0 ? earning : rows) {
    trades.set(row.asset, (trades.get(row.asset) ?? 0) + Number(row.trades));
  }
  return [...trades].sort((one, other) => other[1] - one[1])[0][0];
}

/** @type {(name: string, days: string[], rows: Row[], column: string, say: (value: string) => string) => Element} */
function chart(name, days, rows, column, say) {
  const values = days.map((day) => rows.find((row) => row.day === day)?.[column] ?? '0');
  const numbers = values.map(Number);
  return lines({
    name: `${name} by day`,
    head: facts('figures', [[`${name} today`, say(values[values.length - 1])]]),
    series: [numbers],
    top: undefined,
    textAt: (/** @type {number} */ at) => `${days[at]}: ${say(values[at])}`,
    summary: `peak ${say(values[numbers.indexOf(Math.max(...numbers))])}`,
    from: `−${days.length} d`,
    to: 'today',
  });
}

/** @param {Summary} summary */
function charts(summary) {
  const days = daysOf(summary);
  const asset = mainAsset(summary.assets);
  const ofAsset = summary.assets.filter((row) => row.asset === asset);
  const inAsset = (/** @type {string} */ value) => `${money(value, asset)} ${asset}`;
  const others = summary.assets
    .filter((row) => row.day === summary.through && row.asset !== asset && row.revenue !== '0')
    .map((row) => `${money(row.revenue, row.asset)} ${row.asset}`);
  return [
    h(
      'div',
      { class: 'charts' },
      chart(`${asset} volume`, days, ofAsset, 'volume', inAsset),
      chart(`${asset} revenue`, days, ofAsset, 'revenue', inAsset),
      chart('Active customers', days, summary.days, 'active_customers', show),
      chart('Trades', days, summary.days, 'trades', show),
    ),
    others.length > 0 && hint(`Revenue today in other assets: ${others.join(' · ')}`),
  ];
}

/** @param {Summary} summary */
function draw(summary) {
  if (summary.assets.length === 0) {
    return [...problems(summary.warnings), hint(`Nothing has been traded or withdrawn since ${summary.from}.`)];
  }
  const busiest = [...summary.markets].sort((one, other) => Number(other.trades) - Number(one.trades));
  return [
    ...problems(summary.warnings),
    ...charts(summary),
    reportTable('Markets today', MARKETS_TODAY, busiest.slice(0, MAX_MARKETS), 'No market has traded today.'),
    busiest.length > MAX_MARKETS && hint(`These are the busiest of ${busiest.length} markets that have traded today.`),
  ];
}

export const business = () =>
  section(
    ['Business', h('a', { href: '#revenue' }, 'All days, assets and markets')],
    live('revenue/overview', draw, SLOW_MS),
  );
