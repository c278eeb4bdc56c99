// How the page words the actions of 'exchange admin'. Their fields come from the commands: an action or an option that
// is missing here still appears, under its own name and with its own description.
//
// topic    under which it stands in the list of all actions; null for one that needs a row of a table
// fields   by name: [label, hint, kind]; the last two replace the command's
// now      what the fields are at present; only what differs from it is sent
// propose  what the fields begin with
// always   values that are sent without being shown

const next = (rows) => String(Math.max(0, ...rows.map(({ id }) => id)) + 1);
const marketOf = ({ markets }, symbol) => markets.find((each) => each.symbol === symbol);

const SCALES = { 1: '1 coin', 1000: '1,000 coins', 1000000: '1,000,000 coins' };

const ROLES = { viewer: 'Viewer: sees all but who the customers are', support: 'Support: helps, limits and blocks customers', markets: 'Markets: runs markets and fees',
  treasury: 'Treasury: moves money, decides on checks', owner: 'Owner: gives access, looks after the cluster' };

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

const ACTIONS = {
  halt: { topic: 'Markets', title: 'Halt a market', stops: true, fields: { '--for': ['For how long', 'Empty: until somebody opens it.'] } },
  resume: { topic: 'Markets', title: 'Open a market' },
  status: {
    topic: 'Markets', title: 'Change a market’s state', about: 'Limits what a market accepts, or opens it with an auction.',
    fields: { STATUS: ['State', ''], '--for': ['For how long', 'Only for a halt or an auction. Empty: until somebody changes it.'] },
    choices: { open: 'Open: all orders', 'post-only': 'Post only: orders that do not trade at once', 'cancel-only': 'Cancel only: cancels and smaller quantities',
      halted: 'Halted: cancels only', auction: 'Auction: orders are collected, then trade at one price' },
  },
  'instrument-rules': {
    topic: 'Markets', title: 'Change a market’s rules', about: 'Open orders stay.',
    fields: { '--collar': ['Price collar', 'An order that would trade further from the last price halts the market. 0: no collar.'],
      '--halt': ['Halt after the collar is hit', 'Up to a day. 0: until somebody opens it.'], '--auction': ['Auction after a timed halt', 'Up to a day. 0: no auction.'] },
    now(values, known) {
      const market = marketOf(known, values.SYMBOL);
      return market && { '--max-quantity': market.max_quantity, '--protection-band': market.band, '--collar': market.collar, '--halt': `${market.halt_ms}ms`, '--auction': `${market.auction_ms}ms` };
    },
  },
  'create-instrument': {
    topic: 'Markets', title: 'New market', about: 'It opens at once, unless you announce it. It gets the collar and the halt times of the market that it copies.', first: '--like',
    fields: { '--like': ['Copy from', ''], ID: ['Number', 'The next free one. Programs on the binary port use it.'], SYMBOL: ['Trades', 'Both assets must exist.', 'PAIR'] },
    none: { '--like': 'Nothing' },
    propose(values, known) {
      const market = marketOf(known, values['--like'] ?? known.markets[0]?.symbol);
      return { ID: next(known.markets), ...market && { '--like': market.symbol, SYMBOL: `/${market.symbol.split('/')[1]}`, '--tick': market.tick, '--lot': market.lot,
        '--max-quantity': market.max_quantity, '--protection-band': market.band } };
    },
  },
  reschedule: {
    topic: 'Markets', title: 'Change a market’s opening', about: 'For a market that is announced.',
    fields: { '--opens': ['Opens at', ''], '--announced': ['Remove the opening time', ''], '--now': ['Open it at once', ''] },
    now(values, known) {
      const market = marketOf(known, values.SYMBOL);
      return market && { '--opens': market.opens_at > 0 ? new Date(market.opens_at).toISOString() : '', '--opening-auction': `${market.opening_auction_ms}ms` };
    },
  },
  'instrument-terms': {
    topic: 'Markets', title: 'Change a market’s steps', about: 'Open orders that do not fit the new steps are cancelled. You see their number before you confirm.',
    fields: { '--preview': ['Preview', '', 'HIDDEN'] },
    now(values, known) {
      const market = marketOf(known, values.SYMBOL);
      return market && { '--tick': market.tick, '--lot': market.lot, '--min-notional': market.min_notional };
    },
  },
  delist: { topic: 'Markets', title: 'Delist a market', stops: true },
  relist: { topic: 'Markets', title: 'List a market again', about: 'It opens at once, unless you announce it.' },
  'create-asset': { topic: 'Markets', title: 'New asset', about: 'An asset cannot be removed, and its ticker cannot change.', choices: SCALES, none: { '--scale': SCALES[1] }, first: 'NAME', fields: { ID: ['Number', 'The next free one.'], NAME: ['Ticker', 'Up to 8 letters and digits, such as SOL.', 'TICKER'] },
    propose: (values, { assets }) => ({ ID: next(assets) }) },
  'set-asset': {
    topic: 'Markets', title: 'Change an asset', about: 'Its name, its decimals, and the size of a listed unit.', choices: SCALES,
    now(values, { assets }) {
      const asset = assets.find(({ name }) => name === values.ASSET);
      return asset && { '--display-name': asset.display_name, '--decimals': asset.decimals, '--scale': asset.scale };
    },
  },
  'fee-tier': {
    topic: 'Markets', title: 'Set a fee tier', fields: { TIER: ['Tier', '0 to 254.', 'NUMBER'] },
    propose(values, { fee_tiers: tiers }) {
      const tier = tiers.find((each) => String(each.tier) === values.TIER);
      return tier ? { MAKER_PPM: tier.maker, TAKER_PPM: tier.taker } : { TIER: next(tiers.map((each) => ({ id: each.tier }))) };
    },
  },
  'volume-tier': {
    topic: 'Markets', title: 'Set the volume of a fee tier', about: 'Firms earn the tier by their volume of 30 days, from the next UTC day on.',
    fields: { TIER: ['Tier', ''], ASSET: ['Counted in', 'The same for all tiers. Counting begins when the first tier gets a volume.'], AMOUNT: ['Smallest volume', '0: volume does not earn this tier.'] },
    propose: (values, { volume_asset: asset, fee_tiers: tiers }) => ({ ASSET: asset, AMOUNT: tiers.find((each) => String(each.tier) === values.TIER)?.min_volume }),
  },
  'market-fees': {
    topic: 'Markets', title: 'Set a market’s own fees', about: 'They also apply to higher tiers without fees of their own in this market. Open orders keep their fees.',
    fields: { TIER: ['Tier', ''], '--remove': ['Remove this tier’s own fees in the market', ''] },
  },

  'kill-switch': { topic: 'Customers', title: 'Block an account', stops: true, about: 'Blocks the account and cancels all its open orders, with those of its sub-accounts.' },
  'mass-cancel': { topic: 'Customers', title: 'Cancel orders', stops: true, about: 'Cancels open orders. Their owners can continue to trade.',
    fields: { ACCOUNT: ['Account', 'Its number, or “all”.'], '--side': ['Side', ''], '--firm': ['Include its sub-accounts', ''] }, none: { '--instrument': 'All markets', '--side': 'Both' } },
  'cancel-order': { topic: 'Customers', title: 'Cancel an order', stops: true, fields: { ORDER: ['Order', ''] } },
  'set-account': {
    topic: 'Customers', title: 'Change an account’s terms', about: 'State, fee tier, and how many orders it may have.',
    fields: { '--status': ['State', 'A block cancels the open orders of the account and its sub-accounts. A blocked account cannot place orders or withdraw.'], '--max-open-orders': ['Open orders, at most', '0: the exchange’s limit.'], '--max-orders-per-second': ['Orders per second, at most', '0: no limit.'] },
    now: (values, { account }) => account && { '--status': account.status, '--fee-tier': account.fee_tier, '--max-open-orders': account.max_open_orders, '--max-orders-per-second': account.max_orders_per_second },
  },
  'account-limits': {
    topic: 'Customers', title: 'Set risk limits', about: 'Limits the size of orders and positions; 0 means no limit. Open orders stay.', none: { '--instrument': 'All without limits of their own' },
    fields: { '--max-order-quantity': ['Largest order'], '--max-order-notional': ['Largest value of an order'], '--max-position': ['Largest position'], '--remove': ['Remove this market’s own limits', ''] },
    now(values, { account }) {
      const limits = account?.limits.find(({ symbol }) => symbol === values['--instrument']) ?? account?.limits[0];
      return limits && { '--max-order-quantity': limits.quantity, '--max-order-notional': limits.notional, '--max-position': limits.position };
    },
  },
  'create-account': { topic: 'Customers', title: 'New account', about: 'For somebody who does not sign up, such as a market maker.', fields: { ACCOUNT: ['Number', 'The next free one. Numbers are never reused.'] },
    propose: (values, known) => ({ ACCOUNT: known.next_account }) },
  'sub-account': { topic: 'Customers', title: 'Create or rename a sub-account', about: 'A sub-account has its own balances, orders and keys, and pays its master’s fees.',
    fields: { ACCOUNT: ['Master account', ''], NAME: ['Name', 'Up to 64 bytes of UTF-8, unique within the firm.'], '--rename': ['Sub-account to rename', 'Its number. Empty: a new one.'] } },
  'api-key': { topic: 'Customers', title: 'Create or change an API key', about: 'The secret of a new key is shown once.',
    none: { '--trade': 'No change; a new key can trade', '--withdraw': 'No change; a new key cannot withdraw' },
    fields: { '--id': ['Key to change', 'Empty: a new key.'], '--create': ['Create it if it does not exist', ''], '--generation': ['Generation of the secret'], '--trade': ['Trading', ''], '--withdraw': ['Withdrawals', ''], '--disable': ['Revoke the key for good', ''],
      '--spend': ['It may spend at most', 'It can then spend no other asset. Empty: no change.'], '--spend-freely': ['Lift its spending limits', ''] } },
  'people reset-second-factor': { topic: 'Customers', title: 'Reset a second factor' },
  'people change-email': { topic: 'Customers', title: 'Change an e-mail address', fields: { EMAIL: ['New e-mail address', ''] } },
  'people close': { topic: 'Customers', title: 'Close an account', stops: true, fields: { '--give-up-dust': ['The customer gives up the dust'] } },
  'close-account': { topic: 'Customers', title: 'Close an account without a log-in', stops: true, fields: { '--give-up-dust': ['The customer gives up the dust'] },
    about: 'For an empty account whose owner has not signed up, or has been erased. It can be reopened.' },
  statement: { topic: 'Customers', title: 'Show a statement', about: 'An account’s opening and closing balances for a period.',
    fields: { '--from': ['First day'], '--through': ['Last day'] } },
  'people approve': { topic: null, title: 'Approve a request', about: 'Approves what somebody else has asked for.' },
  'people reject': { topic: null, title: 'Reject a request' },
  checks: { topic: null, title: 'Decide on a check', about: '', fields: { WHAT: ['Check of'], WHICH: ['Which'] } },
  'held release': { topic: null, title: 'Release a held item', fields: { ITEM: ['Item'] } },
  'held reject': { topic: null, title: 'Reject a held item', fields: { ITEM: ['Item'] } },

  deposit: { topic: 'Money', title: 'Book a deposit', about: 'Credits money that has arrived outside the networks, such as at a bank.',
    fields: { AMOUNT: ['Amount', ''], '--id': ['Reference', 'The bank’s reference or the transaction. Each is credited only once, and the customer sees it.'] } },
  adjust: { topic: 'Money', title: 'Correct a balance', fields: { AMOUNT: ['Correction', '', 'SIGNED'], '--id': ['Reference', 'Each is used only once, so that repeating the correction does no harm. The customer sees it.'] } },
  import: {
    topic: 'Money', title: 'Import payments', about: 'Credits a bank’s statement or an airdrop. You see every row first, and none is credited twice.', always: { '--confirm': 'true', '--credit': 'true' },
    fields: { FILE: ['File', 'camt.053 or CSV, with at most 10,000 rows. Rows are matched by the customer’s reference, or by a column named “account”.'],
      '--label': ['Label', 'Customers see it. Empty: “Bank transfer”. A file without dates or references needs one, and is credited once per label.'],
      '--decimal-mark': ['', '', 'HIDDEN'], '--date-order': ['', '', 'HIDDEN'], '--balances': ['', '', 'HIDDEN'],
      '--column': ['', '', 'HIDDEN'], '--confirm': ['', '', 'HIDDEN'], '--credit': ['', '', 'HIDDEN'] },
  },
  'deposit-instructions': { topic: 'Money', title: 'Set deposit instructions', about: 'Tells customers where to send an asset that has no network. Each also sees a reference of their own.',
    fields: { '--text': ['Instructions', 'The account’s holder, number and bank.'], '--remove': ['Remove the instructions', ''] } },
  'collect-fees': { topic: 'Money', title: 'Collect fees', about: 'Moves fees to an account of your own, from which you trade or withdraw as usual. The view Revenue shows how much there is.',
    fields: { FEES: ['Kind', ''], AMOUNT: ['Amount', ''], ACCOUNT: ['Your account', ''], '--new-account': ['This account is ours, and receives fees for the first time', ''], '--id': ['Reference', 'Such as the month. Each moves an asset’s fees only once.'] },
    choices: { trading: 'Trading fees', withdrawal: 'Withdrawal fees' } },
  'withdrawal-rules': {
    topic: 'Money', title: 'Change withdrawal rules', about: 'Open withdrawals keep their fee. Do not open assets that need a tag or memo, or addresses of over 64 characters.',
    fields: { '--fee': ['Fee', ''], '--minimum': ['Smallest amount', ''], '--daily-limit': ['Daily limit of an account', 'Per UTC day, without fees. 0: no limit.'], '--enable': ['Withdrawals', ''] },
    now(values, { assets }) {
      const asset = assets.find(({ name }) => name === values.ASSET);
      return asset?.fee && { '--fee': asset.fee, '--minimum': asset.minimum, '--daily-limit': asset.daily_limit, '--enable': asset.withdrawals ? '--enable' : '--disable' };
    },
  },
  'end-withdrawal': { topic: null, title: 'End a withdrawal', about: 'A stopped withdrawal is never paid, and is refunded once it is known to be unpaid. The customer then sees your reason.',
    fields: { ID: ['Withdrawal'], '--completed': ['Paid by', 'The bank’s reference or the transaction.'], '--failed': ['Stop it for good'],
      '--unpaid': ['I have made sure that it was not paid'], '--shared-reference': ['The same payment has paid other withdrawals too', ''],
      '--network-fee': ['Cost of the payment', 'The rest of the fee goes to the exchange. Empty: nothing.'] } },

  announce: { topic: 'Status page', title: 'Publish a message', fields: { '--incident': ['Incident', '', 'HIDDEN'] } },
  retract: { topic: null, title: 'Take a message back', fields: { NUMBER: ['Message'] } },

  invite: { topic: 'Access', title: 'Invite an operator', fields: { ROLES: ['Roles', ''] }, choices: ROLES,
    about: 'Also replaces a lost password or phone. An operator keeps the present roles unless you choose some. Another owner must approve it.' },
  'set-roles': { topic: 'Access', title: 'Change an operator’s roles', fields: { ROLES: ['Roles', ''] }, choices: ROLES },
  'remove-operator': { topic: 'Access', title: 'Remove an operator', stops: true },
  principal: { topic: 'Access', title: 'Give a key a role', fields: { ROLE: ['Role', ''], PUBLIC_KEY: ['Public key', '64 hex digits.'], '--disable': ['Take the role away', ''] } },

  snapshot: { topic: 'Cluster', title: 'Take a snapshot' },
  'state-hash': { topic: 'Cluster', title: 'Record a hash of the state' },
  'encoding-version': { topic: 'Cluster', title: 'Switch on a new version’s features', fields: { VERSION: ['Encoding version', ''], '--force': ['Go ahead despite warnings', 'If a process cannot be checked, or the ledger cannot switch its layout yet.'] } },
  space: { topic: 'Cluster', title: 'Show disk space' },
  consumers: { topic: 'Cluster', title: 'Show the journal’s consumers' },
  consumer: { topic: 'Cluster', title: 'Register or remove a consumer', fields: { '--register': ['The journal', ''] } },
  retention: { topic: 'Cluster', title: 'Change how long the journal is kept', about: 'What you leave empty stays as it is.',
    fields: { '--margin': ['Keep it for at least', 'Longer than the age of the oldest backup that you would restore; up to 366 days.'], '--scarce-members': ['Full disks that stop new orders', '1 to 16.'] } },
};

export const TOPICS = ['Markets', 'Customers', 'Money', 'Status page', 'Access', 'Cluster', 'Other'];

/** What a command says, without what only helps at a terminal. */
export const plain = (text) => text.replace(/: see (?:'[^']*'|--help)/g, '').replace(/\b(an )?instrument/g, (all, an) => (an ? 'a market' : 'market')).replace(/\bInstrument/g, 'Market');

function named(name) {
  const words = name.replace(/^--/, '').replace(/[-_]/g, ' ').toLowerCase();
  return words[0].toUpperCase() + words.slice(1);
}

/** An action as the process describes it, in the page's words. */
export function worded(action) {
  const words = ACTIONS[action.name] ?? {};
  const field = (each) => {
    const [label = named(each.name), hint = `${plain(each.description)}.`, kind = each.kind] = words.fields?.[each.name] ?? FIELDS[each.name] ?? [];
    return { ...each, label, hint, kind, none: words.none?.[each.name], nameOf: (choice) => words.choices?.[choice] ?? named(choice) };
  };
  return { topic: 'Other', title: named(action.name), about: plain(action.description.join(' ')), ...action, ...words,
    fields: action.fields.map(field).sort((one, other) => (other.name === words.first) - (one.name === words.first)) };
}
