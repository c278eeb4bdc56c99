// The preview of an import: the reading of its columns, and every row with its outcome.

import { h, options } from '../dom.js';
import { sentence } from '../errors.js';
import { figure, hint, label, table } from './table.js';

/**
 * @typedef {{ number: number, heading: string, meaning: string, samples: string[] }} Column
 * @typedef {{ confirmed: boolean, columns: Column[], decimalMark?: string, dateOrder?: string, balances: string
 *   }} Reading
 * @typedef {{ line: number, date?: string, payer: string, text: string, amount?: string, account?: string,
 *   outcome: string, remark?: string, command?: string }} Row
 * @typedef {{ asset: string, stops: string[], reading?: Reading, notes: string[], rows: Row[] }} Review
 * @typedef {{ names?: { account: string, name: string }[], emails?: { account: string, email: string }[] }} Owners
 * @typedef {Map<number | string, string>} Stated the operator's corrections, by column number or by option.
 * @typedef {(part: number | string, value: string) => void} State reads the file again with a correction.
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
  status: 'Status',
  currency: 'Currency',
  date: 'Date',
  reference: 'Bank’s id',
  text: 'Payer’s text',
  account: 'Customer’s account here',
  payer: 'Payer',
  ignore: 'Ignore',
};

/** @type {Record<string, string[]>} */
const LISTS = {
  direction: ['Marks of a credit', 'Marks of a debit'],
  status: ['Statuses of a booked payment'],
  currency: ['Names of this asset'],
};

/** @type {[option: string, field: 'decimalMark' | 'dateOrder' | 'balances', name: string, Record<string, string>][]} */
const NOTATIONS = [
  ['--decimal-mark', 'decimalMark', 'Decimal mark', { point: 'Point: 1,234.50', comma: 'Comma: 1.234,50' }],
  ['--date-order', 'dateOrder', 'Date order', { day: 'Day first: 31/01/2027', month: 'Month first: 01/31/2027' }],
  ['--balances', 'balances', 'Balances', { check: 'Compare them with the rows', ignore: 'Ignore them' }],
];

/** @type {Record<string, string>} */
const TONES = { new: 'good', 'not matched': 'warn' };

/**
 * The messages name options of the command line, for which the page has controls.
 *
 * @param {string} message
 */
const forPage = (message) =>
  sentence(
    message
      .replace(/state --balances ignore/, 'ignore the balances under Reading')
      .replace(/ with --label/, ' under Edit')
      .replace(/ with --.*/s, ' under Reading')
      .replace(/ --(decimal|date)-(mark|order)/, ' the $1 $2'),
  );

/**
 * @param {number | string} part
 * @param {string} name
 * @param {Record<string, string>} choices
 * @param {string} value
 * @param {State} [state]
 */
function choice(part, name, choices, value, state) {
  if (!state) {
    return choices[value];
  }
  const select = h('select', { id: controlOf(part), 'aria-label': name }, ...options(choices));
  select.value = value;
  select.addEventListener('change', () => state(part, select.value));
  return select;
}

/**
 * @param {number} number the column's.
 * @param {string} meaning such as `direction:k:t`.
 * @param {number} place the list's place in the meaning, from 1.
 * @param {State} [state]
 */
function list(number, meaning, place, state) {
  const parts = meaning.split(':');
  const name = LISTS[parts[0]][place - 1];
  if (!state) {
    return hint(`${name}: ${parts[place]}`);
  }
  const input = h('input', { id: `words-${number}-${place}`, value: parts[place] ?? '', autocomplete: 'off' });
  input.addEventListener('change', () => {
    parts[place] = input.value.replace(/[;=:]/g, ',');
    state(number, parts.join(':'));
  });
  // Enter would otherwise confirm the import with the former words.
  input.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter') {
      event.preventDefault();
      input.blur();
    }
  });
  return h('label', { class: 'hint' }, `${name}, separated by commas`, input);
}

/**
 * @param {Reading} reading
 * @param {State} [state]
 */
function readingOf(reading, state) {
  const columns = reading.columns.map(({ number, heading, meaning, samples }) => {
    const [kind] = meaning.split(':');
    return [
      heading || `Column ${number}`,
      [
        choice(number, `Meaning of column ${number}`, NAMES, kind, state),
        ...(LISTS[kind] ?? []).map((_, at) => list(number, meaning, at + 1, state)),
      ],
      samples.flatMap((sample, at) => [at > 0 && ' · ', h('bdi', {}, sample)]),
    ];
  });
  const notations = NOTATIONS.map(([option, field, name, choices]) => [
    name,
    choice(option, name, reading[field] ? choices : { '': 'Not chosen', ...choices }, reading[field] ?? '', state),
    '',
  ]);
  return [
    h('h3', {}, 'Reading ', label(reading.confirmed ? 'confirmed' : 'new', reading.confirmed ? 'good' : 'warn')),
    !reading.confirmed &&
      hint('Check every line. This reading will be kept for all files with these headings in this asset.'),
    scrolling('Reading', table('Reading', ['Heading', 'Meaning', 'Examples'], [...columns, ...notations])),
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
    [
      label(row.outcome, TONES[row.outcome]),
      row.remark && hint(sentence(row.remark)),
      row.command && hint(h('code', {}, row.command)),
    ],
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
 * Returns the id of the control for a part of the reading.
 *
 * @param {number | string} part
 */
export const controlOf = (part) => (typeof part === 'number' ? `column-${part}` : `reading${part.slice(1)}`);

/**
 * Returns the operator's corrections as values of the action.
 *
 * @param {Stated} stated
 */
export function correctionsOf(stated) {
  const columns = [...stated].filter(([part]) => typeof part === 'number');
  const others = [...stated].filter(([part]) => typeof part === 'string');
  return { ...Object.fromEntries(others), '--column': columns.map((each) => each.join('=')).join(';') };
}

/**
 * Returns the parts of the preview. A reading that needs attention comes first.
 *
 * @param {Review} review
 * @param {Owners} owners
 * @param {State} [state] without it, the reading cannot be changed.
 */
export function importReview({ asset, stops, reading, notes, rows }, owners, state) {
  const parts = [payments(rows, owners, asset), reading ? readingOf(reading, state) : []];
  return [
    ...stops.map((stop) => h('p', { class: 'problem stop-reason' }, forPage(stop))),
    notes.length > 0 && scrolling('Notes', ...notes.map((note) => h('p', {}, sentence(note)))),
    ...(stops.length > 0 || !reading?.confirmed ? parts.reverse() : parts).flat(),
  ];
}
