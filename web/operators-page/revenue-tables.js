// The tables of the revenue report, which the overview and the view Revenue share.

import { show } from '../decimal.js';
import { h } from '../dom.js';
import { figure, figureWithAsset, table } from './table.js';

/**
 * A row of the report, with the columns of its CSV file.
 * @typedef {Record<string, string>} Row
 * @typedef {'day' | 'asset' | 'market'} Grouping
 * @typedef {[heading: string, cell: (row: Row) => string | HTMLElement | null]} Column
 */

/** @type {(heading: string, name: string) => Column} */
const plain = (heading, name) => [`#${heading}`, (row) => show(row[name])];

/** @type {(heading: string, name: string) => Column} */
const inAsset = (heading, name) => [`#${heading}`, (row) => figure(row[name], row.asset)];

/** @type {(heading: string, name: string, side: 0 | 1) => Column} */
const inMarket = (heading, name, side) => [
  `#${heading}`,
  (row) => figureWithAsset(row[name], row.market.split('/')[side]),
];

/** @type {Column} */
export const DAY = ['Day', (row) => row.day];

/** @type {Record<Grouping, Column[]>} */
export const COLUMNS = {
  day: [plain('Trades', 'trades'), plain('Withdrawals', 'withdrawals'), plain('Active customers', 'active_customers')],
  asset: [
    ['Asset', (row) => row.asset],
    inAsset('Volume', 'volume'),
    inAsset('Trading fees', 'trading_fees'),
    inAsset('Rebates', 'rebates'),
    inAsset('Withdrawal fees', 'withdrawal_fees'),
    inAsset('Network fees', 'network_fees'),
    ['#Revenue', (row) => figureWithAsset(row.revenue, row.asset)],
    plain('Active customers', 'active_customers'),
  ],
  market: [
    ['Market', (row) => row.market],
    plain('Trades', 'trades'),
    inMarket('Quantity', 'base_volume', 0),
    inMarket('Volume', 'quote_volume', 1),
    inMarket('Revenue', 'revenue', 1),
    plain('Active customers', 'active_customers'),
  ],
};

/** @type {(caption: string, columns: Column[], rows: Row[], empty: string) => HTMLElement} */
export const reportTable = (caption, columns, rows, empty) =>
  table(
    caption,
    columns.map(([heading]) => heading),
    rows.map((row) => columns.map(([, cell]) => cell(row))),
    empty,
  );

/** @type {(warnings: string[]) => HTMLElement[]} */
export const problems = (warnings) => warnings.map((warning) => h('p', { class: 'problem' }, warning));
