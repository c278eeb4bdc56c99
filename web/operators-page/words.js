// How the page words the actions of 'exchange admin', and what their forms begin with. Each action declares its own
// words (Declaration.java). FIELDS has those of the fields that several actions share, by name: [label, hint].

const next = (rows) => String(Math.max(0, ...rows.map(({ id }) => id)) + 1);
const marketOf = ({ markets }, symbol) => markets.find((each) => each.symbol === symbol);

const FIELDS = {
  ACCOUNT: ['Account', ''],
  ASSET: ['Asset', ''],
  SYMBOL: ['Market', ''],
  '--instrument': ['Market', ''],
  '--fee-tier': ['Fee tier', ''],
  MAKER_PPM: ['Maker’s fee', 'With a minus sign, a rebate: makers get it, up to the fee of each trade’s taker.'],
  TAKER_PPM: ['Taker’s fee', ''],
  '--max-quantity': ['Largest order', ''],
  '--tick': ['Price step', ''],
  '--lot': ['Quantity step', 'Price step times quantity step can have at most 8 decimals.'],
  '--min-notional': ['Smallest value of an order', 'At least 0.00001.'],
  '--price': ['Expected price', 'Optional. It is not stored, and serves only to warn you of unsuitable terms.'],
  '--opens': ['Opens at', 'Until then it is announced, and takes no orders. Empty: at once.'],
  '--announced': ['Announce it without an opening time', ''],
  '--opening-auction': ['Opening auction', 'Orders are collected for this long, and then trade at one price. 0: no auction.'],
  '--display-name': ['Name', 'As people know it, such as Solana.'],
  '--decimals': ['Decimals of deposits and withdrawals', '0 to 8.'],
  '--scale': ['One listed unit is', 'All accounts together can hold 92.2 billion units. It can change only before its first deposit, order or trade.'],
  '--protection-band': ['Protection of market orders', 'How far beyond the best or reference price they may trade.'],
};

// now      what the fields are at present; only what differs from it is sent
// propose  what the fields begin with
// always   values that are sent without being shown
const VALUES = {
  'instrument-rules': {
    now(values, known) {
      const market = marketOf(known, values.SYMBOL);
      return market && { '--max-quantity': market.max_quantity, '--protection-band': market.band, '--collar': market.collar, '--halt': `${market.halt_ms}ms`, '--auction': `${market.auction_ms}ms` };
    },
  },
  'create-instrument': {
    propose(values, known) {
      const market = marketOf(known, values['--like'] ?? known.markets[0]?.symbol);
      return { ID: next(known.markets), ...market && { '--like': market.symbol, SYMBOL: `/${market.symbol.split('/')[1]}`, '--tick': market.tick, '--lot': market.lot,
        '--max-quantity': market.max_quantity, '--protection-band': market.band } };
    },
  },
  reschedule: {
    now(values, known) {
      const market = marketOf(known, values.SYMBOL);
      return market && { '--opens': market.opens_at > 0 ? new Date(market.opens_at).toISOString() : '', '--opening-auction': `${market.opening_auction_ms}ms` };
    },
  },
  'instrument-terms': {
    now(values, known) {
      const market = marketOf(known, values.SYMBOL);
      return market && { '--tick': market.tick, '--lot': market.lot, '--min-notional': market.min_notional };
    },
  },
  'create-asset': {
    propose: (values, { assets }) => ({ ID: next(assets) }),
  },
  'set-asset': {
    now(values, { assets }) {
      const asset = assets.find(({ name }) => name === values.ASSET);
      return asset && { '--display-name': asset.display_name, '--decimals': asset.decimals, '--scale': asset.scale };
    },
  },
  'fee-tier': {
    propose(values, { fee_tiers: tiers }) {
      const tier = tiers.find((each) => String(each.tier) === values.TIER);
      return tier ? { MAKER_PPM: tier.maker, TAKER_PPM: tier.taker } : { TIER: next(tiers.map((each) => ({ id: each.tier }))) };
    },
  },
  'volume-tier': {
    propose: (values, { volume_asset: asset, fee_tiers: tiers }) => ({ ASSET: asset, AMOUNT: tiers.find((each) => String(each.tier) === values.TIER)?.min_volume }),
  },
  'set-account': {
    now: (values, { account }) => account && { '--status': account.status, '--fee-tier': account.fee_tier, '--max-open-orders': account.max_open_orders, '--max-orders-per-second': account.max_orders_per_second },
  },
  'account-limits': {
    now(values, { account }) {
      const limits = account?.limits.find(({ symbol }) => symbol === values['--instrument']) ?? account?.limits[0];
      return limits && { '--max-order-quantity': limits.quantity, '--max-order-notional': limits.notional, '--max-position': limits.position };
    },
  },
  'create-account': {
    propose: (values, known) => ({ ACCOUNT: known.next_account }),
  },
  import: { always: { '--confirm': 'true', '--credit': 'true' } },
  'withdrawal-rules': {
    now(values, { assets }) {
      const asset = assets.find(({ name }) => name === values.ASSET);
      return asset?.fee && { '--fee': asset.fee, '--minimum': asset.minimum, '--daily-limit': asset.daily_limit, '--enable': asset.withdrawals ? '--enable' : '--disable' };
    },
  },
};

export const TOPICS = ['Markets', 'Customers', 'Money', 'Status page', 'Access', 'Cluster'];

/** What a command says, without what only helps at a terminal. */
export const plain = (text) => text.replace(/: see (?:'[^']*'|--help)/g, '').replace(/\b(an )?instrument/g, (all, an) => (an ? 'a market' : 'market')).replace(/\bInstrument/g, 'Market');

function named(name) {
  const words = name.replace(/^--/, '').replace(/[-_]/g, ' ').toLowerCase();
  return words[0].toUpperCase() + words.slice(1);
}

/** An action as the process describes it, in the page's words. */
export function worded({ words, ...action }) {
  const field = (each) => {
    const [label = named(each.name), hint = `${plain(each.description)}.`, kind = each.kind] = words.fields[each.name] ?? FIELDS[each.name] ?? [];
    return { ...each, label, hint, kind, none: words.none[each.name], nameOf: (choice) => words.choices[choice] ?? named(choice) };
  };
  return { about: plain(action.description.join(' ')), ...action, ...words, ...VALUES[action.name],
    fields: action.fields.map(field).sort((one, other) => (other.name === words.first) - (one.name === words.first)) };
}
