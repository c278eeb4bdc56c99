// A control for each kind of value that commands take. It shows the value as people think of it (percent, minutes, a
// market from a list) and gives it back as the command wants it.

import { editable, read, show, showIn, text } from '../decimal.js';
import { h, write } from '../dom.js';

/** Units of 10^-8 percent in a part per million. */
const PPM = 10_000n;
const TIMES = [['d', 'days', 86_400_000], ['h', 'hours', 3_600_000], ['m', 'minutes', 60_000], ['s', 'seconds', 1_000], ['ms', 'milliseconds', 1]];

const percentOf = (ppm) => text(BigInt(ppm) * PPM);
export const percent = (ppm) => `${show(percentOf(ppm))} %`;

const input = (attributes = {}) => h('input', { autocomplete: 'off', spellcheck: 'false', ...attributes });
const select = (options, attributes = {}) => h('select', attributes, ...options.map(([value, name]) => h('option', { value }, name)));

function whole(typed) {
  const digits = typed.replace(/[\s#]/g, '').normalize('NFKC');
  if (!/^\d{1,19}$/.test(digits)) {
    throw new Error(`“${typed}” is not a whole number.`);
  }
  return digits;
}

/** A control has `parts`, of which the first gets the label; `get` throws what is wrong; `say` words a value. */
function typed(element, { parse = (value) => value, format = String, say = String, unit }) {
  return { parts: [element, unit], say, get: () => element.value.trim() && parse(element.value.trim()), set: (value) => { element.value = value === '' ? '' : format(value); } };
}

function choice(field, options) {
  const all = [['', field.required ? 'Choose…' : field.none ?? 'No change'], ...options];
  return typed(select(all), { say: (value) => all.find(([key]) => key === String(value))?.[1] ?? value });
}

function decimal(unitOf) {
  const unit = h('span', { class: 'unit' });
  const control = typed(input({ inputmode: 'decimal' }), { parse: (value) => text(read(value)), format: editable, say: (value) => `${showIn(value, unit.textContent)} ${unit.textContent}`.trim(), unit });
  return { ...control, follow: (values) => write(unit, unitOf(values) ?? '') };
}

function rate(value, mayBeRebate) {
  const isRebate = mayBeRebate && /^[-−]/.test(value);
  const units = read(value.slice(isRebate ? 1 : 0).replace(/\s*%$/, ''));
  if (units % PPM !== 0n || units >= 1_000_000n * PPM) {
    throw new Error('Enter less than 100, with at most 4 decimals.');
  }
  return String((isRebate ? -units : units) / PPM);
}

function period(field) {
  const number = input({ inputmode: 'decimal' });
  const unit = select(TIMES, { 'aria-label': `${field.label}: unit` });
  unit.value = 'm';
  const sizeOf = (name) => TIMES.find(([key]) => key === name)[2];
  const inLargest = (ms) => {
    const [key, name, size] = ms === 0 ? TIMES[2] : TIMES.find((each) => ms % each[2] === 0);
    return [ms / size, key, name];
  };
  const split = (value) => inLargest(parseInt(value, 10) * sizeOf(value.replace(/\d+/, '') || 'ms'));
  return {
    parts: [number, unit],
    get: () => number.value.trim() && inLargest(Math.round(Number(text(read(number.value))) * sizeOf(unit.value))).slice(0, 2).join(''),
    set(value) {
      [number.value, unit.value] = value === '' ? ['', 'm'] : split(value);
    },
    say(value) {
      const [count, , name] = split(value);
      return `${count} ${count === 1 ? name.slice(0, -1) : name}`;
    },
  };
}

/** A time is entered in the browser's zone, in which the page shows all times, and is sent in UTC. */
function moment() {
  const local = (value) => new Date(Date.parse(value) - new Date(value).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return typed(input({ type: 'datetime-local', step: 1 }), {
    parse: (value) => new Date(value).toISOString(),
    format: local,
    say: (value) => `${local(value).replace('T', ' ')} ${zone}`,
    unit: h('span', { class: 'unit' }, zone),
  });
}

function signed(field) {
  const size = decimal((values) => values.ASSET);
  const sign = select([['+', 'Add'], ['-', 'Take away']], { id: 'direction', 'aria-label': `${field.label}: direction` });
  return {
    ...size,
    parts: [...size.parts, sign],
    get: () => size.get() && (sign.value === '-' ? '-' : '') + size.get(),
    set(value) {
      sign.value = value.startsWith('-') ? '-' : '+';
      size.set(value.replace('-', ''));
    },
  };
}

function pair(field, { assets }) {
  const options = [['', 'Choose…'], ...assets.map(({ name }) => [name, name])];
  const [base, quote] = [select(options), select(options, { id: 'quote', required: true, 'aria-label': 'Priced in' })];
  return {
    parts: [base, h('span', { class: 'unit' }, 'against'), quote],
    say: String,
    get: () => `${base.value}/${quote.value}`,
    set(value) {
      const [one, other = ''] = value.split('/');
      [base.value, quote.value] = [one || base.value, other];
    },
  };
}

function allowance(field, { assets }) {
  const size = input({ inputmode: 'decimal' });
  const asset = select(assets.map(({ name }) => [name, name]), { 'aria-label': `${field.label}: asset` });
  const span = select([['day', 'a day'], ['hour', 'an hour'], ['week', 'a week'], ['total', 'in all']], { 'aria-label': `${field.label}: period` });
  return {
    parts: [size, asset, span],
    get: () => size.value.trim() && `${asset.value}=${text(read(size.value))}/${span.value}`,
    say: () => `${showIn(text(read(size.value)), asset.value)} ${asset.value} ${span.selectedOptions[0].text}`,
  };
}

function several(field) {
  const boxes = field.choices.map((value) => h('input', { type: 'checkbox', value, id: `choice-${value}` }));
  return {
    element: h('fieldset', {}, h('legend', {}, field.label), ...boxes.map((box) => h('label', { class: 'check' }, box, field.nameOf(box.value)))),
    parts: boxes,
    say: (value) => value.replaceAll(',', ', '),
    get: () => boxes.filter((box) => box.checked).map((box) => box.value).join(),
    set: (value) => boxes.forEach((box) => { box.checked = value.split(',').includes(box.value); }),
  };
}

function flag(field, known, id) {
  const box = h('input', { type: 'checkbox', id });
  return { element: h('div', { class: 'field' }, h('label', { class: 'check' }, box, field.label), field.hint && h('span', { class: 'hint' }, field.hint)),
    parts: [box], say: () => 'Yes', get: () => (box.checked ? 'true' : ''), set: (value) => { box.checked = value === 'true'; } };
}

const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** Its value is the file's name. The content goes along as compressed bytes, because only the process can tell their encoding. */
function file() {
  const chooser = h('input', { type: 'file', accept: '.csv,.tsv,.txt,.xml,.053,text/csv' });
  const get = () => {
    if (chooser.files[0]?.size > MAX_FILE_BYTES) {
      throw new Error('The file is larger than 64 MiB: export fewer days.');
    }
    return chooser.files[0]?.name ?? '';
  };
  const compress = () => new Response(chooser.files[0].stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer();
  const upload = async () => btoa(Array.from(new Uint8Array(await compress()), (byte) => String.fromCharCode(byte)).join(''));
  return { parts: [chooser], say: String, get, upload };
}

const takesAll = (field) => field.description.includes("'all'");
const side = (values, at) => (values.SYMBOL ?? values['--instrument'])?.split('/')[at];

const KINDS = {
  FLAG: flag,
  FILE: file,
  ROLES: several,
  TIME: period,
  DATE_TIME: moment,
  DATE: () => typed(input({ type: 'date' }), {}),
  SIGNED: signed,
  PAIR: pair,
  'ASSET=AMOUNT/PERIOD': allowance,
  /** Flags that exclude each other; its value is the name of one. */
  ONE_OF: (field) => choice(field, field.flags.map(({ name, description }) => [name, description])),
  NUMBER: () => typed(input({ inputmode: 'numeric' }), { parse: whole }),
  ACCOUNT: (field) => typed(input({ inputmode: !takesAll(field) && 'numeric' }),
    { parse: (value) => (takesAll(field) && /^all$/i.test(value) ? 'all' : whole(value)), say: (value) => (value === 'all' ? 'All accounts' : value) }),
  ASSET: (field, { assets }) => choice(field, assets.map(({ name }) => [name, name])),
  SYMBOL: (field, { markets }) => choice(field, [...markets.map(({ symbol }) => [symbol, symbol]), ...(takesAll(field) ? [['all', 'All markets']] : [])]),
  TIER: (field, known) => choice(field, known.fee_tiers.map(({ tier, maker, taker }) => [String(tier), `${tier}: maker ${percent(maker)}, taker ${percent(taker)}`])),
  // A phone's keypad for decimals has no minus sign.
  PPM: ({ kind }) => typed(input({ inputmode: kind !== 'MAKER_PPM' && 'decimal' }),
    { parse: (value) => rate(value, kind === 'MAKER_PPM'), format: (ppm) => editable(percentOf(ppm)), say: percent, unit: h('span', { class: 'unit' }, '%') }),
  AMOUNT: () => decimal((values) => values.ASSET ?? side(values, 1)),
  PRICE: () => decimal((values) => side(values, 1)),
  QUANTITY: () => decimal((values) => side(values, 0)),
  TICKER: () => typed(input({ maxlength: 8, pattern: '[A-Za-z0-9]+' }), { parse: (value) => value.toUpperCase() }),
  PUBLIC_KEY: () => typed(input({ pattern: '\\s*[0-9a-fA-F]{64}\\s*' }), {}),
  EMAIL: () => typed(input({ inputmode: 'email' }), {}),
  MESSAGE: () => typed(h('textarea', { rows: 4, maxlength: 1000, dir: 'auto' }), {}),
};

/** The control of a field, with its label and hint as `element`. `known` has the markets, assets and fee tiers. */
export function control(field, known) {
  const id = `field-${field.name.replace(/^--/, '').toLowerCase()}`;
  const make = KINDS[field.kind.replace(/.*_PPM$/, 'PPM')]
    ?? (() => (field.choices.length > 0 ? choice(field, field.choices.map((each) => [each, field.nameOf(each)])) : typed(input(), {})));
  const made = make(field, known, id);
  if (!made.element) {
    Object.assign(made.parts[0], { id, required: field.required });
    made.parts[0].setAttribute('aria-describedby', `${id}-hint`);
    made.element = h('div', { class: 'field' }, h('label', { for: id }, field.label), h('div', { class: 'control' }, ...made.parts), h('span', { class: 'hint', id: `${id}-hint` }, field.hint));
  }
  return { ...field, ...made };
}
