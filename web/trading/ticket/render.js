// Writes the order form's state and review to its controls.

import { h, options, reconcile, write } from '../dom.js';
import { t } from '../texts.js';
import { LIVES } from '../ticket-form.js';
import { FLAG_LABELS, PRICE_LABELS } from './controls.js';
import { PRICE_FIELDS } from './numbers.js';
import { rulesOf, shownControls } from './state.js';

/** @typedef {import('./controls.js').Controls} Controls */
/** @typedef {import('./types.js').Values} Values */
/** @typedef {import('../types.js').Terms} Terms */

/**
 * @param {Controls} controls
 * @param {import('./types.js').State} state
 * @param {Terms} terms
 */
export function renderState(controls, { values, share }, terms) {
  renderType(controls, values);
  renderValues(controls, values);
  renderShown(controls, values);
  renderUnits(controls, values, terms);
  controls.share.value = share;
  write(controls.percent, `${share} %`);
  controls.submit.className = `submit ${values.side}`;
}

/**
 * @param {Controls} controls
 * @param {import('./types.js').Review} review
 * @param {boolean} isSending
 */
export function renderReview(controls, { problem, rows, label, hint, isClosed, lacking }, isSending) {
  controls.fields.forEach(({ control, error }, field) => {
    const isWrong = problem?.field === field;
    write(error, isWrong ? problem.message : '');
    control.setAttribute('aria-invalid', String(isWrong));
  });
  reconcile(controls.sums, rows, nameOfRow, createRow, updateRow);
  write(controls.submit, label);
  controls.submit.disabled = isSending || isClosed;
  controls.funding.hidden = !lacking;
  write(controls.funding, lacking ? t`Deposit ${lacking}` : '');
  write(controls.hint, hint);
}

/** @type {(row: string[]) => string} */
const nameOfRow = ([name]) => name;

/** @type {(row: string[]) => HTMLElement} */
const createRow = ([name]) => h('div', {}, h('dt', {}, name), h('dd', { dir: 'auto' }));

/**
 * @param {HTMLElement} element
 * @param {string[]} row
 */
function updateRow(element, [, value, exact = '']) {
  write(element.lastChild, value);
  element.title = exact;
}

/**
 * Limit and market have a tab each. The third tab shows whichever other type was chosen last.
 *
 * @param {Controls} controls
 * @param {Values} values
 */
function renderType({ tabs, life, fields }, values) {
  const { name, lives, labels } = rulesOf(values);
  if (!tabs.some((tab) => tab.value === values.type)) {
    tabs[2].value = values.type;
    write(tabs[2], name);
  }
  tabs.forEach((tab) => tab.setAttribute('aria-pressed', String(tab.value === values.type)));
  const offered = Object.entries(LIVES).filter(([value]) => lives.includes(value));
  if (Array.from(life.options, ({ value }) => value).join() !== offered.map(([value]) => value).join()) {
    life.replaceChildren(...options(Object.fromEntries(offered)));
  }
  Object.entries({ ...PRICE_LABELS, ...labels }).forEach(([field, label]) => write(fields.get(field)?.label, label));
}

/**
 * @param {Controls} controls
 * @param {Values} values
 */
function renderValues({ sides, inputs, lists }, values) {
  sides.forEach((radio) => (radio.checked = radio.value === values.side));
  lists.forEach((list, field) => (list.value = String(values[field])));
  inputs.forEach((input, field) => {
    const value = values[field];
    if (typeof value === 'boolean') {
      input.checked = value;
    } else if (input.value !== value) {
      // Writing an equal value would discard a date that is half typed.
      input.value = value;
    }
  });
}

/**
 * @param {Controls} controls
 * @param {Values} values
 */
function renderShown({ inputs, unit, exits, chosen }, values) {
  /** @type {Partial<Record<keyof Values, boolean>>} */
  const shown = shownControls(values);
  inputs.forEach((input, field) => input.closest('.field, .check')?.toggleAttribute('hidden', shown[field] === false));
  unit.hidden = !shown.unit;
  exits.hidden = !shown.stop_loss;

  // Options that are folded away must not come as a surprise.
  const flags = /** @type {const} */ (['post_only', 'reduce_only']);
  const active = flags.filter((flag) => values[flag] && shown[flag] !== false);
  write(chosen, [values.life, ...active.map((flag) => FLAG_LABELS[flag].split(/[:：]/)[0])].join(' · '));
}

/**
 * @param {Controls} controls
 * @param {Values} values
 * @param {Terms} terms
 */
function renderUnits({ fields, unit }, values, { base, quote }) {
  /** @type {(field: string, asset: string) => void} */
  const label = (field, asset) => {
    const box = fields.get(field)?.control.parentElement;
    box?.setAttribute('data-unit', asset);
    box?.style.setProperty('--unit-width', `calc(${asset.length}ch + 12px)`);
  };
  [...PRICE_FIELDS, 'total'].forEach((field) => label(field, quote));
  label('quantity', shownControls(values).unit ? '' : base);
  write(unit.options[0], base);
  write(unit.options[1], quote);
}
