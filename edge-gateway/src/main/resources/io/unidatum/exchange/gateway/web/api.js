// Requests to the exchange. One that changes something has a key by which the exchange knows it again, so it is sent
// anew until its true outcome is known: it has one effect.

import { t } from './texts.js';

const IN_DOUBT_MS = 20_000;
const REFUSED_MS = 4_000;
const PAUSE_MS = 400;

/** A signal that gives a request up. Safari has AbortSignal.timeout only from 16 on. */
export function within(milliseconds) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), milliseconds);
  return controller.signal;
}

export class ApiError extends Error {
  constructor(status, code, message) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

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
    for (;;) {
      try {
        return await this.once(method, path, content, key);
      } catch (error) {
        inDoubt ||= error.status === 0 || error.status === 504 || error.status === 502;
        const timeoutMs = inDoubt ? IN_DOUBT_MS : REFUSED_MS;
        if (!inDoubt && error.status !== 503) {
          throw error;
        }
        // Being turned away says nothing of the attempt before.
        const isShutOut = error.status === 401 || error.code === 'OTHER_SESSION';
        if (error.status !== 0 && error.status < 500 && !isShutOut) {
          throw error;
        }
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
        // Whoever has come in the meantime did not ask for this.
        if (isShutOut || Date.now() - started > timeoutMs || this.session.name !== whose) {
          throw inDoubt
            ? new ApiError(504, 'IN_DOUBT', t`The exchange did not respond in time. It may have executed your request: check your orders before you try again.`)
            : error;
        }
      }
    }
  }

  async once(method, path, content, idempotencyKey) {
    const headers = await this.session.headers(method, path, content, idempotencyKey);
    if (content) {
      headers['Content-Type'] = 'application/json';
    }
    if (idempotencyKey) {
      headers['Idempotency-Key'] = idempotencyKey;
    }
    let response;
    let json;
    try {
      response = await fetch(path, { method, headers, body: content || undefined, signal: within(12_000) });
      json = await response.json();
    } catch {
      throw new ApiError(0, 'NO_ANSWER', t`The exchange is not responding.`);
    }
    if (!response.ok) {
      throw new ApiError(response.status, json.error?.code ?? 'UNKNOWN', json.error?.message ?? `HTTP ${response.status}`);
    }
    return json;
  }
}
