// Fees that wait to be collected, and the revenue report. Its address is #revenue/grouping/first day/last day.

import { h, notify } from '../dom.js';
import { offer } from './actions.js';
import { ask } from './ask.js';
import { SLOW_MS, live } from './live.js';
import { COLUMNS, DAY, problems, reportTable } from './revenue-tables.js';
import { button, capital, figureWithAsset, hint, section, table } from './table.js';

/**
 * @typedef {import('./revenue-tables.js').Row} Row
 * @typedef {import('./revenue-tables.js').Grouping} Grouping
 * @typedef {{ by: Grouping, from: string, through: string }} Selection
 */

const GROUPINGS = /** @type {Grouping[]} */ (['asset', 'market', 'day']);
const KEEP_FILE_MS = 60_000;

/** @param {{ source: string, asset: string, amount: string }} fees */
function uncollected({ source, asset, amount: all }) {
  const item = offer('Collect', 'collect-fees', { FEES: source, ASSET: asset }, { start: { AMOUNT: all } });
  const id = `collect-${source}-${asset.toLowerCase()}`;
  return [asset, `${capital(source)} fees`, figureWithAsset(all, asset), button(item && { ...item, id }, 'small')];
}

/** @param {Parameters<typeof uncollected>[0][]} rows */
const toCollect = (rows) =>
  table('Fees to collect', ['Asset', 'Kind', '#Amount', ''], rows.map(uncollected), 'There are no fees to collect.');

/** @param {Selection} selection */
const addressOf = ({ by, from, through }) => `#revenue/${by}/${from}/${through}`;

/**
 * Returns the selection with the days that are in the form now, whether or not they have been submitted.
 * @param {Selection} selection
 */
function withTypedDays(selection) {
  const form = /** @type {HTMLFormElement} */ (document.getElementById('period'));
  return { ...selection, ...Object.fromEntries(new FormData(form)) };
}

/** @param {Selection} selection */
async function download(selection) {
  try {
    const { name, text } = await ask('GET', `revenue/file?${new URLSearchParams(selection)}`);
    const address = URL.createObjectURL(new Blob([text], { type: 'text/csv' }));
    h('a', { href: address, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(address), KEEP_FILE_MS);
  } catch (error) {
    notify(/** @type {Error} */ (error).message, 'error');
  }
}

/** @param {Selection} selection */
function period(selection) {
  /** @type {(name: 'from' | 'through', text: string) => HTMLElement} */
  const day = (name, text) =>
    h('label', {}, text, h('input', { type: 'date', id: name, name, value: selection[name] }));
  /** @param {SubmitEvent} event */
  const onsubmit = (event) => {
    event.preventDefault();
    location.hash = addressOf(withTypedDays(selection));
  };
  return h(
    'form',
    { id: 'period', class: 'period', onsubmit },
    day('from', 'From'),
    day('through', 'Through'),
    h('button', { type: 'submit', id: 'show-period' }, 'Show'),
  );
}

/** @param {Selection} selection */
function tabs(selection) {
  const tab = (/** @type {Grouping} */ by) =>
    h(
      'a',
      { id: `by-${by}`, href: addressOf({ ...selection, by }), 'aria-current': by === selection.by && 'true' },
      `By ${by}`,
    );
  return h('nav', { class: 'tabs', 'aria-label': 'Rows of the report' }, ...GROUPINGS.map(tab));
}

/** @param {Selection} selection */
function report(selection) {
  /** @param {{ rows: Row[], count: number, warnings: string[] }} answer */
  const draw = ({ rows, count, warnings }) => [
    ...problems(warnings),
    reportTable(
      `Revenue by ${selection.by}`,
      [DAY, ...COLUMNS[selection.by]],
      [...rows].sort((one, other) => other.day.localeCompare(one.day)),
      'Nothing was traded or withdrawn in this period.',
    ),
    count > rows.length && hint(`The latest ${rows.length} of ${count} rows are shown. The file has them all.`),
  ];
  return live(`revenue?${new URLSearchParams(selection)}`, draw, SLOW_MS);
}

/** Without days, the report covers the last 30. */
export function revenue(by = '', from = '', through = '') {
  const selection = { by: GROUPINGS.find((each) => each === by) ?? GROUPINGS[0], from, through };
  return [
    section('Fees to collect', live('revenue/uncollected', toCollect, SLOW_MS)),
    section(
      ['Report', button({ id: 'download', text: 'Download CSV', run: () => download(withTypedDays(selection)) })],
      tabs(selection),
      period(selection),
      report(selection),
      hint('Days are in UTC; without dates, the last 30 are shown. A customer is active on a day with a trade.'),
    ),
  ];
}
