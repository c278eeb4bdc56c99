// Parts of the page that keep themselves up to date. Each asks by itself, so one that fails leaves the others working.

import { h, write } from '../dom.js';
import { ask } from './ask.js';

const PERIOD_MS = 2_500;
export const SLOW_MS = 15_000;

/** Replaces the children that differ, without taking the focus away. */
function patch(parent, children) {
  const focused = parent.contains(document.activeElement) && document.activeElement.id;
  const before = [...parent.children];
  children.forEach((child, at) => (before[at] ? !before[at].isEqualNode(child) && before[at].replaceWith(child) : parent.append(child)));
  before.slice(children.length).forEach((child) => child.remove());
  if (focused) {
    document.getElementById(focused)?.focus({ preventScroll: true });
  }
}

/** Asks for `path` for as long as it is in the page, and shows what `draw` makes of the answer. `path` may be a function that asks. */
export function live(path, draw, periodMs = PERIOD_MS) {
  const problem = h('p', { class: 'problem', role: 'status' });
  const content = h('div', { class: 'content', 'aria-busy': 'true' });
  let round = 0;
  let timer;
  const update = async () => {
    const mine = ++round;
    clearTimeout(timer);
    const [answer, error] = await (typeof path === 'function' ? path() : ask('GET', path)).then((json) => [json], (failure) => [null, failure]);
    if (mine !== round || !box.isConnected) {
      return;
    }
    timer = setTimeout(() => box.isConnected && !document.hidden && update(), periodMs);
    if (error?.status === 401) {
      window.dispatchEvent(new Event('logged-out'));
    }
    write(problem, error?.message ?? '');
    content.removeAttribute('aria-busy');
    content.classList.toggle('old', Boolean(error));
    if (!error) {
      patch(content, [draw(answer)].flat().filter(Boolean));
    }
  };
  const box = h('div', { class: 'live', onrefresh: update }, problem, content);
  update();
  return box;
}

/** Has all parts ask at once. */
export const refresh = () => document.querySelectorAll('.live').forEach((box) => box.dispatchEvent(new Event('refresh')));

document.addEventListener('visibilitychange', () => !document.hidden && refresh());
