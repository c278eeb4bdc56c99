// What waits for a decision: requests for a second person, held items, checks, money in closed accounts, and what support and customers have asked for.

import { h, notify } from '../dom.js';
import { form } from '../forms.js';
import { dialog } from '../dialog.js';
import { commandOf, complete, effectOf, offer } from './actions.js';
import { ask, me, seesCustomers } from './ask.js';
import { askWithProgress } from './import-progress.js';
import { importReview } from './import-review.js';
import { live, refresh } from './live.js';
import { accountLink, ageOf, amount, button, capital, checkSubject, facts, hint, label, linked, menu, table, timeOf } from './table.js';
import { plain } from './words.js';

const KINDS = { 'second-factor': 'Reset the second factor', email: 'Change the e-mail address', close: 'Close the account' };

async function decide(what, request) {
  const isImport = what === 'approve' && request.command.startsWith('exchange admin import ');
  const shown = isImport && await ask('POST', 'actions/show-waiting', { id: request.id }).catch((error) => notify(plain(error.message), 'error'));
  if (isImport && !shown) {
    return;
  }
  const effect = shown ? [...effectOf(shown.effect.split('\n')[0]), ...importReview(shown.review, shown.owners)] : effectOf(request.effect);
  const send = async (fields, element) => {
    const [path, body] = [`actions/${what}`, { id: request.id }];
    const { result } = await (isImport ? askWithProgress(element, path, body) : ask('POST', path, body)).finally(refresh);
    box.close();
    if (result?.includes('\n')) {
      // Something to keep, such as a link or a secret.
      dialog('Done', h('pre', { id: 'result' }, complete(result)));
    } else {
      notify(plain(result ?? 'Rejected.'), 'done');
    }
  };
  const box = dialog(`Approval ${request.id}`, form(what === 'approve' ? 'Approve and execute' : 'Reject', send, ...effect,
    facts('sums', [['Requested by', `${request.person}, ${timeOf(request.time)}`], ['Reason', request.reason], ['Needs a second person', request.second]]),
    commandOf(request.command)));
}

/** A row with the decisions at its end, each named after what it decides on. */
function entry(key, what, about, ...items) {
  const buttons = items.filter(Boolean).map((item) => button({ ...item, id: `${item.id}-${key}`.replace(/[^\w-]/g, '') }, 'small'));
  buttons.forEach((each) => each.setAttribute('aria-label', `${each.textContent} ${key.replace('-', ' ')}`));
  return h('li', {}, h('div', {}, h('strong', {}, what), hint(about)), h('div', { class: 'buttons' }, ...buttons));
}

function approval(request) {
  const isOwn = request.person === me.name;
  const may = me.roles.includes(request.role);
  const needs = request.ended ? 'its author has lost the role. If the bank has paid, mark it as paid yourself; if not, reject this'
    : `needs ${isOwn ? 'another person' : 'somebody'} with the role ${request.role}`;
  return entry(`approval-${request.id}`, linked(plain(request.effect.split('\n')[0])), `${request.person}, ${ageOf(request.time)}: ${request.reason} · ${needs}`,
    may && !isOwn && !request.ended && { id: 'approve', text: 'Approve', run: () => decide('approve', request) },
    (may || isOwn) && { id: 'reject', text: isOwn ? 'Take back' : 'Reject', run: () => decide('refuse', request) });
}

export const verdicts = ({ what, which, state }) => (state !== 'waiting' ? []
  : ['Accept', 'Refuse'].map((text) => offer(text, 'checks', { WHAT: what, WHICH: which, [`--${text.toLowerCase()}`]: 'true' })));

const decisions = (row) => (row.result ? [] : [!row.approved_by && offer('Approve', 'people approve', { REQUEST: row.id }), offer('Reject', 'people reject', { REQUEST: row.id })]);

const check = (row) => entry(`${row.what}-${row.which}`, `${row.what === 'customer' ? 'New customer' : capital(row.what)} ${row.what === 'deposit' ? '' : row.which}`,
  checkSubject(row.about || 'Waits for your check.'), ...verdicts(row));

const wish = (row) => entry(`wish-${row.id}`, linked(`${KINDS[row.kind]} of account ${row.account}${row.email ? ` to ${row.email}` : ''}`), `${row.asked_by}: ${row.reason}`, ...decisions(row));

function heldItem({ number, kind, subject, reason, detail }) {
  const values = { ITEM: String(number) };
  const isPause = kind === 'PAUSE';
  return entry(`held-${number}`, linked(`Held: ${subject}`), `${capital(reason)}: ${detail}`,
    offer(isPause ? 'Resume' : 'Release', 'held release', values), !isPause && offer('Reject', 'held reject', values));
}

const stranded = (row) => entry(`closed-${row.account}-${row.asset}`, linked(`Money in the closed account ${row.account}`),
  `${amount(row.amount, row.asset)} must be returned to its owner.`);

const list = (entries) => entries.length > 0 && h('ul', { class: 'entries' }, ...entries);

export const approvals = () => live('approvals', (requests) => list(requests.map(approval)));

export const checks = () => seesCustomers() && live('checks', (answer) => list([...answer.held.map(heldItem),
  ...answer['closed-funds'].map(stranded),
  ...answer.checks.filter(({ state }) => state === 'waiting').map(check),
  ...answer['open-requests'].filter((row) => !row.approved_by).map(wish)]));

const stateOf = (row) => row.result ?? (row.blocked ? [label('held up', 'warn'), hint('While account ', accountLink(row.blocked), ' is blocked.')]
  : label(row.approved_by ? 'approved' : 'waiting'));

export const requests = (rows) => table('Requests of support and customers', ['What', 'Account', 'State', 'Requested by', 'Approved by', 'Takes effect', 'Reason', ''], rows.map((row) => [
  KINDS[row.kind], accountLink(row.account), stateOf(row), row.asked_by, row.approved_by, timeOf(row.effective), row.reason,
  menu(`request ${row.id}`, ...decisions(row))]));
