// Files for accountants. A plain link could not say who asks.

import { h, notify } from './dom.js';
import { isReversed, localZone, periodOf, queryOf } from './period.js';
import { request } from './request.js';
import { t } from './texts.js';

const YEARS = 6;
const TIMEOUT_MS = 600_000;

/** Saves one of the exchange's files for a period. `more` goes into the query. */
export async function download(session, file, period, more) {
  if (isReversed(period)) {
    throw new Error(t`The first day is after the last day.`);
  }
  const { from, through } = period;
  const path = `/api/v1/account/${file}.csv?${queryOf({ zone: localZone(), from, through, ...more })}`;
  const headers = await session.headers('GET', path, '');
  const content = await request(path, { headers, timeoutMs: TIMEOUT_MS, read: (response) => response.blob() });
  save(content, fileName(file, period));
}

export const fileName = (file, { from, through }) => [file, from, through].filter(Boolean).join('_');

/** A button that waits while a file is saved, and says if that fails. */
export function fileButton(label, saveFile) {
  const onclick = async ({ target }) => {
    target.disabled = true;
    await saveFile().catch((error) => notify(t`No file: ${error.message}`, 'error'));
    target.disabled = false;
  };
  return h('button', { type: 'button', class: 'small file', onclick }, label);
}

/** Buttons that save a year's files, from their names by file. `more` goes into the query. */
export function yearFiles(session, files, more) {
  const now = new Date();
  const year = h('select', { 'aria-label': t`Year` }, ...Array.from({ length: YEARS }, (_, ago) => h('option', {}, now.getFullYear() - ago)));
  return h('div', { class: 'filters' }, t`CSV files`, year,
    ...Object.entries(files).map(([file, name]) => fileButton(name, () => download(session, file, periodOf(year.value, now), more))));
}

/** A spreadsheet would run a text that begins like a formula. */
const cell = (value) => `"${String(value ?? '').replace(/^(?!-[\d.]+$)[=+\-@\t\r]/, "'$&").replaceAll('"', '""')}"`;

export const csv = (fields, items) => [fields, ...items.map((item) => fields.map((field) => item[field]))].map((row) => `${row.map(cell).join()}\r\n`).join('');

export const saveRows = (fields, items, name) => save(new Blob([csv(fields, items)], { type: 'text/csv' }), name);

export function save(content, name) {
  const address = URL.createObjectURL(content);
  h('a', { href: address, download: `${name}.csv` }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
