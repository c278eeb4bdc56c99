// Periods of whole days in the person's own time zone. Days are written as in a date field, and both ends are included.

/** @typedef {{from: string, through: string}} Period An empty day leaves that end open. */

/** @type {(year: number, month: number, date: number) => string} */
const dayOf = (year, month, date) => new Date(Date.UTC(year, month, date)).toISOString().slice(0, 10);

/** @type {(moment: Date) => string} */
export const localDay = (moment) => dayOf(moment.getFullYear(), moment.getMonth(), moment.getDate());

/**
 * Returns the days of a choice. The latest days have no end, so that they still grow after midnight.
 *
 * @param {string} choice 'all', 'last-month', a number of days such as '7d', or a year.
 * @param {Date} now
 * @returns {Period}
 */
export function periodOf(choice, now) {
  const [year, month] = [now.getFullYear(), now.getMonth()];
  if (choice === 'all') {
    return { from: '', through: '' };
  }
  if (choice === 'last-month') {
    return { from: dayOf(year, month - 1, 1), through: dayOf(year, month, 0) };
  }
  if (choice.endsWith('d')) {
    return { from: dayOf(year, month, now.getDate() + 1 - parseInt(choice, 10)), through: '' };
  }
  return { from: `${choice}-01-01`, through: `${choice}-12-31` };
}

/** @type {(period: Period) => boolean} */
export const isReversed = ({ from, through }) => through !== '' && from > through;

/** @type {(time: string, period: Period) => boolean} */
export const isBefore = (time, { from }) => localDay(new Date(time)) < from;

/** @type {(time: string, period: Period) => boolean} */
export const isWithin = (time, period) =>
  !isBefore(time, period) && (period.through === '' || localDay(new Date(time)) <= period.through);

/** @type {(period: Period) => Record<string, string>} The query parameters for a period. */
export const boundsOf = ({ from, through }) => ({ zone: from || through ? localZone() : '', from, through });

/**
 * Builds a query without its empty parameters, which the exchange refuses.
 *
 * @param {Record<string, string | number | boolean | null | undefined>} parameters
 */
export function queryOf(parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value);
  return String(new URLSearchParams(given.map(([name, value]) => [name, String(value)])));
}

export const localZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;
