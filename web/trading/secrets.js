// Shows secrets that the exchange cannot show again: an API key's secret, or recovery codes.

import { dialog } from './dialog.js';
import { h } from './dom.js';
import { t } from './texts.js';

/**
 * Shows a dialog that only its "I have saved it" button closes. Browsers do not let a page block Escape, so after any
 * other closing it opens again.
 *
 * @param {string} title
 * @param {...Node} content
 * @returns {Promise<void>} resolves when the user has confirmed.
 */
export function showUntilSaved(title, ...content) {
  const saved = h('button', { type: 'button', class: 'submit' }, t`I have saved it`);
  const box = dialog(title, ...content, saved);
  box.querySelector('.title > .plain')?.remove();
  saved.addEventListener('click', () => box.close('saved'));
  return new Promise((resolve) => {
    box.addEventListener('close', () =>
      resolve(box.returnValue === 'saved' ? undefined : showUntilSaved(title, ...content)),
    );
  });
}
