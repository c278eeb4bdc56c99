// The content of the deposit dialog for an asset that arrives by bank transfer.

import { detailsIn } from './bank-details.js';
import { writtenReference } from './bank.js';
import { copy, h } from './dom.js';
import { t } from './texts.js';

/**
 * @param {string} asset
 * @param {{instructions: string | null, reference: string}} response
 * @returns {HTMLElement[]}
 */
export function bankInstructions(asset, { instructions, reference }) {
  if (!instructions) {
    return [h('p', { id: 'no-deposits' }, t`The exchange does not take ${asset} deposits at the moment.`)];
  }
  const own = { label: '', value: writtenReference(reference), copied: reference };
  return [
    h('p', {}, t`Send ${asset} as follows:`),
    h('div', { class: 'instructions', id: 'deposit-instructions' }, ...detailsIn(instructions).map((one) => row(one))),
    h('p', {}, t`Give this reference with the payment. It belongs to your account alone.`),
    h('div', { class: 'instructions' }, row(own, 'deposit-reference')),
    h(
      'p',
      { class: 'hint' },
      t`The money is credited once the exchange has received it. Without the reference, that takes longer.`,
    ),
  ];
}

/**
 * @param {import('./bank-details.js').Detail} detail
 * @param {string} [id] of the value's element.
 */
function row({ label, value, copied }, id) {
  const shown = h('bdi', { id }, value);
  const onclick = () => copy(copied, shown);
  return h(
    'div',
    {},
    h('span', { dir: 'auto' }, h('span', { class: 'hint' }, label), shown),
    copied && h('button', { type: 'button', class: 'small', 'aria-label': t`Copy ${label + value}`, onclick }, t`Copy`),
  );
}
