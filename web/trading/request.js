// Sends the pages' HTTP requests, each with a time limit.

import { explain } from './errors.js';

const TIMEOUT_MS = 12_000;

/** A failed request. Its message can be shown as it is. */
export class RequestError extends Error {
  /**
   * @param {number} status 0 if no response arrived.
   * @param {string} code
   * @param {string} [message]
   */
  constructor(status, code, message = explain({ status, code })) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/**
 * @typedef {object} Options
 * @property {string} [method]
 * @property {Record<string, string>} [headers]
 * @property {string} [body] JSON text.
 * @property {RequestCredentials} [credentials]
 * @property {number} [timeoutMs] Includes reading the response.
 * @property {(response: Response) => Promise<unknown>} [read] Reads a successful response; by default as JSON.
 * @property {(failure: import('./errors.js').Failure) => string} [describe] Words an error; by default by its code.
 */

/**
 * Sends a request once.
 *
 * @param {string} path
 * @param {Options} [options]
 * @returns {Promise<any>} rejects with a RequestError.
 */
export async function request(path, options = {}) {
  const { method, headers, body, credentials, read, timeoutMs = TIMEOUT_MS, describe = explain } = options;
  // Safari has AbortSignal.timeout only from version 16.
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), timeoutMs);
  let failure;
  try {
    const response = await fetch(path, {
      method,
      credentials,
      headers: { ...headers, ...(body && { 'Content-Type': 'application/json' }) },
      body: body || undefined,
      signal: controller.signal,
    });
    if (response.ok) {
      return await (read ? read(response) : response.json());
    }
    const { error } = await response.json();
    if (error?.spared_orders) {
      // A retry would only repeat this outcome of a mass cancel. Api.sweep deals with it.
      return error;
    }
    failure = { status: response.status, code: error?.code ?? 'UNKNOWN', message: error?.message };
  } catch {
    // A body that is not JSON was cut off or came from a proxy, so it says nothing about the outcome.
    failure = { status: 0, code: 'NO_ANSWER' };
  } finally {
    clearTimeout(timer);
  }
  throw new RequestError(failure.status, failure.code, describe(failure));
}
