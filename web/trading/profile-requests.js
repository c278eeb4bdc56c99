// Requests of the security dialogs. A change whose response is lost may have been made, and its secrets never shown.

import { dialog } from './dialog.js';
import { h } from './dom.js';
import { people } from './people.js';
import { RequestError } from './request.js';
import { t } from './texts.js';

/** The service may still be working when the gateway stops waiting for it. */
const PAUSES_MS = [0, 1_000, 2_000, 4_000, 8_000, 16_000];

/**
 * Returns a function that sends requests below /api/v1/people. When the outcome of a change is unknown, it reads again
 * what the dialog shows. If that differs, it warns and redraws.
 *
 * @param {{ person: string | null }} session
 * @param {() => Promise<void>} redraw
 * @returns {(method: string, path: string, body?: object) => Promise<unknown>}
 */
export function profileRequests(session, redraw) {
  const account = session.person;
  /** @type {Map<string, string>} The last response to each GET. */
  const shown = new Map();
  let changes = 0;

  /** @param {[string, string]} entry */
  const differs = ([path, json]) =>
    people('GET', path, undefined, account).then(
      (now) => JSON.stringify(now) !== json,
      () => false,
    );

  async function checkOutcome() {
    const change = changes;
    for (const pauseMs of PAUSES_MS) {
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
      const differences = await Promise.all([...shown].map(differs));
      if (change !== changes || session.person !== account) {
        return;
      }
      if (differences.includes(true)) {
        dialog(
          t`Your account has changed`,
          h(
            'p',
            { role: 'alert' },
            t`The response was lost. If you expected recovery codes or an API secret, create new ones now.`,
          ),
        );
        await redraw().catch(() => undefined);
        return;
      }
    }
  }

  return async (method, path, body) => {
    if (method === 'GET') {
      const response = await people(method, path, body, account);
      shown.set(path, JSON.stringify(response));
      return response;
    }
    changes++;
    return people(method, path, body, account).catch((/** @type {RequestError} */ error) => {
      const isUnknown = [0, 500, 502, 504].includes(error.status) || error.code === 'PEOPLE_UNAVAILABLE';
      // The dialog asks for a code whenever it knows of a second factor.
      if (isUnknown || error.code === 'CODE_NEEDED') {
        checkOutcome();
      }
      throw isUnknown
        ? new RequestError(error.status, 'IN_DOUBT', t`There was no response. The change may have been made.`)
        : error;
    });
  };
}
