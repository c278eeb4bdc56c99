// Requests to the exchange. One that changes something has a key by which the exchange knows it again, so it is sent
// anew until its true outcome is known: it has one effect.

import { Moment, exchangeClock } from './clock.js';
import { RequestError, request } from './request.js';
import { t } from './texts.js';

const ORDERS = '/api/v1/orders';
const PAYMENTS = ['/api/v1/account/withdrawals', '/api/v1/account/transfers'];
/** The exchange executes an order for this long after its timestamp. */
const VALID_MS = 10_000;
/** The exchange remembers a key for 25 s, so the last attempt must have expired by then. */
const RETRY_MS = 14_000;
const REFUSED_MS = 4_000;
const PAUSE_MS = 400;
const MAX_PAUSE_MS = 1_600;
/** Statuses after which the request may have been executed. */
const UNKNOWN = [0, 500, 502, 504];
/** Statuses that turn one attempt away for now, and say nothing about an earlier one. */
const BUSY = [408, 429, 503];
const SHUT_OUT = ['OTHER_SESSION', 'NOT_PERMITTED', 'ADDRESS_NOT_ALLOWED'];
const EXPIRED = 'EXPIRED_COMMAND';
/** Codes of an attempt that came too late, or carried a wrong time. */
const UNTIMELY = [EXPIRED, 'STALE_TIMESTAMP'];

/** Fails a mass cancel that has left orders open. */
function unlessSpared(outcome) {
  if (outcome.spared_orders) {
    const message = t`Orders cancelled: ${outcome.cancelled_orders}. Still open: ${outcome.spared_orders}. Cancel them again.`;
    throw new RequestError(401, 'STALE_TIMESTAMP', message);
  }
  return outcome;
}

export class Api {
  massCancels = new Set();

  constructor(session) {
    this.session = session;
  }

  get(path) {
    return this.query('GET', path, '');
  }

  /** Asks what an order would do, without placing it. */
  preview(order) {
    return this.query('POST', `${ORDERS}/test`, JSON.stringify(order));
  }

  query(method, path, content) {
    return this.once(method, path, content).catch((error) => {
      if (!UNTIMELY.includes(error.code)) {
        throw error;
      }
      exchangeClock.distrust();
      return this.once(method, path, content);
    });
  }

  post(path, body) {
    return this.change('POST', path, body);
  }

  put(path, body) {
    return this.change('PUT', path, body);
  }

  delete(path) {
    return this.change('DELETE', path);
  }

  /** Cancels all orders in a market. */
  cancelAll(symbol) {
    const cancel = { symbol, outcome: this.sweep(`${ORDERS}?symbol=${symbol.replace('/', '-')}`).then(unlessSpared) };
    this.massCancels.add(cancel);
    return cancel.outcome.finally(() => this.massCancels.delete(cancel));
  }

  /** A timely mass cancel that has spared orders carried a wrong time, so it is sent again with a corrected one. */
  async sweep(path) {
    const asked = new Moment();
    const whose = this.session.name;
    const first = await this.delete(path);
    if (!first.spared_orders || asked.ageMs >= VALID_MS || this.session.name !== whose) {
      return first;
    }
    exchangeClock.distrust();
    const second = await this.delete(path);
    return { ...second, cancelled_orders: first.cancelled_orders + second.cancelled_orders };
  }

  async change(method, path, body) {
    const key = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
    const content = body === undefined ? '' : JSON.stringify(body);
    const asked = new Moment();
    const whose = this.session.name;
    const isCancel = method === 'DELETE' && path.startsWith(ORDERS);
    if (method === 'POST' && path.startsWith(ORDERS)) {
      await this.awaitMassCancels(body.symbol, asked, whose);
    }
    let stamped = asked;
    let inDoubt = false;
    for (let pauseMs = PAUSE_MS; ; pauseMs = Math.min(1.5 * pauseMs, MAX_PAUSE_MS)) {
      try {
        return await this.once(method, path, content, key, stamped);
      } catch (error) {
        inDoubt ||= UNKNOWN.includes(error.status);
        const isUntimely = UNTIMELY.includes(error.code);
        const wasLate = isUntimely && stamped.ageMs >= VALID_MS;
        if (isUntimely) {
          exchangeClock.distrust();
        }
        // Being turned away says nothing of the attempt before.
        const isShutOut = !isUntimely && (error.status === 401 || SHUT_OUT.includes(error.code));
        const isUnsettled = error.status === 0 || error.status >= 500 || BUSY.includes(error.status) || isShutOut;
        if (!isUntimely && !(inDoubt ? isUnsettled : error.status === 503)) {
          // A refused payment leaves its key unused, so the attempt before may still be executed.
          throw inDoubt && PAYMENTS.includes(path) ? new RequestError(504, 'IN_DOUBT') : error;
        }
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
        // With its first time, a late cancel spares the orders placed after it.
        if (!isCancel) {
          stamped = new Moment();
        }
        // Whoever has come in the meantime did not ask for this.
        if (isShutOut || asked.ageMs > (inDoubt || isCancel ? RETRY_MS : REFUSED_MS) || this.session.name !== whose) {
          throw inDoubt ? new RequestError(504, 'IN_DOUBT') : wasLate ? new RequestError(503, EXPIRED) : error;
        }
      }
    }
  }

  /** An order waits for the mass cancels before it, because their retries would cancel it too. */
  async awaitMassCancels(symbol, asked, whose) {
    await Promise.allSettled([...this.massCancels].filter((cancel) => cancel.symbol === symbol).map(({ outcome }) => outcome));
    if (asked.ageMs >= VALID_MS || this.session.name !== whose) {
      throw new RequestError(503, EXPIRED);
    }
  }

  /** A change carries the time of the moment `stamped`, from which the exchange counts its deadline. */
  async once(method, path, content, idempotencyKey, stamped) {
    const whose = this.session.name;
    const timestamp = stamped && (await exchangeClock.timestamp(stamped));
    if (this.session.name !== whose) {
      throw new RequestError(403, 'OTHER_SESSION');
    }
    const headers = await this.session.headers(method, path, content, idempotencyKey, timestamp);
    if (idempotencyKey) {
      Object.assign(headers, { 'Idempotency-Key': idempotencyKey, 'X-Client-Time': String(timestamp) });
    }
    return request(path, { method, headers, body: content });
  }
}
