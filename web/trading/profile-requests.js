// Requests of the security dialogs. A change whose response is lost may have been made, and its secrets never shown.

import { dialog } from './dialog.js';
import { h } from './dom.js';
import { people } from './people.js';
import { RequestError } from './request.js';
import { t } from './texts.js';

/** The service may still be working when the gateway stops waiting for it. */
const PAUSES_MS = [0, 1_000, 2_000, 4_000, 8_000, 16_000];

/** A repetition of these requests changes nothing, and gets the recovery codes of the first. */
const REPEATABLE = ['PUT /second-factor', 'POST /recovery-codes', 'POST /passkeys'];
/** Each repetition counts as a wrong code until one succeeds, and five wrong codes lock the user out. */
const REPEAT_PAUSES_MS = [1_000, 3_000, 9_000];

/** @param {number} ms */
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** @param {RequestError} error */
const isUnknown = (error) => [0, 500, 502, 504].includes(error.status) || error.code === 'PEOPLE_UNAVAILABLE';

/**
 * Repeats a request whose outcome is unknown.
 *
 * @param {() => Promise<unknown>} send
 * @param {RequestError} first is thrown if no repetition succeeds, because a refusal says nothing about that request.
 */
async function repeat(send, first) {
  for (const pauseMs of REPEAT_PAUSES_MS) {
    await pause(pauseMs);
    try {
      return await send();
    } catch (error) {
      if (!isUnknown(/** @type {RequestError} */ (error))) {
        break;
      }
    }
  }
  throw first;
}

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
      await pause(pauseMs);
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
    const send = () => people(method, path, body, account);
    const response = send().catch((/** @type {RequestError} */ error) =>
      isUnknown(error) && REPEATABLE.includes(`${method} ${path}`) ? repeat(send, error) : Promise.reject(error),
    );
    return response.catch((/** @type {RequestError} */ error) => {
      // The dialog asks for a code whenever it knows of a second factor.
      if (isUnknown(error) || error.code === 'CODE_NEEDED') {
        checkOutcome();
      }
      throw isUnknown(error)
        ? new RequestError(error.status, 'IN_DOUBT', t`There was no response. The change may have been made.`)
        : error;
    });
  };
}
