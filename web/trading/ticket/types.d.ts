import type { AccountFacts, Level, MarketFacts, Side } from '../types.js';

export type OrderType = keyof typeof import('../ticket-form.js').TYPES;
export type PriceField = 'price' | 'stop_price' | 'stop_limit_price' | 'take_profit' | 'stop_loss';
export type NumberField = PriceField | 'trailing' | 'quantity' | 'total' | 'display_quantity';

export interface TypeRules {
  name: string;
  fields: string[];
  lives: string[];
  rests?: boolean;
  posts?: boolean;
  hasExits?: boolean;
  labels?: Record<string, string>;
}

/** The controls by name. Numbers are kept as they were typed. */
export interface Values extends Record<NumberField, string> {
  side: Side;
  type: OrderType;
  unit: 'base' | 'quote';
  trailing_unit: 'percent' | 'price';
  life: string;
  expire_time: string;
  exits: boolean;
  post_only: boolean;
  reduce_only: boolean;
  self_trade_prevention: string;
  client_order_id: string;
}

export interface State {
  values: Values;
  /** Whether the trader has used the form. From then on, a click in the book sets only a price. */
  isBegun: boolean;
  /** Whether the price field is the trader's. Until then, a limit order takes the market's price. */
  isPriceChosen: boolean;
  /** The field that the trader typed last. The other one is computed from it. */
  sizedBy: 'quantity' | 'total';
  /** The slider's percentage of the available balance. */
  share: number;
  /** The number field that had the focus last; null once an exit has been typed. */
  focused: NumberField | null;
  /** The fields whose errors are shown. */
  checked: string[];
  /** The time in force last chosen for each order type. */
  lives: Partial<Record<OrderType, string>>;
}

export type Action =
  | { kind: 'set'; field: keyof Values; value: string | boolean }
  | { kind: 'focus' | 'blur'; field: NumberField }
  | { kind: 'step'; field: NumberField; steps: bigint }
  | { kind: 'share'; percent: number }
  | { kind: 'best'; side: 'bids' | 'asks' }
  | { kind: 'level'; level: Level & { side: 'bid' | 'ask' } }
  | { kind: 'protect'; quantity: bigint }
  | { kind: 'restore'; saved: State }
  | { kind: 'submit' | 'placed' | 'market' | 'prices' | 'terms' | 'reset' };

/** Everything outside the form that it depends on. */
export interface Context {
  market: MarketFacts;
  account: AccountFacts;
  isTestAccount: boolean;
  isVisitor?: boolean;
  now: number;
}

export interface OrderRequest {
  /** The amounts in units, for the preview. */
  order: { side: Side; type: OrderType; quantity?: bigint };
  path: string;
  body: {
    side: Side;
    take_profit?: { price?: string; stop_price?: string };
    stop_loss?: { stop_price: string };
  };
}

export interface Problem {
  field: string;
  message: string;
}

export interface Review {
  /** Null while a field is missing or wrong. */
  request: OrderRequest | null;
  problem: Problem | null;
  /** Each row has a name, a value and, if that is rounded, the exact value. */
  rows: string[][];
  label: string;
  hint: string;
  isClosed: boolean;
  /** The asset to offer a deposit of, if any. */
  lacking: string | null;
}
