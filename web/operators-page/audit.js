// Who did what, and why. Its address is #audit/words/first day/last day.

import { h } from '../dom.js';
import { fileButton, fileName, save } from '../download.js';
import { localZone, queryOf } from '../period.js';
import { ask } from './ask.js';
import { SLOW_MS, live, refresh } from './live.js';
import { button, hint, label, linked, section, table, timeOf } from './table.js';
import { plain } from './words.js';

/**
 * @typedef {{ find: string, from: string, through: string }} Selection
 * @typedef {object} Entry
 * @property {number} time
 * @property {string} person
 * @property {string | null} second
 * @property {string} did
 * @property {string} reason
 * @property {string | null} result
 * @property {boolean} done
 * @typedef {{ entries: Entry[], next: number }} Page `next` is the position of older entries, or 0 if there are none.
 */

const PAGE = 100;
/** A search may read the whole log, so it is not repeated as often as other views. */
const SEARCH_MS = 600_000;

/** @param {Entry} entry */
function row({ time, person, second, did, reason, result, done }) {
  const what = done ? [linked(result ? plain(result) : did)] : [label('not done'), ` ${result ?? 'no outcome'}`];
  const command = (!done || result) && hint(h('code', {}, did));
  return [timeOf(time), second ? `${person}, approved by ${second}` : person, [...what, command], reason];
}

/**
 * Fills a page. Each response covers only a part of a long log.
 *
 * @param {Selection} selection
 * @param {number} position 0 for the newest entries.
 * @param {() => boolean} isWanted
 * @returns {Promise<Page>}
 */
async function search(selection, position, isWanted) {
  const entries = [];
  let next = position;
  do {
    const query = queryOf({ ...selection, zone: localZone(), before: next, limit: PAGE - entries.length });
    /** @type {Page} */
    const part = await ask('GET', `audit?${query}`);
    entries.push(...part.entries);
    next = part.next;
  } while (next > 0 && entries.length < PAGE && isWanted());
  return { entries, next };
}

/** @param {Selection} selection */
async function download(selection) {
  const parts = [];
  let before = 0;
  do {
    const { text, next } = await ask('GET', `audit/file?${queryOf({ ...selection, zone: localZone(), before })}`);
    // A browser can keep blobs on disk, unlike strings.
    parts.push(new Blob([text]));
    before = next;
  } while (before > 0);
  save(new Blob(parts, { type: 'text/csv' }), fileName('audit-log', selection));
}

/** @param {Selection} selection */
function pages(selection) {
  const box = h('div', { tabindex: -1 });
  /** @param {number[]} positions of the shown page, and of the newer pages before it. */
  const show = (positions) => {
    /** @type {(text: string, to: number[]) => HTMLElement} */
    const turn = (text, to) => {
      const run = () => {
        show(to);
        box.focus();
      };
      return button({ text, id: `${text.toLowerCase()}-entries`, run }, 'small');
    };
    const nothing = positions.length > 1 ? 'No older entry matches.' : 'No entry matches.';
    /** @param {Page} page */
    const draw = ({ entries, next }) => [
      table('Audit log', ['Time', 'Person', 'What', 'Reason'], entries.map(row), nothing),
      h(
        'div',
        { class: 'buttons', 'data-next': next },
        positions.length > 1 && turn('Newer', positions.slice(0, -1)),
        next > 0 && turn('Older', [...positions, next]),
      ),
    ];
    const isSearch = Object.values(selection).some(Boolean);
    /** @type {HTMLElement} */
    const list = live(
      () => search(selection, positions[positions.length - 1], () => list.isConnected),
      draw,
      isSearch ? SEARCH_MS : SLOW_MS,
    );
    box.replaceChildren(list);
  };
  show([0]);
  return box;
}

/** @param {Selection} selection */
function searchForm(selection) {
  /** @type {(name: keyof Selection, text: string, attributes: object) => HTMLElement} */
  const input = (name, text, attributes) =>
    h('label', {}, text, h('input', { id: `audit-${name}`, name, value: selection[name], ...attributes }));
  /** @param {SubmitEvent} event */
  const onsubmit = (event) => {
    event.preventDefault();
    const { find, from, through } = typedIn(form);
    const address = `#audit/${encodeURIComponent(find)}/${from}/${through}`;
    if (location.hash === address) {
      refresh();
    }
    location.hash = address;
  };
  const form = h(
    'form',
    { class: 'period', onsubmit },
    input('find', 'Words', { type: 'search', maxlength: 300, autocomplete: 'off', spellcheck: 'false' }),
    input('from', 'From', { type: 'date' }),
    input('through', 'Through', { type: 'date' }),
    h('button', { type: 'submit', id: 'search-audit' }, 'Search'),
  );
  return form;
}

/**
 * @param {HTMLFormElement} form
 * @returns {Selection}
 */
function typedIn(form) {
  const { find, from, through } = Object.fromEntries(new FormData(form));
  return { find: String(find).trim(), from: String(from), through: String(through) };
}

export function audit(find = '', from = '', through = '') {
  const selection = { find, from, through };
  const form = searchForm(selection);
  const file = fileButton('Download CSV', () => download(typedIn(form)));
  return [section(['Audit log', file], form, pages(selection))];
}
