// Files for accountants. A plain link could not say who asks.

import { h, notify } from './dom.js';
import { request } from './request.js';
import { t } from './texts.js';

const YEARS = 6;
const TIMEOUT_MS = 600_000;

/** The first moment of a day, given as in a date field, in the person's own time zone. */
export const startOf = (day, later = 0) => {
  const [year, month, date] = day.split('-').map(Number);
  return new Date(year, month - 1, date + later).toISOString();
};

/** Saves one of the files; both bounds are moments or null. */
export async function download(session, file, { from, to, ...more }, name) {
  const query = new URLSearchParams({ zone: Intl.DateTimeFormat().resolvedOptions().timeZone, ...(from && { from }), ...(to && { to }), ...more });
  const path = `/api/v1/account/${file}.csv?${query}`;
  const headers = await session.headers('GET', path, '');
  save(await request(path, { headers, timeoutMs: TIMEOUT_MS, read: (response) => response.blob() }), name);
}

/** Buttons that save a year's files, from their names by file. `more` goes into the query. */
export function yearFiles(session, files, more) {
  const now = new Date().getFullYear();
  const year = h('select', { 'aria-label': t`Year` }, ...Array.from({ length: YEARS }, (_, ago) => h('option', {}, now - ago)));
  const fetchFile = async ({ target }, file) => {
    target.disabled = true;
    const days = { from: startOf(`${year.value}-01-01`), to: startOf(`${Number(year.value) + 1}-01-01`) };
    await download(session, file, { ...days, ...more }, `${file}-${year.value}`).catch((error) => notify(t`No file: ${error.message}`, 'error'));
    target.disabled = false;
  };
  return h('div', { class: 'filters' }, t`CSV files`, year,
    ...Object.entries(files).map(([file, name]) => h('button', { type: 'button', class: 'small', onclick: (event) => fetchFile(event, file) }, name)));
}

/** A spreadsheet would run a text that begins like a formula. */
const cell = (value) => `"${String(value ?? '').replace(/^(?!-[\d.]+$)[=+\-@\t\r]/, "'$&").replaceAll('"', '""')}"`;

export const csv = (fields, items) => [fields, ...items.map((item) => fields.map((field) => item[field]))].map((row) => `${row.map(cell).join()}\r\n`).join('');

export const saveRows = (fields, items, name) => save(new Blob([csv(fields, items)], { type: 'text/csv' }), name);

function save(content, name) {
  const address = URL.createObjectURL(content);
  h('a', { href: address, download: `${name}.csv` }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
