// What trading costs: the account's tier and rates, its way to the next tier, and the exchange's schedule.

import { words } from './columns.js';
import { money, showIn, units } from './decimal.js';
import { h, notify } from './dom.js';
import { dialog } from './dialog.js';
import { Table } from './table.js';
import { t } from './texts.js';
import { rateOf } from './ticket-words.js';

const STEPS = 1_000n;

const MARKET = words(t`Market`, ({ symbol }) => symbol ?? t`All markets`);
const RATES = [{ name: t`Maker`, text: ({ maker_rate: rate }) => rateOf(rate), tone: ({ maker_rate: rate }) => (units(rate) < 0n ? 'up' : '') },
  { name: t`Taker`, text: ({ taker_rate: rate }) => rateOf(rate) }];

export async function showFees({ api, account, session }) {
  try {
    const [schedule, own] = await Promise.all([api.get('/api/v1/market/fees'), session.isOpen && account.askFees()]);
    const rows = schedule.tiers.flatMap((tier) => [tier, ...tier.by_symbol.map((rates) => ({ ...tier, ...rates }))]);
    const from = words(t`30-day volume`, ({ min_volume: least }) => (least ? `≥ ${showIn(least, schedule.volume_asset)} ${schedule.volume_asset}` : '–'));
    const hasRebates = [...rows, ...own ? own.by_symbol : []].some(({ maker_rate: rate }) => units(rate) < 0n);
    dialog(t`Fees`, ...own ? [...standing(own), ...table('own-rates', t`Your rates`, [MARKET, ...RATES], own.by_symbol)] : [],
      ...table('fee-schedule', t`Fee schedule`, [words(t`Tier`, ({ tier }) => String(tier)), from, MARKET, ...RATES], rows),
      schedule.volume_asset && h('p', { class: 'hint' }, t`Tiers are set each day at midnight UTC, by the volume of an account and its sub-accounts together.`),
      hasRebates && h('p', { class: 'hint' }, t`A rebate is paid to you. It is never more than the fee that the taker of the trade pays.`)).classList.add('wide');
  } catch (error) {
    notify(error.message, 'error');
  }
}

function table(id, title, columns, rows) {
  const made = new Table(title, columns, ({ tier, symbol }) => `${tier} ${symbol}`);
  made.show(rows);
  made.element.id = id;
  return [h('h3', {}, title), made.element];
}

function standing({ fee_tier: given, earned_tier: earned, volume }) {
  const facts = [[t`Your tier`, earned ?? given], earned !== null && given !== 0 && [t`Tier granted by the exchange`, given],
    volume && [t`30-day volume`, `${money(volume.amount, volume.asset)} ${volume.asset}`],
    volume && volume.tier_tomorrow !== earned && [t`Your tier tomorrow`, volume.tier_tomorrow ?? given]].filter(Boolean);
  return [h('dl', { class: 'sums', id: 'standing' }, ...facts.map(([name, value]) => h('div', {}, h('dt', {}, name), h('dd', { dir: 'auto' }, value)))),
    volume && progress(volume)];
}

function progress({ asset, amount, missing, next_tier: next }) {
  if (missing === null) {
    return h('p', { id: 'next-tier' }, t`Your volume earns the highest tier.`);
  }
  const done = (units(amount) * STEPS) / (units(amount) + units(missing));
  return h('label', { id: 'next-tier' }, h('progress', { max: String(STEPS), value: Number(done) }), t`Trade ${showIn(missing, asset)} ${asset} more to reach tier ${next}.`);
}
