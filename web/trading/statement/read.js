// Reads everything that a printed statement lists. Nothing here touches the document.

import { text, units } from '../decimal.js';
import { localZone, queryOf } from '../period.js';
import { t } from '../texts.js';

const PAGE_ENTRIES = 1_000;
/** These fill about 250 sheets. The CSV file has no limit. */
const MAX_ENTRIES = 10_000;

/**
 * @typedef {import('../types.js').LedgerEntry} Entry
 * @typedef {{asset: string, opening: string, closing: string, entries: (Entry & {balance: string})[]}} Section
 * @typedef {{account: string, sections: Section[], warnings: string[]}} Statement
 */

/**
 * @param {{get: (path: string) => Promise<any>}} api
 * @param {import('../period.js').Period} period
 * @returns {Promise<Statement>}
 * @throws {Error} if the statement would lack entries. The message is for the customer.
 */
export async function readStatement(api, period) {
  const bounds = { ...period, zone: localZone() };
  const { account, balances, warning } = await api.get(`/api/v1/account/statement?${queryOf(bounds)}`);
  const warnings = new Set([warning]);
  /** @type {Entry[]} */
  const entries = [];
  for (let after = '0'; after;) {
    const page = await api.get(`/api/v1/account/ledger?${queryOf({ ...bounds, after, limit: PAGE_ENTRIES })}`);
    if (page.archived) {
      throw new Error(t`History before ${page.archived.to.slice(0, 10)} is archived. Support can restore it.`);
    }
    entries.push(...page.entries);
    if (entries.length > MAX_ENTRIES) {
      throw new Error(t`Choose fewer days.`);
    }
    warnings.add(page.warning);
    after = page.entries.length > 0 && page.next_after;
  }
  return { account, sections: sectionsOf(balances, entries), warnings: [...warnings].filter(Boolean) };
}

/**
 * The closing balances are added up from the entries, because the account may trade between two requests.
 *
 * @param {{asset: string, opening: string}[]} balances These leave out an asset that starts and ends at zero.
 * @param {Entry[]} entries oldest first.
 * @returns {Section[]}
 */
function sectionsOf(balances, entries) {
  const assets = [...new Set([...balances, ...entries].map(({ asset }) => asset))].sort();
  return assets.map((asset) => {
    const opening = balances.find((line) => line.asset === asset)?.opening ?? '0';
    let balance = units(opening);
    const own = entries
      .filter((entry) => entry.asset === asset)
      .map((entry) => ({ ...entry, balance: text((balance += units(entry.amount))) }));
    return { asset, opening, closing: text(balance), entries: own };
  });
}
