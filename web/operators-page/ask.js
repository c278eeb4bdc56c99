// Asks the process behind this page.

import { sentence } from '../errors.js';
import { request } from '../request.js';

const TIMEOUT_MS = 40_000;

export function ask(method, path, body, timeoutMs = TIMEOUT_MS) {
  const silence = method === 'GET' ? 'No response. Trying again…' : 'No response. If this was a change, check the audit log before you repeat it.';
  // Operators need the process's own words, which name accounts, roles and limits.
  const describe = ({ status, message }) => (status === 0 ? silence : sentence(message || `HTTP ${status}`));
  return request(`/api/${path}`, { method, headers: { 'X-Operators-Page': '1' }, body: body && JSON.stringify(body), timeoutMs, describe });
}

/** Who is logged in; nobody has no name. */
export const me = { name: null, roles: [] };

export const seesCustomers = () => me.roles.includes('support') || me.roles.includes('treasury');
