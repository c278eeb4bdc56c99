// Asks for what concerns people, not markets: log-in, sign-up, passwords, keys.

import { request } from './request.js';
import { t } from './texts.js';

const TIMEOUT_MS = 15_000;

/** Says that a change is told by e-mail. A development exchange shows the message instead of sending it. */
export const mailNote = ({ message }) => (message ? t`This exchange is in development mode, so here is the e-mail: ${message}`
  : t`You will get an e-mail about this change.`);

/** Asks; `account` is that of whoever is logged in, and shows that this page asks and no other. */
export function people(method, path, body, account) {
  const headers = account ? { 'X-Session-Account': account } : {};
  return request(`/api/v1/people${path}`, { method, headers, body: body && JSON.stringify(body), timeoutMs: TIMEOUT_MS });
}
