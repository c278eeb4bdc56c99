// Tables, labels and menus from data.

import { digitsOf } from '../balances.js';
import { DECIMALS, showIn, time, trimmed } from '../decimal.js';
import { copy, h } from '../dom.js';
import { duration } from '../status/words.js';

const TONES = {
  good: ['up', 'healthy', 'open', 'active', 'accepted', 'completed', 'credited', 'filled', 'done'],
  warn: ['degraded', 'announced', 'auction', 'post-only', 'cancel-only', 'waiting', 'pending', 'held', 'can wait', 'not done', 'unclaimed', 'lost'],
  stop: ['down', 'unhealthy', 'no answer', 'halted', 'blocked', 'closed', 'act now', 'ongoing'],
};

export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);
export const timeOf = (ms) => (ms ? time(new Date(ms).toISOString()) : null);
export const ageOf = (ms) => (Date.now() - ms < 60_000 ? 'just now' : `${duration(Date.now() - ms - ((Date.now() - ms) % 60_000))} ago`);
export const amount = (value, asset) => (value === null || value === undefined ? null : `${showIn(value, asset ?? '')}${asset ? ` ${asset}` : ''}`);

/**
 * Writes an amount for a row that names its asset elsewhere. Digits beyond a currency's decimals are dimmed.
 *
 * @param {string | null | undefined} value
 * @param {string} asset
 * @returns {HTMLElement | null}
 */
export function figure(value, asset) {
  if (value === null || value === undefined) {
    return null;
  }
  const { main, fraction } = digitsOf(trimmed(value), { asset, decimals: DECIMALS });
  return h('span', {}, main, fraction !== '' && h('span', { class: 'fraction' }, fraction));
}

/**
 * @param {string | null | undefined} value
 * @param {string} asset
 * @returns {HTMLElement | null}
 */
export function figureWithAsset(value, asset) {
  const digits = figure(value, asset);
  return digits && h('span', {}, digits, ` ${asset}`);
}

export const hint = (...text) => h('p', { class: 'hint' }, ...text);

/** A state in its colour. Red is for what stops something. */
export function label(state, tone = Object.keys(TONES).find((each) => TONES[each].includes(state.toLowerCase()))) {
  return h('span', { class: `label ${tone ?? ''}` }, capital(state.toLowerCase().replaceAll('_', ' ')));
}

export const accountLink = (account, text = account) => h('a', { href: `#customer/${account}` }, text);

/** A sentence whose account numbers lead to their pages. */
export const linked = (text) => h('span', {}, ...text.split(/(?<=\baccount )(\d+)/i).map((part, at) => (at % 2 ? accountLink(part) : part)));

/**
 * The description of a check begins with its amount, which the database writes with eight decimals.
 *
 * @type {(about: string) => HTMLElement}
 */
export const checkSubject = (about) => linked(about.replace(/^(\d+\.\d{8}) (\S+)(?= of account )/, (_all, value, asset) => amount(value, asset)));

/** An e-mail address that is too long for its line breaks before the @. */
export const emailAddress = (text) => text && h('span', {}, ...text.split(/(?=@)/).flatMap((part) => [part, h('wbr')]));

const LONGEST_IBAN = 34;

/** An address or a transaction, which a click copies. */
export function copyable(text) {
  const shown = h('code', { class: text?.length <= LONGEST_IBAN && 'unbroken' }, text);
  return text && h('button', { type: 'button', class: 'copy', title: 'Copy', onclick: () => copy(text, shown) }, shown);
}

/** A cell is a text, an element, or several. A head that begins with # is one of numbers; an empty one is for buttons. */
export function table(caption, heads, rows, empty = 'None.') {
  if (rows.length === 0) {
    return hint(empty);
  }
  const columns = heads.map((head) => ({ name: head.replace('#', ''), class: head === '' ? 'acts' : head.startsWith('#') && 'number' }));
  const cell = (value, at) => {
    const content = [value].flat().filter((part) => part || part === 0);
    const isBlank = content.length === 0;
    return h(at === 0 ? 'th' : 'td', { scope: at === 0 && 'row', class: columns[at].class, 'data-name': at > 0 && columns[at].name, 'data-blank': isBlank },
      ...(isBlank && heads[at] ? ['–'] : content));
  };
  return h('table', {}, h('caption', { class: 'hidden' }, caption),
    h('thead', {}, h('tr', {}, ...columns.map((column) => (column.name ? h('th', { scope: 'col', class: column.class }, column.name) : h('td'))))),
    h('tbody', {}, ...rows.map((row) => h('tr', {}, ...row.map(cell)))));
}

/** A card. Its title may come with buttons: ['Markets', button]. */
export function section(title, ...content) {
  const [name, ...buttons] = [title].flat();
  return h('section', { class: 'card', 'aria-label': name }, h('div', { class: 'head' }, h('h2', {}, name), h('div', { class: 'buttons' }, ...buttons)), ...content);
}

export const facts = (kind, entries) => h('dl', { class: kind },
  ...entries.filter(Boolean).map(([name, value]) => h('div', {}, h('dt', {}, name), h('dd', {}, value ?? '–'))));

/** An item is { text, run, stops, id }; one that this person may not use is false. */
export const button = (item, kind = '') => item && h('button', { type: 'button', id: item.id, class: `${kind} ${item.stops ? 'stops' : ''}`, onclick: item.run }, item.text);

/** The one menu of a row. It stands outside the row, which may be drawn anew while it is open. */
export function menu(name, ...offered) {
  const items = offered.filter(Boolean);
  const id = `menu-${name.toLowerCase().replace(/\W+/g, '-')}`;
  const open = ({ currentTarget: opener }) => {
    const close = () => document.getElementById(id)?.focus();
    const entries = items.map(({ text, run, stops, id: key }) => h('button', { type: 'button', role: 'menuitem', tabindex: -1, 'data-action': key, class: stops && 'stops',
      onclick: () => { close(); run(); } }, text));
    const onkeydown = (event) => {
      const at = entries.indexOf(document.activeElement);
      const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
      if (next !== undefined) {
        event.preventDefault();
        entries.at(next % entries.length).focus();
      } else if (event.key === 'Escape' || event.key === 'Tab') {
        close();
      }
    };
    const list = h('div', { role: 'menu', 'aria-label': name, onkeydown, onmousedown: (event) => event.preventDefault(),
      onfocusout: ({ relatedTarget }) => !list.contains(relatedTarget) && setTimeout(() => list.remove()) }, ...entries);
    document.querySelector('main').append(list);
    const { right, top, bottom } = opener.getBoundingClientRect();
    list.style.left = `${scrollX + Math.max(8, right - list.offsetWidth)}px`;
    list.style.top = `${scrollY + (bottom + list.offsetHeight > innerHeight ? top - list.offsetHeight : bottom)}px`;
    entries[0].focus();
  };
  return items.length > 0 && h('button', { type: 'button', class: 'plain more', id, 'aria-haspopup': 'menu', 'aria-label': `Actions for ${name}`, onclick: open }, '⋯');
}
