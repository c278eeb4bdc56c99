// The dialog that shows where money comes in.

import { assetLabel } from './asset-label.js';
import { bankInstructions } from './bank-instructions.js';
import { unitNote } from './bank.js';
import { showIn } from './decimal.js';
import { copy, h, notify, picture } from './dom.js';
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
  const place = h('div', { class: 'deposit' });
  const show = async (network) => {
    // Another network's address must not stay under this one's name if there is no answer.
    place.replaceChildren();
    const on = network ? `&network=${network}` : '';
    place.replaceChildren(...drawn(asset, await api.get(`/api/v1/account/deposit-address?asset=${asset}&qr=true${on}`)));
  };
  const choose = ({ target }) => show(target.value).catch((error) => notify(error.message, 'error'));
  try {
    const facts = (await api.get('/api/v1/market/assets')).assets.find((one) => one.asset === asset);
    const networks = (facts.networks ?? []).filter(({ deposits }) => deposits !== false);
    const unit = unitNote(facts) && h('p', { class: 'hint' }, unitNote(facts));
    if (networks.length === 0) {
      place.append(...bankInstructions(asset, await api.get(`/api/v1/account/deposit-instructions?asset=${asset}`)));
      dialog(t`Deposit ${asset}`, place, unit);
      return;
    }
    await show(networks[0]?.network);
    dialog(t`Deposit ${asset}`, networks.length > 1 && h('div', { class: 'field' }, h('label', { for: 'deposit-network' }, t`Network`),
      h('div', { class: 'control' }, h('select', { id: 'deposit-network', onchange: choose }, ...networks.map(({ network }) => h('option', { value: network }, network))))), place, unit);
  } catch (error) {
    notify(error.message, 'error');
  }
}

function drawn(asset, { address, network, minimum, confirmations, qr }) {
  const shown = h('p', { class: 'address' }, address);
  return [
    h('p', {}, t`Send ${asset} to this address. It belongs to your account alone.`),
    qr && picture(qr, t`QR code of the address`), shown,
    h('button', { type: 'button', onclick: () => copy(address, shown) }, t`Copy`),
    network && h('p', { class: 'hint' }, t`Use the network ${network}: what is sent on another one does not arrive.`, ' ',
      t`The smallest deposit is ${showIn(minimum, asset)} ${asset}.`, ' ',
      confirmations ? t`Confirmations until it is credited: ${confirmations}.` : t`It is credited once the network calls it final.`),
  ].filter(Boolean);
}
