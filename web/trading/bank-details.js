// Finds the values in an operator's deposit instructions that a customer pastes into a bank's form.

const NAMES = /IBAN|BIC ?\/ ?SWIFT|SWIFT ?\/ ?BIC|BIC|SWIFT|Sort code|Routing number|Account number/.source;
/** A usual label needs no colon before a number or a BIC. "Swift Payments Ltd" has no label. */
const USUAL_LABEL = `(?:${NAMES})(?: code)?(?::\\s*|\\s+(?=[a-z]{0,2}\\d|[a-z\\d]{8,11}\\s*(?:$|[,;|·])))`;
const LABEL = new RegExp(`^(?:${USUAL_LABEL}|[^:：]{1,40}(?::\\s+|：\\s*))`, 'i');
const BEFORE_NEXT_DETAIL = new RegExp(`\\r?\\n| *[,;|·] *(?=${USUAL_LABEL})`, 'im');

/**
 * @typedef {object} Detail
 * @property {string} label As the operator wrote it, with its colon and space. It may be empty.
 * @property {string} value
 * @property {string} copied The text for the clipboard. It is empty for a heading or a blank line.
 */

/**
 * @param {string} instructions
 * @returns {Detail[]}
 */
export function detailsIn(instructions) {
  return instructions.split(BEFORE_NEXT_DETAIL).map((part) => {
    const line = part.trim();
    const label = line.match(LABEL)?.[0] ?? '';
    const value = line.slice(label.length);
    // Some banks' fields are too short for an IBAN with its spaces.
    const compact = value.replace(/\s/g, '');
    return { label, value, copied: /[:：]$/.test(value) ? '' : isIban(compact) ? compact : value };
  });
}

/** @param {string} text */
function isIban(text) {
  if (!/^[A-Z]{2}\d{2}[A-Z\d]{11,30}$/i.test(text)) {
    return false;
  }
  const digits = [...(text.slice(4) + text.slice(0, 4))].map((character) => parseInt(character, 36));
  return BigInt(digits.join('')) % 97n === 1n;
}
