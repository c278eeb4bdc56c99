// Where the parts stand on a desk: three columns of two. People swap, resize and hide them, and it stays so.

import { h, options } from './dom.js';
import { dialog } from './dialog.js';
import { recallJson, remember } from './store.js';
import { isRightToLeft, t } from './texts.js';

const PLACE = 'layout';
/** A part that the order form leaves less height than this could show nothing but its title. */
const MIN_PART_PX = 120;
/** `splits` is the upper part's share of a column, in percent; the column with the chart takes the width that is left. */
const STANDARD = { parts: ['chart', 'orders', 'book', 'trades', 'ticket', 'markets'], hidden: [],
  splits: [64, 64, 64], widths: [300, 280, 320], isSplitByHand: [false, false, false] };
const SHARES = [15, 85];
const WIDTHS = [220, 640];

const main = document.querySelector('main');
const section = (part) => document.getElementById(part);
const within = ([least, most], value) => Math.round(Math.min(most, Math.max(least, value)));
const standard = () => JSON.parse(JSON.stringify(STANDARD));

let layout = { ...standard(), ...recallJson(PLACE, {}) };
const handles = [];

/** Returns a column's parts and split. The order form takes the height that it needs, unless the trader has set one. */
function fit(column) {
  const parts = layout.parts.slice(2 * column, 2 * column + 2).filter((part) => !layout.hidden.includes(part));
  const split = layout.splits[column];
  if (!parts.includes('ticket') || layout.isSplitByHand[column]) {
    return { parts, split };
  }
  const needed = section('ticket').firstChild.offsetHeight + 1;
  if (main.clientHeight - needed < MIN_PART_PX) {
    return { parts: ['ticket'], split };
  }
  const share = Math.ceil((100 * needed) / main.clientHeight);
  return { parts, split: parts[0] === 'ticket' ? Math.max(split, share) : Math.min(split, 100 - share) };
}

function apply() {
  const columns = [0, 1, 2].map(fit);
  const shown = columns.map(({ parts }) => parts);
  const used = [0, 1, 2].filter((column) => shown[column].length > 0);
  const wide = used.find((column) => shown[column].includes('chart')) ?? used[0];
  const put = (element, column, rows) => element.style.setProperty('--area', `${rows[0]} / ${used.indexOf(column) + 1} / ${rows[1]}`);
  main.style.setProperty('--columns', used.map((column) => (column === wide ? 'minmax(0, 1fr)' : `min(${layout.widths[column]}px, 36vw)`)).join(' '));
  layout.parts.forEach((part) => section(part).classList.toggle('off', !shown.flat().includes(part)));
  shown.forEach((parts, column) => {
    const line = columns[column].split + 1;
    parts.forEach((part, index) => put(section(part), column, parts.length === 1 ? [1, -1] : [[1, line], [line, -1]][index]));
    const { height, width } = handles[column];
    height.hidden = parts.length < 2;
    put(height, column, [line, line + 1]);
    width.hidden = parts.length === 0 || column === wide;
    width.dataset.edge = column > wide ? 'start' : 'end';
    put(width, column, [1, -1]);
  });
}

function keep() {
  apply();
  remember(PLACE, JSON.stringify(layout));
}

/** A border between parts. `resize` gets the size at the start and how far the border has been moved since, in pixels. */
function handle(isUpright, sizeOf, resize) {
  const axis = isUpright ? 'clientX' : 'clientY';
  let start;
  return main.appendChild(h('div', { class: `border ${isUpright ? 'upright' : 'level'}`,
    onpointerdown: (event) => {
      event.preventDefault();
      event.target.setPointerCapture(event.pointerId);
      start = { at: event[axis], size: sizeOf() };
    },
    onpointermove: (event) => {
      if (event.target.hasPointerCapture(event.pointerId)) {
        resize(start.size, event[axis] - start.at);
        keep();
      }
    } }));
}

export function useLayout() {
  [0, 1, 2].forEach((column) => {
    const height = handle(false, () => fit(column).split, (size, by) => {
      layout.isSplitByHand[column] = true;
      layout.splits[column] = within(SHARES, size + (100 * by) / main.clientHeight);
    });
    const width = handle(true, () => layout.widths[column], (size, by) => {
      layout.widths[column] = within(WIDTHS, size + ((width.dataset.edge === 'start') === isRightToLeft ? by : -by));
    });
    handles.push({ height, width });
  });
  apply();
  // In the next frame, because a change of layout inside the observer would be reported as a loop.
  const sizes = new ResizeObserver(() => requestAnimationFrame(apply));
  [main, section('ticket').firstChild].forEach((element) => sizes.observe(element));
}

export function showLayout() {
  const names = Object.fromEntries(STANDARD.parts.map((part) => [part, section(part).getAttribute('aria-label')]));
  const places = layout.parts.map((_, index) => h('div', {},
    h('select', { 'aria-label': t`Place ${index + 1}`, onchange: ({ target }) => swap(index, layout.parts.indexOf(target.value)) }, ...options(names)),
    h('label', { class: 'check' }, h('input', { type: 'checkbox', onchange: ({ target }) => toggle(layout.parts[index], target.checked) }), t`Show`)));
  // For the keyboard, what dragging the borders is for the pointer.
  const sizes = [['splits', SHARES, t`Height of the part`], ['widths', WIDTHS, t`Width of the column`]].map(([name, [min, max], label]) =>
    h('fieldset', { class: 'sizes', name }, h('legend', {}, label), ...[0, 1, 2].map((column) => h('input', { type: 'range', min, max, 'aria-label': `${label} ${column + 1}`,
      oninput: ({ target }) => {
        layout[name][column] = Number(target.value);
        layout.isSplitByHand[column] ||= name === 'splits';
        keep();
      } }))));
  const draw = () => {
    places.forEach((place, index) => {
      place.querySelector('select').value = layout.parts[index];
      place.querySelector('input').checked = !layout.hidden.includes(layout.parts[index]);
    });
    keep();
    sizes.forEach(({ name, elements }) => [...elements].forEach((input, column) =>
      Object.assign(input, { value: layout[name][column], disabled: handles[column][name === 'splits' ? 'height' : 'width'].hidden })));
  };
  const swap = (one, other) => {
    [layout.parts[one], layout.parts[other]] = [layout.parts[other], layout.parts[one]];
    draw();
  };
  const toggle = (part, isShown) => {
    layout.hidden = isShown ? layout.hidden.filter((other) => other !== part) : [...layout.hidden, part];
    draw();
  };
  const reset = () => {
    layout = standard();
    draw();
  };
  draw();
  dialog(t`Layout`, h('div', { class: 'places' }, ...places), ...sizes, h('p', { class: 'hint' }, t`Drag the borders between the parts to resize them.`),
    h('button', { type: 'button', id: 'standard-layout', onclick: reset }, t`Restore the standard layout`));
}
