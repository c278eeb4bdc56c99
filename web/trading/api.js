// Requests to the exchange. One that changes something has a key by which the exchange knows it again, so it is sent
// anew until its true outcome is known: it has one effect.

import { RequestError, request } from './request.js';

const IN_DOUBT_MS = 20_000;
const REFUSED_MS = 4_000;
const PAUSE_MS = 400;
const MAX_PAUSE_MS = 1_600;
/** Statuses after which the request may have been executed. */
const UNKNOWN = [0, 500, 502, 504];
/** Statuses that turn one attempt away for now, and say nothing about an earlier one. */
const BUSY = [408, 429, 503];
const SHUT_OUT = ['OTHER_SESSION', 'NOT_PERMITTED', 'ADDRESS_NOT_ALLOWED'];

export class Api {
  constructor(session) {
    this.session = session;
  }

  get(path) {
    return this.once('GET', path, '');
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

  async change(method, path, body) {
    const key = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
    const content = body === undefined ? '' : JSON.stringify(body);
    const started = Date.now();
    const whose = this.session.name;
    let inDoubt = false;
    for (let pauseMs = PAUSE_MS; ; pauseMs = Math.min(1.5 * pauseMs, MAX_PAUSE_MS)) {
      try {
        return await this.once(method, path, content, key);
      } catch (error) {
        inDoubt ||= UNKNOWN.includes(error.status);
        const timeoutMs = inDoubt ? IN_DOUBT_MS : REFUSED_MS;
        if (!inDoubt && error.status !== 503) {
          throw error;
        }
        // Being turned away says nothing of the attempt before.
        const isShutOut = error.status === 401 || SHUT_OUT.includes(error.code);
        if (error.status !== 0 && error.status < 500 && !BUSY.includes(error.status) && !isShutOut) {
          throw error;
        }
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
        // Whoever has come in the meantime did not ask for this.
        if (isShutOut || Date.now() - started > timeoutMs || this.session.name !== whose) {
          throw inDoubt ? new RequestError(504, 'IN_DOUBT') : error;
        }
      }
    }
  }

  async once(method, path, content, idempotencyKey) {
    const headers = await this.session.headers(method, path, content, idempotencyKey);
    if (idempotencyKey) {
      headers['Idempotency-Key'] = idempotencyKey;
    }
    return request(path, { method, headers, body: content });
  }
}
