// Takes a line of JSON each, and says what other people's libraries find in a transaction, or how they sign it.
import * as bitcoin from "bitcoinjs-lib";
import { getBytes, HDNodeWallet, SigningKey, Transaction } from "ethers";
import { createInterface } from "node:readline";
import * as ecc from "tiny-secp256k1";

bitcoin.initEccLib(ecc);

function ofEthereum({ raw }) {
  const read = Transaction.from(raw);
  return [read.hash, read.from, read.to, read.value, read.data, read.nonce, read.chainId, read.gasLimit, read.maxFeePerGas];
}

function ofBitcoin({ raw, spent }) {
  const read = bitcoin.Transaction.fromHex(raw);
  const network = bitcoin.networks.regtest;
  const areSigned = read.ins.every((input, i) => {
    const [signature, key] = input.witness;
    const { signature: bytes, hashType } = bitcoin.script.signature.decode(signature);
    const script = bitcoin.payments.p2pkh({ pubkey: key, network }).output;
    return ecc.verify(read.hashForWitnessV0(i, script, BigInt(spent[i]), hashType), key, bytes, true);
  });
  const outputs = read.outs.map((out) => `${bitcoin.address.fromOutputScript(out.script, network)} ${out.value}`);
  return [read.getId(), areSigned, read.virtualSize(), ...outputs];
}

function signEthereum({ unsigned, secret }) {
  const read = Transaction.from(unsigned);
  read.signature = new SigningKey(`0x${secret}`).sign(read.unsignedHash);
  return [read.serialized];
}

function signer(wallet) {
  return {
    publicKey: getBytes(wallet.publicKey),
    fingerprint: getBytes(wallet.fingerprint),
    derivePath: (path) => signer(wallet.derivePath(path)),
    sign: (hash) => ecc.sign(hash, getBytes(wallet.privateKey)),
  };
}

// The library checks each previous transaction against its input, and each key against its path.
function signBitcoin({ psbt, seed }) {
  const read = bitcoin.Psbt.fromBase64(psbt);
  if (!read.data.inputs.every((input) => input.nonWitnessUtxo && input.witnessUtxo)) {
    return ["an input lacks its previous transaction or its output"];
  }
  const root = signer(HDNodeWallet.fromSeed(`0x${seed}`));
  const change = read.txOutputs.map((_, i) => i).filter((i) => read.outputHasHDKey(i, root));
  read.signAllInputsHD(root).finalizeAllInputs();
  return ["fee", read.getFee(), "change", ...change, read.extractTransaction().toHex()];
}

const derive = ({ key, path }) => [HDNodeWallet.fromExtendedKey(key).derivePath(path).address];
const BY_FIELD = { key: derive, psbt: signBitcoin, unsigned: signEthereum, spent: ofBitcoin, raw: ofEthereum };

for await (const line of createInterface({ input: process.stdin })) {
  const asked = JSON.parse(line);
  console.log(BY_FIELD[Object.keys(BY_FIELD).find((field) => field in asked)](asked).join(" "));
}
