// The page of the proof of reserves: fetches or opens a proof, has verify.js check it, and shows what it proves.

import { Api } from '../api.js';
import { show, showIn, text, units } from '../decimal.js';
import { h } from '../dom.js';
import { request } from '../request.js';
import { Session } from '../session.js';
import { locale, t } from '../texts.js';
import { coverageOf } from '../reserve-coverage.js';
import { countedBalances, readStatement } from './verify.js';

const OLD_MS = 10 * 60_000;
/** The next statement may have come in between, and a gateway keeps the last one for a second. */
const RETRY_MS = 1_100;
const find = (id) => document.getElementById(id);
const session = new Session();
const customer = new Api(session);
/** Without cookies, so that the exchange cannot tell whom it shows a statement. */
const published = (query = '') => request(`/api/v1/proof${query}`, { credentials: 'omit' });

const figure = (value, asset) => showIn(text(value), asset);
const remark = (words) => h('p', { class: 'remark' }, words);
const table = (label, names, rows) => h('div', { class: 'scroll', tabindex: 0, role: 'group', 'aria-label': label },
  h('table', {}, h('thead', {}, h('tr', {}, ...names.map((name) => h('th', { scope: 'col' }, name)))),
    h('tbody', {}, ...rows.map((row) => h('tr', {}, ...row.map((cell) => h('td', {}, cell)))))));
const details = (title, ...children) => h('details', {}, h('summary', {}, title), h('div', {}, ...children));

/** What is being checked, so that it can be checked again with another key. */
let load;
let runs = 0;

/** The balances of the account and of its sub-accounts. */
async function presentBalances() {
  const [balance, info] = await Promise.all([customer.get('/api/v1/account/balance'), customer.get('/api/v1/account/info')]);
  const isSubAccount = Boolean(info.sub_account_name);
  const { sub_accounts: subAccounts = [] } = isSubAccount ? {} : await customer.get('/api/v1/account/sub-accounts');
  return { ...balance, isSubAccount, subAccounts };
}

async function newest(isRetry = false) {
  await session.resume(new URLSearchParams(location.search).has('account')).catch(() => undefined);
  if (!session.isOpen) {
    return { common: await published() };
  }
  // First and without a number: the exchange must not choose a statement for whoever asks.
  const common = await published();
  const [proof, now] = await Promise.all([customer.get('/api/v1/account/proof?firm=true'), presentBalances()]);
  if (proof.statement === common.statement || isRetry) {
    return { proof, common, now };
  }
  await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  return newest(true);
}

async function readProof(file) {
  const proof = await new Response(file).json().catch(() => null);
  if (typeof proof?.statement !== 'string') {
    throw new Error(t`this file is not a saved proof`);
  }
  return proof;
}

/** A saved proof is worth most when the exchange no longer answers. */
async function saved(file) {
  const proof = await readProof(file);
  return { proof, common: await published(`?number=${Number(proof.number)}`).catch(() => null) };
}

function coverageLabel({ signed, unsigned, percent, isShort }) {
  if (percent === null) {
    return '–';
  }
  return h('span', { class: `label ${isShort ? 'warn' : 'good'}` }, signed + unsigned === 0n ? t`None shown` : `${show(percent.toFixed(2))} %`);
}

function shortfall(statement, common) {
  const short = common?.reserves ? coverageOf(statement.roots, common.reserves).filter(({ isShort }) => isShort) : [];
  const assets = new Intl.ListFormat(locale).format(short.map(({ asset }) => asset));
  return assets && t`The reserves shown do not cover ${assets}`;
}

function totals(statement, { statement: signed, signature }, common) {
  const reserves = common?.reserves;
  const held = (amount, asset) => (amount > 0n ? figure(amount, asset) : '–');
  return [
    table(t`Coverage`, [t`Asset`, t`Coverage`, t`Owed to all accounts`, t`Claimed, at addresses that signed`, t`Claimed, at others`],
      coverageOf(statement.roots, reserves ?? []).map((each) => [each.asset, reserves ? coverageLabel(each) : '–',
        figure(each.owed, each.asset), held(each.signed, each.asset), held(each.unsigned, each.asset)])),
    remark([t`Statement ${statement.number} of ${new Date(statement.time).toLocaleString(locale)}, at sequence ${statement.sequence}.`, find('key').value
      ? t`It is signed with the key that you entered.` : t`It names its own key, ${statement.key}: enter the key below to be sure who signed it.`].join(' ')),
    remark(reserves ? t`The amounts of the reserves are the exchange's claim: look them up on their networks. Money at a bank or a custodian is not shown.` : t`Reserves are shown for the newest statement only.`),
    ...(common?.unreachable_networks ?? []).map((network) => remark(t`The exchange could not read its reserves on ${network}.`)),
    details(t`Signed statement`, h('pre', {}, `${signed}\n${signature}`)),
    ...(reserves?.length ? [details(t`Addresses and their signatures`, h('pre', {}, common.reserves_message), ...reserves.map((each) =>
      h('pre', {}, [t`${showIn(each.amount, each.asset)} ${each.asset} on ${each.network}, block ${each.height}`, each.transaction_id ?? each.address, each.signature ?? t`no signature`].join('\n'))))] : []),
  ];
}

/** Compares one account. If the proof leaves it out, nothing of it is counted. */
async function compare(statement, account, proofs, balances) {
  const [proof, now] = [proofs, balances].map((list) => list?.find((each) => each.account === account));
  const counted = proof ? await countedBalances(proof, statement) : new Map();
  const present = new Map((now?.balances ?? []).map((each) => [each.asset, units(each.total)]).filter(([, total]) => total !== 0n));
  const rows = [...new Set([...counted.keys(), ...present.keys()])].map((asset) => [asset, counted.get(asset) ?? 0n, present.get(asset) ?? 0n]);
  const title = [t`Account ${account}`, now?.name].filter(Boolean).join(' · ');
  const figures = rows.length === 0 ? remark(t`No funds`) : table(title, [t`Asset`, t`Counted in the total`, ...(balances ? [t`Your balance now`] : [])],
    rows.map(([asset, then, total]) => [asset, figure(then, asset), ...(balances ? [figure(total, asset)] : [])]));
  return { isEqual: rows.every(([, then, total]) => then === total), parts: [h('h3', {}, title), figures] };
}

/** A proof says what is counted. Only the customer knows whether that is all. */
async function own(statement, proof, now) {
  if (!proof) {
    return { tone: '', words: t`The statement has a valid signature`, parts: [remark(t`Log in on the trading page, or open a saved proof below.`)] };
  }
  if (now && now.account !== proof.account) {
    throw new Error(t`it is for another account`);
  }
  const proofs = [proof, ...proof.sub_accounts ?? []];
  const balances = now && [now, ...now.subAccounts];
  const accounts = [...new Set([...proofs, ...balances ?? []].map(({ account }) => account))];
  const results = await Promise.all(accounts.map((account) => compare(statement, account, proofs, balances)));
  const parts = [...results.flatMap((result) => result.parts), remark(t`Balances include what open orders and withdrawals hold.`)];
  if (!now) {
    return { tone: 'good', words: t`The proof is valid. Compare its account and balances with your records`, parts };
  }
  const words = now.isSubAccount ? t`This sub-account’s balances are counted in full` : t`Your balances are counted in full`;
  return results.every(({ isEqual }) => isEqual) ? { tone: 'good', words, parts }
    : { tone: 'warn', words: t`The proof is valid, but your balances differ from it. If they have just changed, check again in a minute`, parts };
}

async function judge({ proof, common, now }) {
  try {
    const statement = await readStatement(proof ?? common, find('key').value.trim().toLowerCase());
    if (proof && common && proof.statement !== common.statement) {
      return { tone: 'stop', words: now ? t`The published statement differs from yours`
        : t`The history was replaced: another statement is published under this number. Keep your proof` };
    }
    const result = await own(statement, proof, now);
    if (load === newest && !(Math.abs(Date.now() - Date.parse(statement.time)) <= OLD_MS)) {
      return { tone: 'warn', words: t`The newest statement is of ${statement.time}, more than ten minutes from your clock: it proves nothing about now` };
    }
    return { ...result, ...(!common && { tone: 'warn', words: t`The proof is valid, but the exchange does not publish its statement now` }),
      totals: totals(statement, proof ?? common, common), warning: shortfall(statement, common) };
  } catch (error) {
    return error.name === 'NotSupportedError' ? { tone: 'warn', words: t`Your browser cannot check Ed25519 signatures: update it` }
      : { tone: 'stop', words: t`The proof is not valid: ${error.message}` };
  }
}

function draw({ tone, words, warning = '', parts = [], totals: sums = [] }, proof) {
  find('verdict').className = `banner ${tone}`;
  find('verdict').textContent = words;
  find('shortfall').textContent = warning;
  find('own').replaceChildren(...parts);
  find('totals').replaceChildren(...sums);
  const save = find('save');
  URL.revokeObjectURL(save.href);
  save.hidden = !proof;
  if (proof) {
    save.href = URL.createObjectURL(new Blob([JSON.stringify(proof)], { type: 'application/json' }));
    save.download = `proof-${proof.account}-${proof.number}.json`;
  }
}

async function check(source) {
  load = source;
  const run = ++runs;
  draw({ tone: '', words: t`Checking…` });
  let found;
  let result;
  try {
    if (!crypto.subtle) {
      throw new Error(t`your browser checks signatures only on https or localhost pages`);
    }
    found = await source();
    result = await judge(found);
  } catch (error) {
    result = { tone: 'warn', words: t`Nothing was checked: ${error.message}` };
  }
  if (run === runs) {
    draw(result, found?.proof);
  }
}

/** The controls are at the end of the page, and the verdict is at its start. */
async function checkAndShow(source, control) {
  await check(source);
  // Scrolling would take the next control away from under the pointer.
  if ([control, document.body].includes(document.activeElement)) {
    find('verdict').scrollIntoView({ block: 'center' });
  }
}

find('newest').addEventListener('click', ({ target }) => checkAndShow(newest, target));
find('key').addEventListener('change', ({ target }) => checkAndShow(load, target));
find('file').addEventListener('change', ({ target, target: { files: [file] } }) => file && checkAndShow(() => saved(file), target));
check(newest);
