// The dialog that shows where money comes in.

import { assetLabel } from './asset-label.js';
import { bankInstructions } from './bank-instructions.js';
import { unitNote } from './bank.js';
import { showIn } from './decimal.js';
import { choices, copy, h, notify, picture } from './dom.js';
import { dialog } from './dialog.js';
import { t } from './texts.js';

/** Asks which asset is to be deposited. */
export async function chooseDeposit(api) {
  try {
    const { assets } = await api.get('/api/v1/market/assets');
    const choice = ({ asset, name, networks = [] }) => h('button', { type: 'button', value: asset, onclick: () => {
      box.close();
      deposit(asset, api);
    } }, assetLabel({ asset, name }), h('span', { class: 'hint' }, networks.filter(({ deposits }) => deposits !== false).map(({ network }) => network).join(', ')));
    const box = dialog(t`Choose an asset to deposit`, h('div', { class: 'assets' }, ...assets.map(choice)));
  } catch (error) {
    notify(error.message, 'error');
  }
}

export async function deposit(asset, api) {
  try {
    const facts = (await api.get('/api/v1/market/assets')).assets.find((one) => one.asset === asset);
    const networks = (facts.networks ?? []).filter(({ deposits }) => deposits !== false);
    const unit = unitNote(facts) && h('p', { class: 'hint' }, unitNote(facts));
    const asked = api.get(`/api/v1/account/deposit-instructions?asset=${asset}`);
    // A network's address is of use even if the bank details cannot be loaded.
    const bank = await (networks.length === 0 ? asked : asked.catch(() => null));
    const byBank = () => h('div', { class: 'deposit' }, ...bankInstructions(asset, bank));
    if (networks.length === 0) {
      dialog(t`Deposit ${asset}`, byBank(), unit);
      return;
    }
    const onNetwork = networkPart(facts, networks, api);
    if (bank?.instructions) {
      dialog(t`Deposit ${asset}`, ...bothWays(byBank(), onNetwork), unit);
      return;
    }
    await onNetwork.load();
    dialog(t`Deposit ${asset}`, onNetwork.element, unit);
  } catch (error) {
    report(error);
  }
}

const report = (error) => notify(error.message, 'error');

function bothWays(byBank, onNetwork) {
  const place = h('div', {}, byBank);
  const choose = (way) => {
    place.replaceChildren(way === 'bank' ? byBank : onNetwork.element);
    if (way === 'network') {
      onNetwork.load().catch(report);
    }
  };
  return [choices(t`Deposit method`, { bank: t`Bank transfer`, network: t`Network` }, 'bank', choose), place];
}

function networkPart(facts, networks, api) {
  const place = h('div', { class: 'deposit' });
  const select = h('select', { id: 'deposit-network', onchange: () => load().catch(report) },
    ...networks.map(({ network }) => h('option', { value: network }, network)));
  const load = async () => {
    // Another network's address must not stay under this one's name if there is no answer, or a late one.
    place.replaceChildren();
    const terms = networks[select.selectedIndex];
    const found = await api.get(`/api/v1/account/deposit-address?asset=${facts.asset}&qr=true&network=${terms.network}`);
    if (terms.network === select.value) {
      place.replaceChildren(...drawn(facts, terms, found));
    }
  };
  return { load, element: h('div', { class: 'deposit' }, networks.length > 1 && h('div', { class: 'field' },
    h('label', { for: select.id }, t`Network`), h('div', { class: 'control' }, select)), place) };
}

function drawn({ asset, name }, { contract }, { address, network, minimum, confirmations, qr }) {
  const shown = h('p', { class: 'address' }, address);
  const token = name && name !== asset ? `${asset} (${name})` : asset;
  return [
    h('p', {}, contract ? t`Send the token ${token} to this address. It belongs to your account alone. Only the token with the contract below is credited.`
      : t`Send ${asset} to this address. It belongs to your account alone.`),
    qr && picture(qr, t`QR code of the address`), shown,
    h('button', { type: 'button', onclick: () => copy(address, shown) }, t`Copy`),
    contract && h('p', { class: 'hint', id: 'deposit-contract' },
      t`The token’s contract, which is not a deposit address:`, ' ', h('bdi', {}, contract)),
    network && h('p', { class: 'hint' }, t`Use the network ${network}: what is sent on another one does not arrive.`, ' ',
      t`The smallest deposit is ${showIn(minimum, asset)} ${asset}.`, ' ',
      confirmations ? t`Confirmations until it is credited: ${confirmations}.` : t`It is credited once the network calls it final.`),
  ].filter(Boolean);
}
