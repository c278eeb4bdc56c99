// Small charts over evenly spaced times. The pointer and the arrow keys read single values.

import { h, svg, write } from '../dom.js';

const WIDTH = 1000;
const HEIGHT = 100;

/** A drawing with a cursor: a slider over its places, each of which has a text. */
function readable(name, count, textAt, readout, ...shapes) {
  const resting = readout.textContent;
  const cursor = svg('rect', { class: 'cursor', width: WIDTH / count, height: HEIGHT, visibility: 'hidden' });
  let at = count - 1;
  const move = (place) => {
    at = Math.max(0, Math.min(count - 1, place));
    cursor.setAttribute('x', (at * WIDTH) / count);
    cursor.setAttribute('visibility', 'visible');
    box.setAttribute('aria-valuenow', at);
    box.setAttribute('aria-valuetext', textAt(at));
    write(readout, textAt(at));
  };
  const rest = () => {
    cursor.setAttribute('visibility', 'hidden');
    write(readout, resting);
  };
  const point = ({ clientX }) => {
    const { left, width } = box.getBoundingClientRect();
    move(Math.floor(((clientX - left) / width) * count));
  };
  const onkeydown = (event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1, PageDown: -12, PageUp: 12, Home: -count, End: count }[event.key];
    if (step) {
      event.preventDefault();
      move(at + step);
    }
  };
  const box = h('div', { class: 'plot', id: `chart-${name.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')}`, role: 'slider', tabindex: 0, 'aria-label': name,
    'aria-valuemin': 0, 'aria-valuemax': at, 'aria-valuenow': at, 'aria-valuetext': textAt(at),
    onpointermove: point, onpointerdown: point, onpointerleave: (event) => event.pointerType === 'mouse' && rest(), onfocus: () => move(at), onblur: rest, onkeydown },
  svg('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': true }, ...shapes, cursor));
  return box;
}

const frame = (kind, head, plot, from, readout, to) => h('div', { class: `chart ${kind}` }, head, plot,
  h('div', { class: 'axis' }, h('span', {}, from), readout, h('span', {}, to)));

/** Lines from 0 to `top`, the first with its area. A value of null leaves a gap. */
export function lines({ name, head, series, top, textAt, summary, from, to }) {
  const count = series[0].length;
  const highest = top ?? (Math.max(...series.flat()) || 1) * 1.1;
  const shapes = series.flatMap((values, index) => {
    const runs = [[]];
    values.forEach((value, at) => {
      const y = (HEIGHT - 1 - (value / highest) * (HEIGHT - 2)).toFixed(1);
      if (value === null) {
        runs.push([]);
      } else {
        runs.at(-1).push(...[0.25, 0.75].map((share) => [(((at + share) * WIDTH) / count).toFixed(1), y]));
      }
    });
    const drawn = runs.filter((run) => run.length > 0);
    const area = drawn.map((run) => `M${run[0][0]},${HEIGHT}L${run.join(' ')}V${HEIGHT}z`).join('');
    return [...(index === 0 ? [svg('path', { class: 'area', d: area })] : []), svg('path', { class: `line line-${index}`, d: drawn.map((run) => `M${run.join(' ')}`).join('') })];
  });
  const readout = h('span', { class: 'readout' }, summary);
  return frame('lines', head, readable(name, count, textAt, readout, ...shapes), from, readout, to);
}

/** A bar for each state; a bad one is also shorter, for those who do not see its colour. */
export function bars({ name, head, states, textAt, summary, from, to }) {
  const step = WIDTH / states.length;
  const shapes = states.map((state, at) => {
    const height = { warn: 75, stop: 50 }[state] ?? HEIGHT;
    return svg('rect', { class: `bar ${state}`, x: (at + 0.15) * step, width: 0.7 * step, y: HEIGHT - height, height });
  });
  const readout = h('span', { class: 'readout' }, summary);
  return frame('bars', head, readable(name, states.length, textAt, readout, ...shapes), from, readout, to);
}
