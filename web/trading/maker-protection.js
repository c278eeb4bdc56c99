// Market-maker protection in the market that is shown (docs/traders/lists-and-quotes.md).

import { editable, read, text, time } from './decimal.js';
import { h, notify } from './dom.js';
import { field, form } from './forms.js';
import { dialog } from './dialog.js';
import { t } from './texts.js';

const PATH = '/api/v1/account/maker-protection';
const HOUR_MS = 3_600_000;
const OFF = { quantity: '', window_ms: 1_000, freeze_ms: 5_000 };

export async function showProtection({ api, market: { terms: { symbol, base } } }) {
  let now;
  try {
    now = (await api.get(PATH)).protections.find((each) => each.symbol === symbol);
  } catch (error) {
    notify(error.message, 'error');
    return;
  }
  const set = async (terms, said) => {
    await api.put(PATH, { symbol, ...terms });
    box.close();
    notify(said, 'done');
  };
  const save = (values) => {
    const quantity = read(values['protection-quantity']);
    if (quantity === 0n) {
      throw new Error(t`Enter a number above 0.`);
    }
    return set({ quantity: text(quantity), window_ms: Number(values.window_ms), freeze_ms: Number(values.freeze_ms) }, t`Protection is on in ${symbol}.`);
  };
  const end = () => set({ quantity: '0' }, t`Protection is off in ${symbol}.`).catch((error) => notify(error.message, 'error'));
  const period = (name, label, min) => field(name, label, { type: 'number', min, max: HOUR_MS, value: (now ?? OFF)[name] });
  const box = dialog(t`Market-maker protection`,
    h('p', { class: 'hint' }, t`If your quotes and post-only orders are filled this fast, the exchange cancels them all and refuses new ones for a while.`),
    h('p', { id: 'protection-state', class: now?.frozen && 'error' }, stateOf(now, symbol)),
    form(t`Save`, save,
      field('protection-quantity', t`Filled quantity (${base})`, { inputmode: 'decimal', autocomplete: 'off', value: editable((now ?? OFF).quantity) }),
      period('window_ms', t`Within milliseconds`, 1), period('freeze_ms', t`Freeze for milliseconds (0: until you save again)`, 0)),
    now && h('button', { type: 'button', id: 'end-protection', onclick: end }, t`Turn off`));
}

function stateOf(protection, symbol) {
  if (!protection?.frozen) {
    return protection ? t`Protection is on in ${symbol}.` : t`Protection is off in ${symbol}.`;
  }
  return protection.frozen_until ? t`Your quotes in ${symbol} are frozen until ${time(protection.frozen_until)}.`
    : t`Your quotes in ${symbol} are frozen until you save again.`;
}
