// One WebSocket for all that changes. It notices within seconds that nobody is there, and connects anew by itself.

import { Moment, exchangeClock } from './clock.js';
import { Source } from './dom.js';

const PING_MS = 2_000;
const SILENCE_MS = 3_500;
const MAX_SILENCE_MS = 30_000;
const MAX_PAUSE_MS = 2_000;
const GREETING = 'greeting';

/** What an exchange answers that has not started yet, whole or in part. */
const LATER = ['STARTING', 'MARKET_DATA_UNAVAILABLE', 'SEQUENCE_NOT_REACHED', 'INTERNAL'];

export class Stream extends Source {
  state = 'connecting';
  since = new Date();
  wanted = new Map();
  pause = 0;
  /** How long the exchange may be silent, ms: a slow line needs more. */
  timeoutMs = SILENCE_MS;
  /** Whether the exchange knows who listens; until then there is market data only. */
  isGreeted = false;
  isSigned = false;

  constructor(session) {
    super();
    this.session = session;
    session.on('change', () => this.ready && (this.isSigned ? this.restart() : this.greet(this.socket)));
    setInterval(() => this.check(), PING_MS);
    addEventListener('online', () => this.connect());
    document.addEventListener('visibilitychange', () => document.hidden || this.check());
  }

  /** Subscribes now and after each reconnect, until the same name is given another subscription, or none. */
  want(name, subscription) {
    const old = this.wanted.get(name);
    if (old && this.ready) {
      this.send({ type: 'unsubscribe', ...old });
    }
    this.wanted.delete(name);
    if (subscription) {
      this.wanted.set(name, subscription);
      this.again(name);
    }
  }

  /** Asks for a new snapshot. */
  again(name) {
    const subscription = this.wanted.get(name);
    if (this.ready && subscription && (this.isGreeted || subscription.channel !== 'account')) {
      this.send({ type: 'subscribe', id: name, ...subscription });
    }
  }

  restart() {
    this.drop();
    this.pause = 0;
    this.connect();
  }

  connect() {
    if (this.socket) {
      return;
    }
    clearTimeout(this.timer);
    this.begun = new Moment();
    const socket = new WebSocket(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/api/v1/websocket`);
    this.socket = socket;
    this.asked = Date.now();
    this.heard = 0;
    socket.onmessage = (event) => {
      this.heard = Date.now();
      this.take(socket, JSON.parse(event.data));
    };
    socket.onclose = () => {
      if (this.socket === socket) {
        this.drop();
        this.pause = Math.min(MAX_PAUSE_MS, this.pause * 2 + 100);
        this.timer = setTimeout(() => this.connect(), this.pause * (0.5 + Math.random() / 2));
      }
    };
  }

  drop() {
    const socket = this.socket;
    this.socket = null;
    this.ready = false;
    this.isGreeted = false;
    this.isSigned = false;
    this.become('offline');
    socket?.close();
  }

  take(socket, message) {
    if (message.type === 'welcome') {
      this.timeoutMs = Math.max(SILENCE_MS, 2 * this.begun.ageMs);
      exchangeClock.observe(Date.parse(message.time), this.begun);
      this.welcome = message;
      this.ready = true;
      this.become('live');
      this.wanted.forEach((subscription, name) => this.again(name));
      this.tell('welcome', message);
      this.greet(socket);
    } else if (message.type === 'symbols') {
      this.tell('symbols', message);
    } else if (message.type === 'pong') {
      this.become(message.stale ? 'stale' : 'live');
    } else if (message.type === 'error') {
      if (LATER.includes(message.code)) {
        setTimeout(() => this.again(message.id), PING_MS);
      }
      if (message.id === GREETING && this.session.isNew) {
        setTimeout(() => this.socket === socket && this.restart(), PING_MS);
      }
      this.tell('error', message);
    } else if (message.channel) {
      this.tell(message.type, message);
    }
  }

  /** Says who listens, on the connection that there is. */
  async greet(socket) {
    this.isGreeted = false;
    const attempt = {};
    this.attempt = attempt;
    const isOver = () => this.socket !== socket || this.attempt !== attempt;
    try {
      await this.session.resume(this.welcome.development_mode);
      const greeting = isOver() ? null : await this.session.greeting(this.welcome.connection_id);
      if (isOver()) {
        return;
      }
      if (greeting) {
        this.isSigned = true;
        this.send({ id: GREETING, ...greeting });
      }
      this.isGreeted = true;
      this.pause = 0;
      this.wanted.forEach((subscription, name) => subscription.channel === 'account' && this.again(name));
    } catch {
      setTimeout(() => isOver() || this.greet(socket), PING_MS);
    }
  }

  /** Timers stand still in a page that is not looked at: what counts is whether the last question has been answered. */
  check() {
    if (!this.socket) {
      return;
    }
    if (this.asked > this.heard) {
      if (Date.now() - this.asked > this.timeoutMs) {
        this.timeoutMs = Math.min(MAX_SILENCE_MS, 2 * this.timeoutMs);
        this.restart();
      }
    } else if (this.ready) {
      this.asked = Date.now();
      this.send({ type: 'ping' });
    }
  }

  become(state) {
    if (this.state !== state) {
      this.state = state;
      this.since = new Date();
      this.tell('state');
    }
  }

  send(message) {
    this.socket.send(JSON.stringify(message));
  }
}
