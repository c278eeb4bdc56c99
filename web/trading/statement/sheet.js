// Lays a statement out for paper. The screen never shows it.

import { entryKind } from '../columns.js';
import { centsOf, decimalsOf, showIn, signedIn, text, units } from '../decimal.js';
import { h } from '../dom.js';
import { entryDetails } from '../entry-details.js';
import { locale, t } from '../texts.js';

/** @typedef {import('./read.js').Section} Section */

/** A decimal sign is about half as wide as a digit. */
const POINT_WIDTH = 0.5;

const moments = new Intl.DateTimeFormat(locale, {
  numberingSystem: 'latn',
  dateStyle: 'medium',
  timeStyle: 'medium',
  hourCycle: 'h23',
});

/**
 * @param {import('./read.js').Statement} statement
 * @param {{holder: string | null, subAccount: string | null, period: string}} about
 * @returns {HTMLElement}
 */
export function statementSheet({ account, sections, warnings }, { holder, subAccount, period }) {
  const facts = [
    [t`Account holder`, holder],
    [t`Account number`, account],
    [t`Sub-account`, subAccount],
    [t`Period`, period],
    [t`Issued`, moments.format(new Date())],
  ].filter(([, value]) => value);
  const notes = [
    document.querySelector('#play-money:not([hidden])')?.textContent,
    t`Balances include what open orders and withdrawals hold.`,
    ...warnings,
  ];
  return h(
    'article',
    { id: 'sheet' },
    document.querySelector('.brand')?.cloneNode(true),
    h('p', {}, location.host),
    h('h2', {}, t`Statement`),
    h('dl', {}, ...facts.flatMap(([name, value]) => [h('dt', {}, name), h('dd', {}, h('bdi', {}, value))])),
    ...notes.filter(Boolean).map((note) => h('p', {}, note)),
    sections.length > 0 ? summary(sections) : h('p', {}, t`Nothing in these days.`),
    ...sections.filter(({ entries }) => entries.length > 0).map(entriesOf),
  );
}

/** @param {Section[]} sections */
function summary(sections) {
  const rows = sections.map(({ asset, opening, closing }) => [
    asset,
    showIn(opening, asset),
    signedIn(text(units(closing) - units(opening)), asset),
    showIn(closing, asset),
  ]);
  return table(t`Balances`, [t`Asset`], [t`Opening balance`, t`noun|Change`, t`Closing balance`], rows);
}

/** @param {Section} section */
function entriesOf({ asset, opening, closing, entries }) {
  const amountCell = aligner(asset, [opening, ...entries.map(({ amount }) => amount)]);
  const rows = entries.map((entry) => [
    moments.format(new Date(entry.time)),
    entryKind(entry),
    entryDetails(entry),
    amountCell(signedIn, entry.amount),
    amountCell(showIn, entry.balance),
  ]);
  // The heads name the asset, because they are repeated on every sheet.
  return table(
    asset,
    [t`Time`, t`Type`, t`Details`],
    [`${t`Amount`} (${asset})`, `${t`Balance`} (${asset})`],
    [
      ['', '', t`Opening balance`, '', amountCell(showIn, opening)],
      ...rows,
      ['', '', t`Closing balance`, '', amountCell(showIn, closing)],
    ],
  );
}

/**
 * Returns a function that writes amounts with their decimal signs one below the other. It pads with space, not zeros.
 *
 * @param {string} asset
 * @param {string[]} amounts The one with the most decimals decides the padding.
 * @returns {(format: typeof signedIn, amount: string) => HTMLElement}
 */
function aligner(asset, amounts) {
  /** @param {string} amount */
  const widthOf = (amount) => {
    const decimals = Math.max(centsOf(asset), decimalsOf(amount));
    return decimals && decimals + POINT_WIDTH;
  };
  const widest = Math.max(...amounts.map(widthOf));
  return (format, amount) => {
    const cell = h('span', {}, format(amount, asset));
    cell.style.paddingRight = `${widest - widthOf(amount)}ch`;
    return cell;
  };
}

/**
 * @param {string} caption
 * @param {string[]} wordHeads
 * @param {string[]} numberHeads
 * @param {(string | HTMLElement)[][]} rows
 */
function table(caption, wordHeads, numberHeads, rows) {
  /** @type {(tag: string, cells: (string | HTMLElement)[]) => HTMLElement} */
  const row = (tag, cells) =>
    h('tr', {}, ...cells.map((cell, at) => h(tag, { class: at < wordHeads.length && 'words' }, h('bdi', {}, cell))));
  return h(
    'table',
    {},
    h('caption', {}, caption),
    h('thead', {}, row('th', [...wordHeads, ...numberHeads])),
    h('tbody', {}, ...rows.map((cells) => row('td', cells))),
  );
}
