// Levels and lines that somebody draws. This browser keeps them for each market.

import { h } from '../dom.js';
import { iconButton } from '../icons.js';
import { recallJson, remember } from '../store.js';
import { t } from '../texts.js';

const POINTS = { level: 1, trend: 2 };
const MAX_DRAWINGS = 100;

export class Drawings {
  /** Each is a list of {time, price}. */
  list = [];
  begun = [];
  tool = null;

  constructor(onChange) {
    this.onChange = onChange;
    const tool = (name, label) => iconButton(name, label, () => this.take(this.tool === name ? null : name), { 'aria-pressed': 'false' });
    this.tools = [tool('level', t`Draw a level`), tool('trend', t`Draw a line`)];
    this.eraser = iconButton('erase', t`Remove the last drawing`, () => this.save(this.list.slice(0, -1)));
    this.element = h('div', { class: 'choices' }, ...this.tools, this.eraser);
  }

  open(symbol) {
    this.place = `drawings ${symbol}`;
    this.list = recallJson(this.place, []);
    this.take(null);
  }

  take(tool) {
    this.tool = tool;
    this.begun = [];
    this.tools.forEach((button) => button.setAttribute('aria-pressed', String(button.dataset.tool === tool)));
    this.eraser.disabled = this.list.length === 0;
    this.onChange();
  }

  add(point) {
    this.begun.push(point);
    if (this.begun.length === POINTS[this.tool]) {
      this.save([...this.list, this.begun].slice(-MAX_DRAWINGS));
    }
  }

  save(list) {
    this.list = list;
    remember(this.place, JSON.stringify(list));
    this.take(null);
  }

  /** With the line that is being drawn, up to the pointer. */
  shown(pointer) {
    return this.begun.length && pointer ? [...this.list, [...this.begun, pointer]] : this.list;
  }
}
