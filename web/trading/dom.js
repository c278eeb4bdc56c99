// Elements from data. Text goes in as text nodes alone, so nothing that anybody typed can become markup.

import { t } from './texts.js';

/** An element: h('button', { class: 'small', onclick: run }, 'Cancel'). */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith('on')) {
      element.addEventListener(name.slice(2), value);
    } else if (name === 'value' || name === 'checked' || name === 'selected') {
      element[name] = value;
    } else if (value !== false && value !== null && value !== undefined) {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  element.append(...children.filter((child) => child !== null && child !== undefined && child !== false));
  return element;
}

/** The options of a list, from their names by value. */
export const options = (names) => Object.entries(names).map(([value, name]) => h('option', { value }, name));

export function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([attribute, value]) => element.setAttribute(attribute, value));
  element.append(...children);
  return element;
}

/** A drawing of one path in a square, such as a QR code. */
export const picture = ({ path, size }, name) =>
  svg('svg', { viewBox: `0 0 ${size} ${size}`, class: 'qr', role: 'img', 'aria-label': name }, svg('path', { d: path }));

/** Buttons of which one is pressed, from their names by value. */
export function choices(label, names, chosen, choose) {
  const buttons = Object.entries(names).map(([value, name]) => h('button', { type: 'button', value, 'aria-pressed': String(value === chosen), onclick: () => {
    buttons.forEach((button) => button.setAttribute('aria-pressed', String(button.value === value)));
    choose(value);
  } }, name));
  return h('div', { class: 'choices', role: 'group', 'aria-label': label }, ...buttons);
}

/** Writes a text only if it is another one, so that the browser has nothing to do for what stays. */
export function write(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

const rowsOf = new WeakMap();

/** Keeps one child an item, in the items' order. Rows that stay keep the focus and the pointer that is over them. */
export function reconcile(parent, items, keyOf, create, update) {
  const before = rowsOf.get(parent) ?? new Map();
  const kept = new Map(items.map((item) => [keyOf(item), item]));
  // First, so that the rows behind them need not be moved.
  before.forEach((row, key) => kept.has(key) || row.remove());
  let next = parent.firstChild;
  for (const [key, item] of kept) {
    const row = before.get(key) ?? create(item);
    update(row, item);
    kept.set(key, row);
    if (row === next) {
      next = next.nextSibling;
    } else {
      parent.insertBefore(row, next);
    }
  }
  rowsOf.set(parent, kept);
}

/** Something that others watch. */
export class Source extends EventTarget {
  tell(topic, detail) {
    this.dispatchEvent(new CustomEvent(topic, { detail }));
  }

  on(topics, handler, signal) {
    topics.split(' ').forEach((topic) => this.addEventListener(topic, (event) => handler(event.detail), { signal }));
  }
}

/** A part of the page: builds itself once, then draws at most once a frame however much happens. */
export class Part extends HTMLElement {
  constructor({ session, api, stream, market, account, holdings, news, alerts }) {
    super();
    this.session = session;
    this.api = api;
    this.stream = stream;
    this.market = market;
    this.account = account;
    this.holdings = holdings;
    this.news = news;
    this.alerts = alerts;
  }

  connectedCallback() {
    if (!this.built) {
      this.built = true;
      this.build();
      this.later();
    }
  }

  /** Draws again when something happens, until the part is taken away. */
  watch(source, topics) {
    this.life ??= new AbortController();
    source.on(topics, () => this.later(), this.life.signal);
  }

  disconnectedCallback() {
    this.life?.abort();
  }

  later() {
    this.frame ??= requestAnimationFrame(() => {
      this.frame = undefined;
      this.draw();
    });
  }

  draw() {}
}

const notices = document.querySelector('#notices');

/** What lies outside of an open dialog is dark and cannot be clicked, so notices move into it, and out again. */
export function raise() {
  ([...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body).append(notices);
}

const MAX_NOTICES = 4;

function addNotice(message, kind, role) {
  const notice = h('div', { class: `notice ${kind}`, role }, h('span', {}, message),
    h('button', { class: 'plain', type: 'button', 'aria-label': t`Dismiss`, onclick: () => notice.remove() }, '×'));
  if (notices.childElementCount >= MAX_NOTICES) {
    (notices.querySelector('.notice:not(.lasting)') ?? notices.firstChild).remove();
  }
  return notices.appendChild(notice);
}

/** Says something in a corner of the page, and to screen readers. */
export function notify(message, kind = 'info') {
  const notice = addNotice(message, kind, kind === 'error' ? 'alert' : 'status');
  setTimeout(() => notice.remove(), kind === 'error' || kind === 'warn' ? 12_000 : 5_000);
}

/** Shows a warning without a time limit. It replaces an earlier one about the same subject. */
export function warnUntilDismissed(subject, message) {
  dismissWarnings(subject);
  addNotice(message, 'warn lasting', 'alert').dataset.subject = subject;
}

/** Removes the lasting warning about a subject, or all of them. */
export function dismissWarnings(subject) {
  [...notices.querySelectorAll('.lasting')].filter(({ dataset }) => !subject || dataset.subject === subject)
    .forEach((notice) => notice.remove());
}

/** Copies a text that is shown. Without https there is no clipboard, but a selection can be copied. */
export async function copy(text, element) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    getSelection().selectAllChildren(element);
    if (!document.execCommand('copy')) {
      notify(t`Your browser does not copy for pages. The text is selected: copy it yourself.`);
      return;
    }
  }
  notify(t`Copied.`, 'done');
}
