// What the typed modules read of the API's objects (docs/openapi.yaml) and of the page's services.
// A string amount is a decimal as the API writes it; a bigint amount is in units of 10^-8.

export type Side = 'buy' | 'sell';

export interface Terms {
  symbol: string;
  base: string;
  quote: string;
  tick_size: string;
  lot_size: string;
  protection_band: string;
  min_notional?: string;
  status?: string;
  listing?: 'announced' | 'listed' | 'delisted';
  opens_at?: string | null;
  opening_auction_ms?: number;
}

export interface Asset {
  asset: string;
  name: string;
  decimals: number;
}

export interface Balance {
  available: string;
  held: string;
  total: string;
}

/** A deposit or a withdrawal. */
export interface Payment {
  kind: 'deposit' | 'withdrawal';
  id: string;
  time: string;
  asset: string;
  amount: string;
  fee?: string;
  status: string;
  reason?: string;
  cancel_requested?: boolean;
  signed?: boolean;
  network?: string;
  address?: string;
  beneficiary?: string;
  reference?: string;
  label?: string;
  transaction_id?: string;
  transaction_url?: string;
  confirmations?: number;
  required_confirmations?: number;
}

export interface LedgerEntry {
  asset: string;
  amount: string;
  kind: string;
  time: string;
  symbol?: string;
  trade_id?: string;
  deposit_id?: string;
  withdrawal_id?: string;
  reference?: string;
  label?: string;
  address?: string;
  beneficiary?: string;
  network?: string;
  transaction_id?: string;
  counter_account?: string;
  counter_account_name?: string;
}

export interface Level {
  price: bigint;
  quantity: bigint;
}

export interface MarketFacts {
  terms: Terms;
  book: { bids: Level[]; asks: Level[] };
  ticker: { last_price: string | null; status: string } | undefined;
  lastPrice?: string | null;
  areTradesLoaded?: boolean;
  isLive: boolean;
}

export interface AccountFacts {
  available(asset: string): bigint;
  ratesIn(symbol: string): { maker_rate: string; taker_rate: string } | null;
  isKnown?: boolean;
  subAccount?: string | null;
  problem?: string | null;
}

export interface Order {
  order_id: string;
  symbol: string;
  side: Side;
  type: string;
  status: string;
  quantity: string;
  filled_quantity: string;
  remaining_quantity: string;
  price?: string | null;
  stop_price?: string;
  average_price?: string | null;
  fills?: { price: string; quantity: string }[];
  fills_pending?: boolean;
  time_in_force?: string;
  expire_time?: string;
  display_quantity?: string;
  trailing_offset?: string;
  trailing_bps?: string;
  post_only?: boolean;
  reduce_only?: boolean;
  list_type?: string;
  persistent?: boolean;
  linked_order_id?: string;
  entry_order_id?: string;
  waiting_for_entry?: boolean;
  waiting_for_trigger?: boolean;
  triggered_at?: string;
  cancel_reason?: string;
}

export interface Fill {
  trade_id: string;
  symbol: string;
  side: Side;
  price: string;
  quantity: string;
}

/** What an account has bought minus what it has sold in a market. */
export interface NetPosition {
  symbol: string;
  quantity: string;
  cost: string;
  realised_pnl: string;
}

export interface Services {
  session: import('./session.js').Session;
  api: import('./api.js').Api;
  market: import('./market.js').Market;
  account: import('./account.js').Account & { orders: Map<string, Order> };
  news: import('./news.js').News;
}
