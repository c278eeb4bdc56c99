// Candles with one's own trading on them, or the depth of the book.

import { INTERVALS, Candles, columns } from '../candles.js';
import { Drawings } from '../chart/drawings.js';
import { INDICATORS } from '../chart/indicators.js';
import { isLine } from '../chart/line.js';
import { Marks } from '../chart/marks.js';
import { RECENT_MINUTES, STANDARD_INTERVAL, simulatedInterval } from '../chart/opening-interval.js';
import { candleOptions, depthData, depthOptions, priceShare, rounded, startOf } from '../chart/options.js';
import { paint } from '../chart/paint.js';
import { show, text } from '../decimal.js';
import { Part, h, write } from '../dom.js';
import { iconButton } from '../icons.js';
import { dialog } from '../dialog.js';
import { listingNotice } from '../market-state.js';
import { recall, recallJson, remember } from '../store.js';
import { t } from '../texts.js';

const AT_HAND = ['1s', '1m', '5m', '15m', '1h', '4h', '1d'];
const DEPTH = 'Depth';
const CHOICE = 'chart';
const VOLUME = 'volume';
const CANDLE_PX = 8;
const FEW = 40;
const FEWEST = 15;
const MOST = 500;
const DRAG_PX = 4;
const KEY_STEP_PX = 8;

export class PriceChart extends Part {
  /** Candles between the newest and the right edge. */
  back = 0;
  /** How much more than the candles' range of prices is shown. */
  stretch = 1;
  fingers = new Map();

  build() {
    const { market, account } = this;
    this.chosen = recallJson('indicators', [VOLUME]);
    this.drawings = new Drawings(() => this.later());
    this.marks = new Marks(this, { y: (price) => this.chart.valToPos(price, 'y'), price: (y) => this.chart.posToVal(y, 'y'),
      height: () => (this.chart.bbox.height / devicePixelRatio) * priceShare(this.scene) });
    this.legend = h('p', { class: 'legend', dir: 'auto' });
    this.canvas = h('div', { class: 'canvas', role: 'img', 'aria-label': t`Chart`, tabindex: 0 });
    this.tag = h('span', { class: 'tag pointer', hidden: true });
    this.marks.element.append(this.tag);
    this.invitation = [h('strong', {}, t`No trades yet.`), h('span', {}, t`The chart starts with the first one.`),
      h('button', { type: 'button', onclick: () => market.tell('invite') }, t`Place the first order`)];
    this.notice = h('strong');
    this.empty = h('div', { class: 'empty invitation' }, this.notice, ...this.invitation);
    this.append(this.toolbar(), h('div', { class: 'plot', dir: 'ltr' }, this.legend, h('div', { class: 'stage' }, this.canvas, this.marks.element, this.empty)));
    this.listen();
    market.on('book', () => {
      this.classList.toggle('old', !market.isLive);
      if (this.kind === DEPTH) {
        this.later();
      }
    });
    market.on('symbol', () => {
      this.drawings.open(market.symbol);
      this.marks.chooseOrders();
      this.display(this.kind);
      this.suggestInterval();
    });
    this.stream.on('welcome', () => this.suggestInterval());
    market.on('terms', () => this.reset());
    this.watch(market, 'symbols');
    market.on('trades', (fresh) => {
      this.candles?.add([...fresh].reverse());
      this.later();
    });
    account.on('change', () => {
      this.marks.chooseOrders();
      this.later();
    });
    this.session.on('change', () => this.marks.closeOffer());
    this.stream.on('candles', (message) => this.take(message));
    this.watch(this.holdings, 'change');
    this.watch(this.alerts, 'change');
    addEventListener('theme', () => this.reset());
    new ResizeObserver(() => this.fit()).observe(this.canvas);
    this.display(recall(CHOICE));
  }

  toolbar() {
    const choice = (kind, name = kind) => h('button', { type: 'button', 'data-kind': kind, onclick: () => this.choose(kind) }, name);
    this.interval = h('select', { class: 'more', 'aria-label': t`Interval`, onchange: ({ target }) => this.choose(target.value) },
      ...Object.keys(INTERVALS).map((name) => h('option', {}, name)));
    this.other = h('button', { type: 'button', 'aria-pressed': 'true' });
    this.choices = h('div', { class: 'choices intervals', role: 'group', 'aria-label': t`Chart type` },
      ...AT_HAND.map((kind) => choice(kind)), this.other, this.interval, choice(DEPTH, t`Depth`));
    this.full = iconButton('full', t`Full screen`, () => this.enlarge(!this.classList.contains('full')), { 'aria-pressed': 'false' });
    document.addEventListener('fullscreenchange', () => document.fullscreenElement || this.enlarge(false));
    return h('div', { class: 'title' }, this.choices, h('div', { class: 'choices' },
      h('button', { type: 'button', id: 'indicators', 'aria-haspopup': 'dialog', onclick: () => this.askIndicators() }, t`Indicators`),
      this.drawings.element, this.full));
  }

  /** The whole page goes to the full screen, so that questions and notices are seen; iPhones only fill the window. */
  enlarge(isFull) {
    this.classList.toggle('full', isFull);
    this.full.setAttribute('aria-pressed', String(isFull));
    (isFull ? document.documentElement.requestFullscreen?.() : document.fullscreenElement && document.exitFullscreen())?.catch(() => undefined);
  }

  askIndicators() {
    const toggle = ({ target }) => {
      this.chosen = target.checked ? [...this.chosen, target.name] : this.chosen.filter((name) => name !== target.name);
      remember('indicators', JSON.stringify(this.chosen));
      this.later();
    };
    dialog(t`Indicators`, h('div', {}, ...[VOLUME, ...Object.keys(INDICATORS)].map((name) => h('label', { class: 'check' },
      h('input', { type: 'checkbox', name, checked: this.chosen.includes(name), onchange: toggle }), name === VOLUME ? t`Volume` : name))));
  }

  choose(kind) {
    remember(CHOICE, kind);
    this.display(kind);
  }

  async suggestInterval() {
    const { symbol } = this.market;
    if (!symbol || !this.stream.welcome?.simulated_traders || recall(CHOICE)) {
      return;
    }
    const { candles } = await this.api.get(`/api/v1/candles?symbol=${symbol.replace('/', '-')}&interval=1m&limit=${RECENT_MINUTES}`)
      .catch(() => ({ candles: [] }));
    const interval = simulatedInterval(candles);
    if (symbol === this.market.symbol && !recall(CHOICE) && interval !== this.kind) {
      this.display(interval);
    }
  }

  display(kind) {
    this.kind = INTERVALS[kind] || kind === DEPTH ? kind : STANDARD_INTERVAL;
    this.choices.querySelectorAll('[data-kind]').forEach((button) => button.setAttribute('aria-pressed', String(button.dataset.kind === this.kind)));
    this.interval.value = this.kind;
    this.other.hidden = [...AT_HAND, DEPTH].includes(this.kind);
    write(this.other, this.kind);
    this.back = 0;
    this.stretch = 1;
    this.isLine = false;
    this.reset();
    const { symbol } = this.market;
    const isWanted = this.kind !== DEPTH && symbol;
    this.candles = isWanted ? new Candles(this.api, symbol, this.kind) : null;
    this.stream.want('candles', isWanted ? { channel: 'candles', symbol, interval: this.kind } : null);
    if (isWanted) {
      this.standIn(this.candles, symbol);
    }
  }

  async standIn(candles, symbol) {
    const { trades } = await this.api.get(`/api/v1/market/${symbol.replace('/', '-')}/trades?limit=500`).catch(() => ({ trades: [] }));
    candles.add([...trades].reverse());
    this.later();
  }

  async take(message) {
    const { candles } = this;
    if (candles?.isFor(message)) {
      const taken = candles.take(message);
      this.later();
      await taken;
      this.later();
    }
  }

  /** The chart is made anew where its colours or its kind change. */
  reset() {
    this.marks.closeOffer();
    this.chart?.destroy();
    this.chart = null;
    this.later();
  }

  fit() {
    const { clientWidth: width, clientHeight: height } = this.canvas;
    if (width && height) {
      this.chart?.setSize({ width, height });
    }
    this.later();
  }

  draw() {
    const { market, canvas } = this;
    const isDepth = this.kind === DEPTH;
    this.list = isDepth ? [] : this.candles?.list ?? [];
    const data = isDepth ? depthData(market.book) : this.compose();
    this.empty.hidden = data[0].length > 0 || !market.book.isPresent || !market.areTradesLoaded || market.trades.length > 0;
    write(this.notice, listingNotice(market.terms));
    this.invitation.forEach((element) => (element.hidden = Boolean(this.notice.textContent)));
    this.marks.element.hidden = isDepth || data[0].length === 0;
    if (!data[0].length || !canvas.clientHeight) {
      this.chart?.destroy();
      this.chart = null;
      this.writeLegend([]);
      return;
    }
    if (!this.chart) {
      const size = { width: canvas.clientWidth, height: canvas.clientHeight };
      const options = isDepth ? depthOptions(size, market.terms) : candleOptions(size, () => this.scene);
      const draw = (chart) => {
        paint(chart, this.scene);
        this.marks.draw(this.scene.marks);
      };
      this.chart = new uPlot({ ...options, hooks: { draw: isDepth ? [] : [draw], setCursor: [() => this.say()] } }, data, canvas);
    }
    this.chart.setData(data);
    this.say();
  }

  /** Decides what is painted; gives the columns that the axes are made from. */
  compose() {
    const all = columns(this.list);
    const seconds = INTERVALS[this.kind];
    this.shown ??= this.canvas.clientWidth ? Math.max(FEW, Math.round(this.canvas.clientWidth / CANDLE_PX)) : undefined;
    // A young chart of seconds is stretched over the whole width, because it grows while one looks.
    this.count = Math.min(this.shown ?? FEW, Math.max(seconds === 1 ? FEWEST : FEW, this.list.length + 6));
    // The newest candle stays at the right, unless one looks back.
    const end = all.times.at(-1) + seconds * (4 - Math.round(this.back));
    this.isLine = this.list.length > 0 && isLine(all, seconds, this.isLine);
    this.scene = { columns: all, seconds, isLine: this.isLine, span: [end - seconds * this.count, end], stretch: this.stretch, decimals: this.market.terms?.priceDecimals,
      tick: Number(this.market.terms?.tick_size),
      marks: this.list.length ? this.marks.list(this.list.at(-1)) : [],
      hasVolume: this.chosen.includes(VOLUME), fills: this.holdings.fills, drawings: this.drawings.shown(this.point()),
      indicators: Object.entries(INDICATORS).filter(([name]) => this.chosen.includes(name)).map(([name, kind]) => ({ name, ...kind, ...kind.of(all) })) };
    return [all.times, all.high, all.low];
  }

  /** Time and price at the crosshair; null if it is not among the prices. */
  point() {
    const { left, top } = this.chart?.cursor ?? {};
    return this.kind !== DEPTH && top >= 0 && top <= this.marks.scale.height()
      ? { time: this.chart.posToVal(left, 'x'), price: this.chart.posToVal(top, 'y') } : null;
  }

  listen() {
    const on = (name, handler) => this.canvas.addEventListener(name, (event) => this.chart && this.kind !== DEPTH && handler(event), { passive: false });
    on('wheel', (event) => this.wheel(event));
    on('keydown', (event) => this.key(event));
    on('pointerdown', (event) => {
      this.fingers.set(event.pointerId, event);
      this.travelled = this.fingers.size > 1 ? Infinity : 0;
    });
    on('pointermove', (event) => this.drag(event));
    ['pointerup', 'pointercancel'].forEach((name) => addEventListener(name, (event) => this.fingers.delete(event.pointerId)));
    on('pointerup', ({ clientX, clientY, button, pointerId, target }) => {
      const { left, top } = this.chart.over.getBoundingClientRect();
      if (button === 0 && this.fingers.has(pointerId) && this.travelled < DRAG_PX && target === this.chart.over) {
        this.chart.setCursor({ left: clientX - left, top: clientY - top });
        this.pick();
      }
    });
    this.addEventListener('keydown', ({ key, target }) => {
      if (key === 'Escape' && !target.matches('input')) {
        this.drawings.take(null);
        this.enlarge(false);
      }
    });
  }

  /** One finger moves the candles, or stretches the axis of prices; two zoom. */
  drag(event) {
    const before = this.fingers.get(event.pointerId);
    const other = [...this.fingers.values()].find(({ pointerId }) => pointerId !== event.pointerId);
    if (!before) {
      return this.drawings.begun.length && this.later();
    }
    const [right, down] = [event.clientX - before.clientX, event.clientY - before.clientY];
    this.fingers.set(event.pointerId, event);
    this.travelled += Math.abs(right) + Math.abs(down);
    if (other) {
      return this.zoom((Math.abs(before.clientX - other.clientX) + 1) / (Math.abs(event.clientX - other.clientX) + 1));
    }
    return event.target === this.chart.over ? this.move((right * this.count) / this.chart.over.clientWidth) : this.widen(1 + down / 100);
  }

  /** A click draws, or offers an order at its price. */
  pick() {
    const point = this.point();
    if (point && this.drawings.tool) {
      this.drawings.add(point);
    } else if (!this.marks.closeOffer() && point && this.session.isOpen) {
      this.marks.offer(this.chart.cursor.left, this.chart.cursor.top, this.market.ticker?.last_price ?? this.list.at(-1).close);
    }
  }

  move(candles) {
    const known = this.list.length;
    this.back = Math.min(Math.max(0, known - FEWEST), Math.max(0, this.back + candles));
    this.later();
    if (this.back + this.shown > known) {
      this.candles?.older().then(() => this.later());
    }
  }

  zoom(factor) {
    this.shown = Math.min(MOST, Math.max(FEWEST, this.count * factor));
    this.move(0);
  }

  widen(factor) {
    this.stretch = Math.min(1_000, Math.max(1, this.stretch * factor));
    this.later();
  }

  /** Where the page itself is longer than the screen, the wheel moves that, and zooms with Ctrl or two fingers. */
  wheel(event) {
    const { scrollHeight, clientHeight } = document.scrollingElement;
    if (event.ctrlKey || scrollHeight <= clientHeight) {
      event.preventDefault();
      this[event.target === this.chart.over ? 'zoom' : 'widen'](event.deltaY > 0 ? 1.15 : 0.87);
    }
  }

  key(event) {
    const { chart } = this;
    const height = this.marks.scale.height();
    const aim = (by) => chart.setCursor({ left: chart.over.clientWidth / 2,
      top: Math.min(height, Math.max(0, (chart.cursor.top < 0 ? height / 2 : chart.cursor.top) + by)) });
    const act = { ArrowLeft: () => this.move(5), ArrowRight: () => this.move(-5), '+': () => this.zoom(0.8), '-': () => this.zoom(1.25),
      ArrowUp: () => aim(-KEY_STEP_PX), ArrowDown: () => aim(KEY_STEP_PX), PageUp: () => this.widen(0.8), PageDown: () => this.widen(1.25),
      Enter: () => this.pick() }[event.key];
    if (act) {
      event.preventDefault();
      act();
    }
  }

  /** Each fact is an element, so that a narrow chart can arrange them in a grid above the candles. */
  writeLegend(facts, indicators = []) {
    const said = [...facts, ...indicators].join();
    if (said !== this.said) {
      this.said = said;
      this.legend.replaceChildren(...facts.flatMap((fact) => [h('span', {}, fact), '  ']), h('span', { class: 'indicators' }, indicators.join('  ')));
    }
  }

  /** What is under the pointer, or the last candle, in words. */
  say() {
    if (!this.chart) {
      return;
    }
    const { symbol, terms } = this.market;
    const { cursor, data } = this.chart;
    if (this.kind === DEPTH) {
      const at = (column) => data[column][cursor.idx];
      this.writeLegend(at(0) ? [`${t`Price`} ${rounded(at(0), terms.priceDecimals)}`, `${t`Total`} ${rounded(at(1) ?? at(2), 4)} ${terms.base}`] : []);
      this.canvas.setAttribute('aria-label', t`Market depth of ${symbol}`);
      return;
    }
    this.tag.hidden = !this.point();
    if (!this.tag.hidden) {
      this.tag.style.top = `${cursor.top}px`;
      write(this.tag, show(text(this.marks.priceAt(cursor.top)), terms.priceDecimals));
    }
    const index = cursor.idx ?? this.list.length - 1;
    const candle = this.list[index];
    if (candle) {
      const price = (name) => show(candle[name], terms.priceDecimals);
      const values = this.scene.indicators.map(({ name, lines: [line], range }) => `${name} ${rounded(line[index], range ? 1 : terms.priceDecimals)}`);
      this.writeLegend([startOf(candle, this.scene.seconds), t`Open ${price('open')}`, t`High ${price('high')}`, t`Low ${price('low')}`,
        t`Close ${price('close')}`, `${t`Volume`} ${show(candle.volume)}`], values);
      this.canvas.setAttribute('aria-label', `${t`Candles of ${symbol}, ${this.kind}.`} ${this.legend.textContent}`);
    }
  }
}
