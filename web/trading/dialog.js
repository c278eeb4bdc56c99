// Modal dialogs and confirmations.

import { h, raise } from './dom.js';
import { t } from './texts.js';

/**
 * Shows a dialog until it is closed. The first field gets the focus, unless another element has `autofocus`.
 *
 * @param {string} title
 * @param {...(Node | string | false | null | undefined)} content
 * @returns {HTMLDialogElement}
 */
export function dialog(title, ...content) {
  const close = h('button', { type: 'button', class: 'plain', 'aria-label': t`Close` }, '×');
  const heading = h('div', { class: 'title' }, h('h2', {}, title), close);
  const box = h('dialog', { 'aria-label': title }, h('div', { class: 'dialog' }, heading, ...content));
  close.addEventListener('click', () => box.close());
  box.addEventListener('close', () => {
    box.remove();
    raise();
  });
  closeOnBackdrop(box);
  document.body.append(box);
  box.showModal();
  (box.querySelector('[autofocus]') ?? box.querySelector('input, select'))?.focus();
  raise();
  return box;
}

/**
 * Browsers also report a drag between the content and the backdrop as a click on the backdrop, as when selecting text.
 * Neither that nor the second half of the double click that opened the dialog may close it.
 *
 * @param {HTMLDialogElement} box
 */
function closeOnBackdrop(box) {
  let isOnBackdrop = false;
  box.addEventListener('pointerdown', ({ target }) => (isOnBackdrop = target === box));
  box.addEventListener('pointerup', ({ target }) => (isOnBackdrop &&= target === box));
  box.addEventListener('click', ({ target, detail }) => {
    if (isOnBackdrop && target === box && detail <= 1) {
      box.close();
    }
  });
}

/**
 * Asks for confirmation. If there are warnings, "No" has the focus, so that Enter alone does not agree.
 *
 * @param {string} question
 * @param {string} label of the button that agrees.
 * @param {...(Node | string)} warnings
 * @returns {Promise<boolean>}
 */
export function confirmed(question, label, ...warnings) {
  // Whatever is not an order ends or gives away something, so it has the warning colour of a sale.
  return confirmedOrder('sell', question, label, ...warnings);
}

/**
 * Asks for confirmation with a button in the colour of an order's side.
 *
 * @param {import('./types.js').Side} side
 * @param {string} question
 * @param {string} label
 * @param {...(Node | string)} warnings
 * @returns {Promise<boolean>}
 */
export function confirmedOrder(side, question, label, ...warnings) {
  const yes = h('button', { type: 'button', class: `submit ${side}`, autofocus: warnings.length === 0 }, label);
  const no = h('button', { type: 'button', autofocus: warnings.length > 0 }, t`No`);
  const paragraphs = warnings.map((warning) => h('p', {}, warning));
  const box = dialog(question, ...paragraphs, h('div', { class: 'buttons' }, yes, no));
  yes.addEventListener('click', () => box.close('yes'));
  no.addEventListener('click', () => box.close());
  return new Promise((resolve) => box.addEventListener('close', () => resolve(box.returnValue === 'yes')));
}
