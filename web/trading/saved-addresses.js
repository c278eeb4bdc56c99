// The entries of the address book that the withdrawal dialog offers.

import { people } from './people.js';

/**
 * @typedef {object} Entry
 * @property {string} label
 * @property {string} asset
 * @property {string} address
 * @property {string} [beneficiary]
 * @property {string} good_from
 * @property {object} [problem] Present if the entry cannot be paid.
 */

/**
 * While the address book is on, only its entries past their waiting time can be paid. While it is off, any address can.
 * If the book cannot be loaded, the customer types an address, and the exchange decides whether it is allowed.
 *
 * @param {string | null | undefined} person The account of whoever is logged in. An API key has no address book.
 * @param {string} asset
 * @returns {Promise<{ entries: Entry[], isRestricted: boolean }>}
 */
export async function savedAddresses(person, asset) {
  /** @type {{ on: boolean, addresses: Entry[] } | null} */
  const book = person ? await people('GET', '/addresses', undefined, person).catch(() => null) : null;
  const isRestricted = book?.on ?? false;
  const entries = (book?.addresses ?? []).filter(
    (entry) => entry.asset === asset && !entry.problem && (!isRestricted || Date.parse(entry.good_from) <= Date.now()),
  );
  return { entries, isRestricted };
}
