// The page of the proof of reserves: fetches or opens a proof, has verify.js check it, and shows what it proves.

import { Api } from '../api.js';
import { show, text, units } from '../decimal.js';
import { h } from '../dom.js';
import { Session } from '../session.js';
import { countedBalances, readStatement } from './verify.js';

const OLD_MS = 10 * 60_000;
/** The next statement may have come in between, and a gateway keeps the last one for a second. */
const RETRY_MS = 1_100;
const find = (id) => document.getElementById(id);
const session = new Session();
const customer = new Api(session);
/** Without cookies, so that the exchange cannot tell whom it shows a statement. */
const published = (query = '') => fetch(`/api/v1/proof${query}`, { credentials: 'omit' }).then(async (response) => {
  const json = await response.json();
  if (!response.ok) {
    throw new Error(json.error.message);
  }
  return json;
});

const figure = (value) => show(text(value));
const remark = (words) => h('p', { class: 'remark' }, words);
const table = (names, rows) => h('table', {}, h('thead', {}, h('tr', {}, ...names.map((name) => h('th', { scope: 'col' }, name)))),
  h('tbody', {}, ...rows.map((row) => h('tr', {}, ...row.map((cell) => h('td', {}, cell))))));
const details = (title, ...children) => h('details', {}, h('summary', {}, title), h('div', {}, ...children));

/** What is being checked, so that it can be checked again with another key. */
let load;
let runs = 0;

async function newest(isRetry = false) {
  await session.resume(new URLSearchParams(location.search).has('account')).catch(() => undefined);
  if (!session.isOpen) {
    return { common: await published() };
  }
  // First and without a number: the exchange must not choose a statement for whoever asks.
  const common = await published();
  const [proof, now] = await Promise.all([customer.get('/api/v1/account/proof'), customer.get('/api/v1/account/balance')]);
  if (proof.statement === common.statement || isRetry) {
    return { proof, common, now };
  }
  await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  return newest(true);
}

/** A saved proof is worth most when the exchange no longer answers. */
async function saved(file) {
  const proof = JSON.parse(await file.text());
  return { proof, common: await published(`?number=${Number(proof.number)}`).catch(() => null) };
}

function totals(statement, { statement: signed, signature }, common) {
  const reserves = common?.reserves;
  const held = (asset, isSigned) => {
    const found = reserves?.filter((each) => each.asset === asset && Boolean(each.signature) === isSigned) ?? [];
    return found.length > 0 ? figure(found.reduce((sum, each) => sum + units(each.amount), 0n)) : '–';
  };
  return [
    table(['Asset', 'Owed to all accounts', 'Claimed, at addresses that signed', 'Claimed, at others'],
      [...statement.roots].map(([asset, { total }]) => [asset, figure(total), held(asset, true), held(asset, false)])),
    remark(`Statement ${statement.number} of ${new Date(statement.time).toLocaleString()}, at sequence ${statement.sequence}. ${find('key').value
      ? 'It is signed with the key that you entered.' : `It names its own key, ${statement.key}: enter the key below to be sure who signed it.`}`),
    remark(reserves ? 'The amounts of the reserves are the exchange\'s claim: look them up on their networks. Money at a bank or a custodian is not shown.' : 'Reserves are shown for the newest statement only.'),
    ...(common?.unreachable_networks ?? []).map((network) => remark(`The exchange could not read its reserves on ${network}.`)),
    details('Signed statement', h('pre', {}, `${signed}\n${signature}`)),
    ...(reserves?.length ? [details('Addresses and their signatures', h('pre', {}, common.reserves_message), ...reserves.map((each) =>
      h('pre', {}, `${each.amount} ${each.asset} on ${each.network}, block ${each.height}\n${each.address}\n${each.signature ?? 'no signature'}`)))] : []),
  ];
}

/** A proof says what is counted. Only the customer knows whether that is all. */
async function own(statement, proof, now) {
  if (!proof) {
    return { tone: '', words: 'The statement has a valid signature', parts: [remark('Log in on the trading page, or open a saved proof below.')] };
  }
  if (now && now.account !== proof.account) {
    throw new Error('it is for another account');
  }
  const counted = await countedBalances(proof, statement);
  const present = new Map((now?.balances ?? []).map((each) => [each.asset, units(each.total)]).filter(([, total]) => total !== 0n));
  const rows = [...new Set([...counted.keys(), ...present.keys()])].map((asset) => [asset, counted.get(asset) ?? 0n, present.get(asset) ?? 0n]);
  const parts = [table(['Asset', 'Counted in the total', ...(now ? ['Your balance now'] : [])],
    rows.map(([asset, then, total]) => [asset, figure(then), ...(now ? [figure(total)] : [])])),
  remark(`Account ${proof.account}. Balances include what open orders and withdrawals hold.`)];
  if (!now) {
    return { tone: 'good', words: 'The proof is valid. Compare its account and balances with your records', parts };
  }
  return rows.every(([, then, total]) => then === total) ? { tone: 'good', words: 'Your balances are counted in full', parts }
    : { tone: 'warn', words: 'The proof is valid, but your balances differ from it. If they have just changed, check again in a minute', parts };
}

async function judge({ proof, common, now }) {
  try {
    const statement = await readStatement(proof ?? common, find('key').value.trim().toLowerCase());
    if (proof && common && proof.statement !== common.statement) {
      return { tone: 'stop', words: now ? 'The published statement differs from yours'
        : 'The history was replaced: another statement is published under this number. Keep your proof' };
    }
    const result = await own(statement, proof, now);
    if (load === newest && !(Math.abs(Date.now() - Date.parse(statement.time)) <= OLD_MS)) {
      return { tone: 'warn', words: `The newest statement is of ${statement.time}, more than ten minutes from your clock: it proves nothing about now` };
    }
    return { ...result, ...(!common && { tone: 'warn', words: 'The proof is valid, but the exchange does not publish its statement now' }),
      totals: totals(statement, proof ?? common, common) };
  } catch (error) {
    return error.name === 'NotSupportedError' ? { tone: 'warn', words: 'Your browser cannot check Ed25519 signatures: update it' }
      : { tone: 'stop', words: `The proof is not valid: ${error.message}` };
  }
}

function draw({ tone, words, parts = [], totals: sums = [] }, proof) {
  find('verdict').className = `banner ${tone}`;
  find('verdict').textContent = words;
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
  draw({ tone: '', words: 'Checking…' });
  let found;
  let result;
  try {
    if (!crypto.subtle) {
      throw new Error('your browser checks signatures only on https or localhost pages');
    }
    found = await source();
    result = await judge(found);
  } catch (error) {
    result = { tone: 'warn', words: `Nothing was checked: ${error.message}` };
  }
  if (run === runs) {
    draw(result, found?.proof);
  }
}

find('newest').addEventListener('click', () => check(newest));
find('key').addEventListener('change', () => check(load));
find('file').addEventListener('change', ({ target: { files: [file] } }) => file && check(() => saved(file)));
check(newest);
