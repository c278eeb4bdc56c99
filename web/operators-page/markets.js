// Markets, assets and fees.

import { offer } from './actions.js';
import { percent } from './fields.js';
import { live } from './live.js';
import { amount, button, figure, label, menu, section, table, timeOf } from './table.js';

function stateOf({ status, until, listing, opens_at: opensAt, opening_auction_ms: auctionMs }) {
  if (listing === 'listed') {
    return [label(status), until > 0 && ` until ${timeOf(until)}`];
  }
  return [label(listing), opensAt > 0 && ` for ${timeOf(opensAt)}`, auctionMs > 0 && ', by auction'];
}

function actionsOf({ symbol, status, listing }) {
  const given = { SYMBOL: symbol };
  const changes = [offer('Change steps', 'instrument-terms', given), offer('Change rules', 'instrument-rules', given),
    offer('Copy to a new market', 'create-instrument', {}, { start: { '--like': symbol } })];
  if (listing === 'delisted') {
    return [offer('List again', 'relist', given), ...changes];
  }
  if (listing === 'announced') {
    return [offer('Change opening', 'reschedule', given, { only: ['--opens', '--announced', '--opening-auction'] }),
      offer('Open now', 'reschedule', { ...given, '--now': 'true' }, { only: ['--opening-auction'] }), ...changes, offer('Delist', 'delist', given)];
  }
  return [status !== 'open' && offer('Open', 'resume', given), offer('Start an auction', 'status', { ...given, STATUS: 'auction' }, { start: { '--for': '5m' } }),
    offer('Change state', 'status', given), ...changes, offer('Cancel all orders', 'mass-cancel', { ACCOUNT: 'all', '--instrument': symbol }),
    offer('Delist', 'delist', given), status !== 'halted' && offer('Halt', 'halt', given)];
}

function market(row) {
  const { symbol, last_price: last, tick, lot, max_quantity: most, min_notional: least, collar } = row;
  const [base, quote] = symbol.split('/');
  return [symbol, stateOf(row), amount(last, quote), amount(tick), amount(lot), amount(most, base), collar > 0 && percent(collar), amount(least, quote),
    menu(symbol, ...actionsOf(row))];
}

function asset({ name, display_name: displayName, decimals, scale, withdrawals, fee, minimum, daily_limit: limit }) {
  return [name, displayName !== name && displayName, String(decimals), scale > 1 && amount(String(scale), 'coins'),
    label(withdrawals ? 'open' : 'closed'), figure(fee, name), figure(minimum, name), limit === '0' ? 'no limit' : figure(limit, name),
    menu(name, offer('Change asset', 'set-asset', { ASSET: name }), offer('Change withdrawal rules', 'withdrawal-rules', { ASSET: name }),
      offer('Book a deposit', 'deposit', { ASSET: name }))];
}

const isHalted = ({ status, listing }) => status === 'halted' && listing === 'listed';

const feeTier = ({ tier, min_volume: least, maker, taker }, volumeAsset) => [String(tier), amount(least, volumeAsset), percent(maker), percent(taker),
  menu(`tier ${tier}`, offer('Change fees', 'fee-tier', { TIER: String(tier) }), offer('Set volume', 'volume-tier', { TIER: String(tier) }))];

function marketFees({ symbol, tier, maker, taker }) {
  const given = { SYMBOL: symbol, TIER: String(tier) };
  return [symbol, String(tier), percent(maker), percent(taker), menu(`fees ${symbol} ${tier}`,
    offer('Change fees', 'market-fees', given, { only: ['MAKER_PPM', 'TAKER_PPM'], start: { MAKER_PPM: String(maker), TAKER_PPM: String(taker) } }),
    offer('Remove', 'market-fees', { ...given, '--remove': 'true' }, { only: [] }))];
}

export const markets = () => [live('markets', (known) => [
  section(['Markets', button(offer('Halt all', 'halt', { SYMBOL: 'all' })), known.markets.some(isHalted) && button(offer('Open all', 'resume', { SYMBOL: 'all' })),
    button(offer('New market', 'create-instrument'))],
  table('Markets', ['Market', 'State', '#Last price', '#Price step', '#Quantity step', '#Largest order', '#Collar', '#Smallest value', ''], known.markets.map(market))),
  section(['Assets', button(offer('New asset', 'create-asset'))], table('Assets', ['Asset', 'Name', '#Decimals', '#Unit', 'Withdrawals', '#Fee', '#Smallest', '#Daily limit', ''], known.assets.map(asset))),
  section(['Fee tiers', button(offer('New fee tier', 'fee-tier'))],
    table('Fee tiers', ['Tier', '#From a 30-day volume of', '#Maker', '#Taker', ''], known.fee_tiers.map((tier) => feeTier(tier, known.volume_asset)))),
  section(['Markets with their own fees', button(offer('Set own fees', 'market-fees', { MAKER_PPM: '', TAKER_PPM: '' }, { only: ['SYMBOL', 'TIER'] }))],
    table('Markets with their own fees', ['Market', 'From tier', '#Maker', '#Taker', ''], known.market_fees.map(marketFees))),
])];
