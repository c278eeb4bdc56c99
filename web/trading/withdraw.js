// The dialog that sends money out: it says what was understood, and asks once before the money is gone.

import { bankCodeOf, splitBankCode, withBankCode } from './bank-codes.js';
import { isToBank, unitNote } from './bank.js';
import { exchangeClock } from './clock.js';
import { DECIMALS, editable, read, showIn, text, units } from './decimal.js';
import { h, notify, write } from './dom.js';
import { confirmed, dialog } from './dialog.js';
import { people } from './people.js';
import { savedAddresses } from './saved-addresses.js';
import { codeField, proof } from './second-factor.js';
import { t } from './texts.js';
import { allowanceOf } from './withdrawal-allowance.js';
import { watchWithdrawal } from './withdrawal-lookup.js';

/** Replaces the form after a lost response: sending it again could pay twice. */
async function showOutcome(search, { amount, asset }) {
  const outcome = h('p', { id: 'withdrawal-outcome', role: 'status' }, t`The response was lost. Looking for your withdrawal: do not send it again.`);
  const box = dialog(t`Withdraw ${asset}`, outcome);
  const found = await Promise.race([search(), new Promise((resolve) => box.addEventListener('close', () => resolve()))]);
  const what = found && t`Withdrawal of ${showIn(amount, asset)} ${asset} to ${found.address}`;
  if (!found) {
    write(outcome, t`The withdrawal has not appeared, but may still be made. Check Funds before you send it again.`);
  } else if (found.status === 'failed') {
    write(outcome, t`${what} failed. The money is back in your balance.`);
  } else {
    write(outcome, t`${what} was accepted as number ${found.withdrawal_id}. Do not send it again.`);
  }
}

export async function withdraw(asset, { api, account, session, news }) {
  let facts;
  let profile;
  try {
    facts = (await api.get('/api/v1/market/assets')).assets.find((known) => known.asset === asset);
    profile = session.person ? await people('GET', '/profile', undefined, session.person) : { second_factor: false };
  } catch (error) {
    notify(error.message, 'error');
    return;
  }
  const rules = facts.withdrawals;
  // DEC leaves on DeCoin alone, which is no choice.
  const chains = (facts.networks ?? []).filter(({ chain }) => chain && asset !== 'DEC');
  // An operator may pay a lone network by hand.
  const networks = chains.filter(({ withdrawals }) => withdrawals || chains.length === 1);
  if (!rules.enabled || (chains.length > 0 && networks.length === 0)) {
    notify(t`${asset} withdrawals are closed at the moment.`, 'error');
    return;
  }
  const [saved, today] = await Promise.all([savedAddresses(session.person, asset),
    rules.daily_limit ? api.get(`/api/v1/account/withdrawal-limit?asset=${asset}`).catch(() => null) : null]);
  if (saved.isRestricted && saved.entries.length === 0) {
    notify(t`Your address book has no valid ${asset} address yet. Add one under Security and API keys.`, 'error');
    return;
  }
  const isBank = facts.networks?.length === 0 && isToBank(asset);
  const bankCode = isBank && rules.beneficiary && bankCodeOf(asset);
  const allowance = allowanceOf(asset, account.available(asset), rules, today);
  const chosen = () => (networks.length > 1 ? networks.find(({ network }) => network === form.elements.network.value) : networks[0]);
  /** A token may have fewer decimals than a balance. Until a network is chosen, the fewest count. */
  const decimals = () => Math.min(facts.decimals ?? DECIMALS, ...(chosen() ? [chosen()] : networks).map((network) => network.decimals));
  const payable = (amount) => amount - (amount % 10n ** BigInt(DECIMALS - decimals()));
  const problem = h('p', { class: 'error', role: 'alert' });
  const submit = h('button', { class: 'submit sell' });

  const understood = ({ elements }) => {
    const amount = read(elements.amount.value);
    if (amount > allowance.most) {
      throw new Error(allowance.excess);
    }
    if (amount < units(rules.minimum)) {
      throw new Error(t`The smallest withdrawal is ${showIn(rules.minimum, asset)} ${asset}.`);
    }
    if (amount !== payable(amount) && (chosen() || networks.length === 0)) {
      throw new Error(chosen() ? t`${asset} has ${decimals()} decimals on ${chosen().network}.` : t`Withdrawals of ${asset} have at most ${decimals()} decimals.`);
    }
    return text(amount);
  };
  const say = () => {
    let words = asset;
    try {
      words = `${showIn(understood(form), asset)} ${asset}`;
      write(problem, '');
    } catch (error) {
      write(problem, form.elements.amount.value.trim() ? error.message : '');
    }
    write(submit, t`Withdraw ${words}`);
  };

  const request = async (terms) => {
    const watching = new AbortController();
    const search = watchWithdrawal(account, terms, await exchangeClock.timestamp(), watching.signal);
    try {
      const withdrawal = await api.post('/api/v1/account/withdrawals', terms);
      box.close();
      news.takeMoney({ withdrawal });
      account.askFunds();
    } catch (error) {
      if (error.code !== 'IN_DOUBT') {
        throw error;
      }
      box.close();
      await showOutcome(search, terms);
    } finally {
      watching.abort();
    }
  };

  const payee = ({ elements }) => {
    const address = elements.address.value.trim();
    if (!address) {
      throw new Error(t`Enter the address that the money goes to.`);
    }
    const holder = elements.beneficiary?.value.trim() ?? '';
    if (rules.beneficiary && !holder && isToBank(asset, address)) {
      elements.beneficiary.focus();
      throw new Error(t`Enter the name of the bank account’s holder.`);
    }
    return withBankCode(bankCode, { address, holder, code: elements['bank-code']?.value ?? '' });
  };

  const send = async (event) => {
    event.preventDefault();
    submit.disabled = true;
    try {
      const amount = understood(form);
      const { address, beneficiary } = payee(form);
      const network = chosen()?.network;
      if (networks.length > 0 && !network) {
        throw new Error(t`Choose the network that the recipient expects.`);
      }
      const code = form.elements['withdraw-code'];
      if (code?.required && !code.value.trim()) {
        code.focus();
        throw new Error(t`Enter the code from your authenticator app.`);
      }
      if (await confirmed(t`Send ${showIn(amount, asset)} ${asset}?`, t`Send ${showIn(amount, asset)} ${asset}`, network ? t`To ${address} on ${network}` : t`To ${address}`,
        ...(beneficiary ? [t`Beneficiary: ${beneficiary}`] : []),
        t`With the fee of ${showIn(rules.fee, asset)} ${asset}, ${showIn(text(units(amount) + units(rules.fee)), asset)} ${asset} leave your balance. Nobody can bring them back.`)) {
        await request({ asset, amount, address, beneficiary: beneficiary || undefined, network, max_fee: rules.fee, ...await proof(profile, code?.value.trim()) });
      }
    } catch (error) {
      write(problem, error.message);
    }
    submit.disabled = false;
  };

  const field = (name, label, control, beside) => {
    control.id = `withdraw-${name}`;
    control.setAttribute('name', name);
    return h('div', { class: 'field' }, h('label', { for: control.id }, label), h('div', { class: 'control' }, control, beside));
  };
  const takeAll = () => {
    form.elements.amount.value = editable(text(payable(allowance.most)));
    say();
  };
  /** An entry of the address book brings its beneficiary and its bank's code along. */
  const takeBeneficiary = (entry) => {
    if (rules.beneficiary) {
      const { holder, code } = splitBankCode(bankCode, entry?.beneficiary ?? '');
      form.elements.beneficiary.value = holder;
      if (bankCode) {
        form.elements['bank-code'].value = code;
      }
    }
  };
  const takeSaved = ({ target }) => {
    const entry = saved.entries[target.selectedIndex - 1];
    form.elements.address.value = entry?.address ?? '';
    takeBeneficiary(entry);
  };
  /** An address that has been edited must not stay under the label of a saved one. */
  const leaveSaved = () => form.elements.saved && (form.elements.saved.selectedIndex = 0);
  const savedOptions = saved.entries.map(({ label, address }) => h('option', { value: address }, `${label}: ${address}`));
  const form = h('form', { onsubmit: send, oninput: say, novalidate: true, autocomplete: 'off' },
    // None is chosen beforehand: the same address exists on each, and what goes to the wrong one may be lost.
    networks.length > 1 && field('network', t`Network`, h('select', { onchange: say }, h('option', { value: '' }, t`Choose…`),
      ...networks.map(({ network }) => h('option', { value: network }, network)))),
    field('amount', t`Amount (at most ${showIn(text(allowance.most), asset)})`, h('input', { inputmode: 'decimal' }), h('button', { type: 'button', onclick: takeAll }, t`Max`)),
    allowance.note && h('p', { class: 'hint', id: 'withdraw-limit' }, allowance.note),
    !saved.isRestricted && savedOptions.length > 0
      && field('saved', t`Saved addresses`, h('select', { onchange: takeSaved }, h('option', { value: '' }, t`Choose…`), ...savedOptions)),
    field('address', isBank ? t`IBAN or account number` : t`Address`, saved.isRestricted
      ? h('select', { onchange: ({ target }) => takeBeneficiary(saved.entries[target.selectedIndex]) }, ...savedOptions)
      : h('input', { spellcheck: 'false', oninput: leaveSaved })),
    bankCode && field('bank-code', bankCode.label, h('input', { spellcheck: 'false', dir: 'ltr' })),
    rules.beneficiary && field('beneficiary', isBank ? t`Beneficiary` : t`Beneficiary, for a bank account`, h('input', { maxlength: 140, dir: 'auto', autocomplete: 'name' })),
    h('p', { class: 'hint' }, networks.length === 1 && t`It is sent on the network ${networks[0].network}.`, ' ',
      t`The fee of ${showIn(rules.fee, asset)} ${asset} is added. The minimum is ${showIn(rules.minimum, asset)}. Funds sent to a wrong address are lost.`, ' ', unitNote(facts)),
    codeField('withdraw-code', profile), problem, submit);
  takeBeneficiary(saved.isRestricted ? saved.entries[0] : undefined);
  say();
  const box = dialog(t`Withdraw ${asset}`, form);
}
