// The preview of an import: every column with its meaning, and every row with its outcome.

import { h, options } from '../dom.js';
import { sentence } from '../errors.js';
import { capital, figure, hint, label, table } from './table.js';

/**
 * @typedef {{ number: number, heading: string, meaning: string, stated: boolean, samples: string[] }} Column
 * @typedef {{ line: number, date?: string, payer: string, text: string, amount?: string, account?: string,
 *   outcome: string, problem?: string }} Row
 * @typedef {{ stops: string[], columns: Column[], meanings: string[], fixed: boolean, doubtful: number[],
 *   notes: string[], rows: Row[] }} Review
 * @typedef {{ names?: { account: string, name: string }[], emails?: { account: string, email: string }[] }} Owners
 * @typedef {(column: number, meaning: string) => void} State
 */

/** A table of 10,000 rows would make the dialog unresponsive. */
const PAGE_ROWS = 200;

/** @type {Record<string, string>} */
const NAMES = {
  amount: 'Amount',
  credit: 'Amount received',
  debit: 'Amount paid out',
  fee: 'Fee to deduct',
  balance: 'Running balance',
  direction: 'Credit or debit mark',
  type: 'Kind of transaction',
  reference: 'Bank’s id',
  text: 'Payer’s text',
  account: 'Customer’s account here',
  ignore: 'Ignore',
};

/** @type {Record<string, string>} */
const WORDS = { direction: 'Marks of a credit', status: 'Statuses of a booked payment' };

/** @type {Record<string, string>} */
const TONES = { new: 'good', 'not matched': 'warn' };

/**
 * The messages name options of the command line, for which the page has its table of columns.
 *
 * @param {string} message
 */
const forPage = (message) =>
  sentence(
    message
      .replace(/state --column.*/s, 'state that under Columns')
      .replace(/ with --column.*/s, ' under Columns')
      .replace(/: --column.*/s, ' (see Columns)'),
  );

/**
 * @param {Column} column
 * @param {Review} review
 * @param {string} meaning such as `direction:k`.
 * @param {State} state
 */
function chooser({ number }, review, meaning, state) {
  const [kind, words = ''] = meaning.split(':');
  const names = Object.fromEntries(review.meanings.map((each) => [each, NAMES[each] ?? capital(each)]));
  if (review.fixed) {
    return names[kind];
  }
  const select = h(
    'select',
    { id: `column-${number}`, 'aria-label': `Meaning of column ${number}` },
    ...options(kind ? names : { '': 'Not used', ...names }),
  );
  select.value = kind;
  select.addEventListener('change', () => state(number, select.value));
  if (!WORDS[kind]) {
    return select;
  }
  const input = h('input', { id: `words-${number}`, value: words, autocomplete: 'off' });
  input.addEventListener('change', () => state(number, `${kind}:${input.value.replace(/[;=]/g, ',')}`));
  // Enter would otherwise confirm the import with the former words.
  input.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter') {
      event.preventDefault();
      input.blur();
    }
  });
  return [select, h('label', { class: 'hint' }, `${WORDS[kind]}, separated by commas`, input)];
}

/**
 * @param {Review} review
 * @param {Map<number, string>} stated
 * @param {State} state
 */
function columns(review, stated, state) {
  const rows = review.columns.map((column) => [
    [
      `${column.heading || `Column ${column.number}`} `,
      review.doubtful.includes(column.number) && label('check', 'warn'),
    ],
    chooser(column, review, stated.get(column.number) ?? column.meaning, state),
    column.samples.flatMap((sample, at) => [at > 0 && ' · ', h('bdi', {}, sample)]),
  ]);
  return [
    h('h3', {}, 'Columns'),
    !review.fixed && hint('A meaning that you choose is kept for all files with these headings once you confirm.'),
    scrolling('Columns', table('Columns', ['Heading', 'Meaning', 'Examples'], rows)),
  ];
}

/**
 * @param {Row[]} rows
 * @param {Owners} owners
 * @param {string} asset
 */
function payments(rows, { names = [], emails = [] }, asset) {
  const owners = new Map(emails.map(({ account, email }) => [account, email]));
  names.forEach(({ account, name }) => owners.set(account, name));
  const text = (/** @type {string} */ value) => value && h('span', { dir: 'auto' }, value);
  const cells = (/** @type {Row} */ row) => [
    row.line,
    row.date,
    text(row.payer),
    text(row.text),
    figure(row.amount, asset),
    row.account && [row.account, owners.has(row.account) && hint(owners.get(row.account))],
    [label(row.outcome, TONES[row.outcome]), row.problem && hint(sentence(row.problem))],
  ];
  const heads = ['Line', 'Date', 'Payer', 'Text', '#Amount', 'Customer', 'Outcome'];
  const box = scrolling('Payments');
  const show = (/** @type {number} */ count) =>
    box.replaceChildren(
      table('Payments', heads, rows.slice(0, count).map(cells), 'No row could be read.'),
      count < rows.length
        ? h(
            'button',
            { type: 'button', id: 'more-rows', onclick: () => show(count * 2) },
            `Show more of the ${rows.length} rows`,
          )
        : '',
    );
  show(PAGE_ROWS);
  return [h('h3', {}, 'Payments'), box];
}

/**
 * @param {string} name
 * @param {...Node} content
 * @returns {HTMLElement}
 */
const scrolling = (name, ...content) =>
  h('div', { class: 'scrolling', tabindex: 0, role: 'group', 'aria-label': name }, ...content);

/**
 * Returns the parts of the preview. While the import is stopped, the columns come first.
 *
 * @param {Review} review
 * @param {Owners} owners
 * @param {Map<number, string>} stated the meanings that the operator has chosen, by column number.
 * @param {State} state reads the file again with another meaning.
 * @param {string} asset
 */
export function importReview(review, owners, stated, state, asset) {
  const parts = [payments(review.rows, owners, asset), columns(review, stated, state)];
  const notes = review.notes.map((note) => h('p', {}, forPage(note)));
  return [
    ...review.stops.map((stop) => h('p', { class: 'problem stop-reason' }, forPage(stop))),
    notes.length > 0 && scrolling('Notes', ...notes),
    ...(review.stops.length > 0 || stated.size > 0 ? parts.reverse() : parts).flat(),
  ];
}
