// The bell's lists outlive the page, but the next person at this computer must not read them.

import { people } from './people.js';
import { recallJson, remember } from './store.js';

const VISITED = 'news of this log-in';
/** The time for the response to an account switch in another tab to replace the cookie. */
const SWITCH_MS = 2_000;

/**
 * Notes a list to erase at log-out. One log-in may visit many sub-accounts.
 *
 * @param {string} key
 */
export function eraseAtLogOut(key) {
  remember(VISITED, JSON.stringify([...new Set([...recallJson(VISITED, []), key])]));
}

/** Erases those lists. A tab in the background also loses its session when another tab merely switches accounts. */
export async function eraseIfLoggedOut() {
  if (!document.hasFocus()) {
    await new Promise((resolve) => setTimeout(resolve, SWITCH_MS));
    const session = await people('GET', '/session').catch(() => null);
    if (session?.logged_in) {
      return;
    }
  }
  for (const key of [...recallJson(VISITED, []), VISITED]) {
    remember(key, '[]');
  }
}
