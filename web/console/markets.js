// Markets, assets and fees.

import { offer } from './actions.js';
import { percent } from './fields.js';
import { live } from './live.js';
import { amount, button, label, menu, section, table, timeOf } from './table.js';

function market({ symbol, status, until, last_price: last, tick, lot, max_quantity: most, collar }) {
  const [base, quote] = symbol.split('/');
  const given = { SYMBOL: symbol };
  return [symbol, [label(status), until > 0 && ` until ${timeOf(until)}`], amount(last, quote), amount(tick), amount(lot), amount(most, base), collar > 0 && percent(collar),
    menu(symbol, status !== 'open' && offer('Open', 'resume', given), offer('Start an auction', 'status', { ...given, STATUS: 'auction' }, { start: { '--for': '5m' } }),
      offer('Change state', 'status', given), offer('Change rules', 'instrument-rules', given), offer('Copy to a new market', 'create-instrument', {}, { start: { '--like': symbol } }),
      offer('Cancel all orders', 'mass-cancel', { ACCOUNT: 'all', '--instrument': symbol }), status !== 'halted' && offer('Halt', 'halt', given))];
}

const asset = ({ name, withdrawals, fee, minimum, daily_limit: limit }) => [name, label(withdrawals ? 'open' : 'closed'), amount(fee), amount(minimum), limit === '0' ? 'no limit' : amount(limit),
  menu(name, offer('Change withdrawal rules', 'withdrawal-rules', { ASSET: name }), offer('Book a deposit', 'deposit', { ASSET: name }))];

const feeTier = ({ tier, min_volume: least, maker, taker }, volumeAsset) => [String(tier), amount(least, volumeAsset), percent(maker), percent(taker),
  menu(`tier ${tier}`, offer('Change fees', 'fee-tier', { TIER: String(tier) }), offer('Set volume', 'volume-tier', { TIER: String(tier) }))];

function marketFees({ symbol, tier, maker, taker }) {
  const given = { SYMBOL: symbol, TIER: String(tier) };
  return [symbol, String(tier), percent(maker), percent(taker), menu(`fees ${symbol} ${tier}`,
    offer('Change fees', 'market-fees', given, { only: ['MAKER_PPM', 'TAKER_PPM'], start: { MAKER_PPM: String(maker), TAKER_PPM: String(taker) } }),
    offer('Remove', 'market-fees', { ...given, '--remove': 'true' }, { only: [] }))];
}

export const markets = () => [live('markets', (known) => [
  section(['Markets', button(offer('Halt all', 'halt', { SYMBOL: 'all' })), known.markets.some(({ status }) => status === 'halted') && button(offer('Open all', 'resume', { SYMBOL: 'all' })),
    button(offer('New market', 'create-instrument'))],
  table('Markets', ['Market', 'State', '#Last price', '#Price step', '#Quantity step', '#Largest order', '#Collar', ''], known.markets.map(market))),
  section(['Assets', button(offer('New asset', 'create-asset'))], table('Assets', ['Asset', 'Withdrawals', '#Fee', '#Smallest', '#Daily limit', ''], known.assets.map(asset))),
  section(['Fee tiers', button(offer('New fee tier', 'fee-tier'))],
    table('Fee tiers', ['Tier', '#From a 30-day volume of', '#Maker', '#Taker', ''], known.fee_tiers.map((tier) => feeTier(tier, known.volume_asset)))),
  section(['Markets with their own fees', button(offer('Set own fees', 'market-fees', { MAKER_PPM: '', TAKER_PPM: '' }, { only: ['SYMBOL', 'TIER'] }))],
    table('Markets with their own fees', ['Market', 'From tier', '#Maker', '#Taker', ''], known.market_fees.map(marketFees))),
])];
