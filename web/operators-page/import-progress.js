// Shows how far a running import has come.

import { h } from '../dom.js';
import { ask } from './ask.js';

const POLL_MS = 500;

/** The largest import takes longer than any other request. */
const TIMEOUT_MS = 600_000;

/**
 * Sends a request that runs an import, and shows a progress bar above the form's button until it is answered.
 *
 * @param {HTMLFormElement} form
 * @param {string} path
 * @param {object} body
 */
export async function askWithProgress(form, path, body) {
  const bar = h('progress', { id: 'import-progress' });
  const text = h('span', {}, 'Checking the file…');
  const line = h('label', { class: 'hint progress' }, text, bar);
  let isRunning = true;
  const poll = async () => {
    while (isRunning) {
      await new Promise((resolve) => {
        setTimeout(resolve, POLL_MS);
      });
      // A missed count does no harm, because the request itself reports any failure.
      const { done, total } = await ask('GET', 'actions/progress').catch(() => ({ done: 0, total: 0 }));
      if (total > 0) {
        Object.assign(bar, { max: total, value: done });
        text.textContent = `Sent ${done} of ${total} payments`;
      }
    }
  };
  form.querySelector('.submit')?.before(line);
  poll();
  try {
    return await ask('POST', path, body, TIMEOUT_MS);
  } finally {
    isRunning = false;
    line.remove();
  }
}
