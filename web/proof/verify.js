// Checks statements and proofs as docs/traders/proof-of-reserves.md describes them. Whatever is wrong throws, with the reason.

import { units } from '../decimal.js';
import { t } from '../texts.js';

const STATEMENT = /^Proof of liabilities, version 1\nkey ([0-9a-f]{64})\nnumber (\d+)\ntime (\S+)\nsequence (\d+)\nprevious [0-9a-f]{64}\n((?:asset [A-Z0-9]+ \S+ [0-9a-f]{64}\n)*)$/;
const LIMIT = 2n ** 63n;
const MAX_LEAVES = 256;
const encoder = new TextEncoder();

function require(condition, reason) {
  if (!condition) {
    throw new Error(reason);
  }
}

function bytes(hex, length) {
  require(new RegExp(`^[0-9a-f]{${2 * length}}$`).test(hex), t`a key, hash, salt or signature is malformed`);
  return Uint8Array.from(hex.match(/../g), (pair) => parseInt(pair, 16));
}

function amount(text) {
  require(/^\d+(\.\d{1,8})?$/.test(text), t`an amount is negative or malformed`);
  return units(text);
}

function long(value) {
  require(value >= 0n && value < LIMIT, t`a number is out of range`);
  return bytes(value.toString(16).padStart(16, '0'), 8);
}

const sha256 = async (...parts) => new Uint8Array(await crypto.subtle.digest('SHA-256', Uint8Array.from(parts.flatMap((part) => [...part]))));

/** The statement's fields, if its signature is good. Without a trusted key it is checked against the one that it names. */
export async function readStatement({ statement, signature }, trustedKey) {
  const fields = STATEMENT.exec(statement);
  require(fields, t`the statement is malformed`);
  const [, key, number, time, sequence, lines] = fields;
  require(!trustedKey || key === trustedKey, t`the statement is signed with another key`);
  const verifier = await crypto.subtle.importKey('raw', bytes(key, 32), 'Ed25519', false, ['verify']);
  require(await crypto.subtle.verify('Ed25519', verifier, bytes(signature, 64), encoder.encode(statement)), t`the signature is wrong`);
  const roots = new Map();
  for (const [, asset, total, root] of lines.split('\n').slice(0, -1).map((line) => line.split(' '))) {
    require(!roots.has(asset), t`${asset} is listed twice`);
    roots.set(asset, { total: amount(total), hash: bytes(root, 32) });
  }
  return { key, number, time, sequence: BigInt(sequence), roots };
}

/** What the statement's totals count for the proof's account, by asset. */
export async function countedBalances(proof, { sequence, roots }) {
  require(/^\d+$/.test(proof.account), t`the account is malformed`);
  const balances = new Map();
  for (const { asset, leaves } of proof.assets) {
    const root = roots.get(asset);
    require(root && !balances.has(asset) && leaves.length <= MAX_LEAVES, t`the leaves of ${asset} do not belong to the statement`);
    let balance = 0n;
    for (const [part, leaf] of leaves.entries()) {
      let sum = amount(leaf.amount);
      balance += sum;
      let hash = await sha256([0], bytes(leaf.salt, 16), long(BigInt(proof.account)), long(sequence), [part], long(sum), encoder.encode(asset));
      for (const step of leaf.path) {
        const own = [long(sum), hash];
        const other = [long(amount(step.sum)), bytes(step.hash, 32)];
        hash = await sha256([1], ...(step.side === 'left' ? [...other, ...own] : [...own, ...other]));
        sum += amount(step.sum);
      }
      require(sum === root.total && hash.join() === root.hash.join(), t`a leaf of ${asset} does not lead to the signed root`);
    }
    balances.set(asset, balance);
  }
  return balances;
}
