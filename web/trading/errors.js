// Explains the error codes of docs/developers/errors.md in the page's language.

import { language, t } from './texts.js';

/** @type {[codes: string[], text: string][]} */
const EXPLANATIONS = [
  [['NO_ANSWER'], t`The exchange is not responding. Try again in a moment.`],
  [
    ['IN_DOUBT'],
    t`The exchange did not respond in time. It may have executed your request: check your orders before you try again.`,
  ],
  [['EXPIRED_COMMAND'], t`Your request was delayed for too long, so it was not executed.`],
  [['INTERNAL'], t`The exchange had an internal error. Check the result before you try again.`],
  [['HISTORY_ARCHIVED'], t`Some of these days are archived. Choose later ones, or ask support.`],
  [['RATE_LIMITED'], t`Too many requests. Wait a moment.`],
  [['ORDER_ENTRY_SUSPENDED', 'INSTRUMENT_CANCEL_ONLY'], t`This market takes no new orders at the moment.`],
  [['INSTRUMENT_HALTED'], t`Trading is halted: you can only cancel orders.`],
  [['INSTRUMENT_POST_ONLY', 'POST_ONLY_WOULD_TAKE'], t`Post-only: orders that would trade at once are rejected.`],
  [['INSTRUMENT_IN_AUCTION'], t`During an auction, use a limit order that can rest in the book.`],
  [['UNKNOWN_SYMBOL', 'UNKNOWN_INSTRUMENT'], t`No such market.`],
  [['UNSUPPORTED'], t`The exchange does not support this combination of options.`],
  [['UNKNOWN_ORDER', 'ORDER_CLOSED'], t`This order is no longer open.`],
  [['DUPLICATE_CLIENT_ORDER_ID'], t`Another open order has this client order id.`],
  [['INVALID_CLIENT_ORDER_ID'], t`A client order id has up to 36 ASCII characters.`],
  [['INVALID_PRICE', 'PRICE_NOT_ON_TICK'], t`The price must be a positive multiple of the price step.`],
  [['INVALID_QUANTITY', 'QUANTITY_NOT_ON_LOT'], t`The quantity must be a positive multiple of the quantity step.`],
  [['QUANTITY_TOO_LARGE', 'NOTIONAL_OVERFLOW', 'BALANCE_OVERFLOW'], t`The order is too large for this market.`],
  [['BOOK_SIDE_FULL'], t`This side of the order book has no room for your order. Try a smaller one, or try later.`],
  [['ORDER_TOO_SMALL', 'INVALID_QUOTE_AMOUNT'], t`The order is too small for this market.`],
  [['INVALID_STOP_PRICE', 'INVALID_TRAILING_OFFSET'], t`This order cannot have this trigger.`],
  [['WOULD_TRIGGER'], t`The last price has already reached the trigger.`],
  [['INVALID_DISPLAY_QUANTITY'], t`The visible quantity must be below the quantity, and at least 1 % of it.`],
  [['INVALID_EXPIRE_TIME'], t`Choose a time in the future.`],
  [['INVALID_OCO', 'INVALID_EXIT'], t`The take profit or the stop-loss is on the wrong side of the price.`],
  [['INVALID_DURATION'], t`This duration is out of range.`],
  [['NOTHING_TO_AMEND'], t`Nothing has changed.`],
  [['QUANTITY_BELOW_FILLED'], t`The quantity must be above what has been filled.`],
  [['NO_LIQUIDITY'], t`The other side of the order book is empty or too far from recent prices. Use a limit order.`],
  [['NO_LAST_PRICE'], t`This market has no price yet.`],
  [['NO_POSITION_TO_REDUCE'], t`You have no position that this order could reduce.`],
  [['INSUFFICIENT_BALANCE'], t`Your available balance is too low for this.`],
  [['ACCOUNT_BLOCKED'], t`Your account is blocked. Contact support.`],
  [['TOO_MANY_OPEN_ORDERS'], t`You have too many open orders. Cancel some.`],
  [['ORDER_CAPACITY'], t`The exchange has no room for more open orders. Cancel some, or try again later.`],
  [
    [
      'ACCOUNT_CAPACITY',
      'BALANCE_CAPACITY',
      'POSITION_CAPACITY',
      'API_KEY_CAPACITY',
      'SPENDING_LIMIT_CAPACITY',
      'CONNECTION_CAPACITY',
      'WITHDRAWAL_CAPACITY',
    ],
    t`The exchange has reached its capacity for this. Try again later.`,
  ],
  [['TOO_MANY_TRAILING_STOPS'], t`This market takes no more trailing stops. Use a stop order.`],
  [['ACCOUNT_QUANTITY_LIMIT', 'ACCOUNT_NOTIONAL_LIMIT'], t`The order is larger than your account’s limit.`],
  [['POSITION_LIMIT'], t`With your open orders, your position could exceed its limit.`],
  [['SPENDING_LIMIT'], t`The spending limits of this API key do not allow this.`],
  [['MAKER_PROTECTION'], t`Your market-maker protection has frozen post-only orders in this market.`],
  [['MASTER_ACCOUNT_ONLY'], t`Only the master account can do this.`],
  [['TOO_MANY_SUB_ACCOUNTS'], t`You cannot have more sub-accounts.`],
  [['ALREADY_EXISTS'], t`Another sub-account has this name.`],
  [['INVALID_NAME', 'INVALID_LABEL'], t`This name is empty, too long, or has characters that are not allowed.`],
  [['INVALID_AMOUNT', 'TOO_MANY_DECIMALS'], t`The amount must be above 0, without too many decimals.`],
  [['INVALID_ADDRESS'], t`This address is mistyped, or cannot receive this asset.`],
  [['DEPOSITS_DISABLED'], t`This asset cannot be deposited on this network now.`],
  [['INVALID_BANK_CODE'], t`The bank’s code is missing or mistyped. An account without an IBAN needs it.`],
  [['INVALID_BENEFICIARY'], t`Enter a shorter name for the beneficiary, in plain text.`],
  [['WITHDRAWALS_DISABLED'], t`This asset cannot be withdrawn now.`],
  [['WITHDRAWAL_TOO_SMALL'], t`The amount is below the smallest withdrawal.`],
  [['WITHDRAWAL_FEE_TOO_HIGH'], t`The fee has risen. Start the withdrawal again.`],
  [['WITHDRAWAL_LIMIT'], t`This would exceed your daily withdrawal limit.`],
  [['WITHDRAWAL_NOT_CANCELLABLE'], t`This withdrawal can no longer be cancelled: it is being paid, or has been paid.`],
  [
    ['OUTCOME_UNKNOWN'],
    t`A withdrawal of this amount may already have been paid. Check with the recipient; to withdraw again, change the amount.`,
  ],
  [['TOO_MANY_WITHDRAWALS'], t`Wait until one of your withdrawals has ended.`],
  [['SESSION_ENDED', 'NOT_LOGGED_IN', 'MISSING_CREDENTIALS', 'KEY_CHANGED'], t`Your session has ended. Log in again.`],
  [['OTHER_SESSION'], t`This browser now uses another account. Reload the page.`],
  [
    ['INVALID_API_KEY', 'INVALID_SIGNATURE', 'INVALID_CREDENTIALS'],
    t`The API key or its secret is wrong, or the key is disabled.`,
  ],
  [['STALE_TIMESTAMP'], t`Your device’s clock is wrong.`],
  [['NOT_PERMITTED', 'RESERVED_ACCOUNT', 'NOT_A_TEST_ACCOUNT'], t`You do not have permission to do this.`],
  [['ADDRESS_NOT_ALLOWED'], t`This API key cannot be used from your IP address.`],
  [['INVALID_EMAIL'], t`Enter an address such as name@example.com, without accents before the @.`],
  [['INVALID_DOMAIN'], t`Enter the part after the @ in its ASCII form, which begins with xn--.`],
  [['EMAIL_TAKEN'], t`This e-mail address already has an account.`],
  [['INVALID_PASSWORD'], t`Use 10 to 200 characters that are hard to guess, such as several words.`],
  [['WRONG_PASSWORD'], t`Wrong e-mail address or password.`],
  [['CODE_NEEDED'], t`Confirm with a code or a passkey.`],
  [['WRONG_CODE', 'INVALID_CODE'], t`This code is wrong or has been used. Wait for the next one.`],
  [
    ['WRONG_PASSKEY', 'UNKNOWN_PASSKEY', 'INVALID_CREDENTIAL'],
    t`This passkey was not accepted. Try again, or use another method.`,
  ],
  [['NO_SECOND_FACTOR'], t`Set up an authenticator app or a passkey first.`],
  [['TOO_MANY_ATTEMPTS'], t`Too many attempts. Try again later.`],
  [['LINK_EXPIRED', 'INVALID_TOKEN'], t`This link has been used or has expired.`],
  [['WAITING_FOR_OPERATOR'], t`Your application is being reviewed. Log in later with your password.`],
  [['CUSTOMER_REFUSED'], t`The exchange cannot open an account for you. Contact support.`],
  [['INVALID_DAYS'], t`Enter a whole number of days, up to ten years.`],
  [['INVALID_ADDRESSES'], t`Enter IP addresses or networks, in up to 64 characters.`],
  [['INVALID_SPENDING_LIMITS'], t`These spending limits were not accepted. Give each asset only one.`],
  [['ADDRESS_KNOWN', 'PASSKEY_KNOWN'], t`You have already added this.`],
  [['TOO_MANY_ADDRESSES', 'TOO_MANY_KEYS', 'TOO_MANY_PASSKEYS'], t`You cannot add more. Remove one first.`],
  [['NOT_EMPTY', 'INVALID_DUST'], t`Withdraw all your money first.`],
  [['NO_MAIL'], t`The exchange cannot send e-mail right now.`],
];

const BY_CODE = new Map(EXPLANATIONS.flatMap(([codes, text]) => codes.map((code) => [code, text])));

/** The server's messages for these are written for people and add details, so the English page shows them. */
const DETAILED = [
  'CUSTOMER_REFUSED',
  'INVALID_ADDRESS',
  'INVALID_ADDRESSES',
  'INVALID_BENEFICIARY',
  'INVALID_SPENDING_LIMITS',
  'TOO_MANY_ATTEMPTS',
];

/** @typedef {{ status?: number, code: string, message?: string }} Failure An error from REST or the WebSocket. */

/**
 * Capitalises and punctuates a message of the server.
 *
 * @param {string} message
 */
export const sentence = (message) =>
  `${message.charAt(0).toUpperCase()}${message.slice(1)}${message.endsWith('.') ? '' : '.'}`;

/**
 * @param {Failure} failure
 * @returns {string}
 */
export function explain({ status = 0, code, message }) {
  const original = language === 'en' && message ? sentence(message) : null;
  const translated = BY_CODE.get(code);
  if (translated) {
    return original && DETAILED.includes(code) ? original : translated;
  }
  if (status >= 500) {
    return t`This service is unavailable right now. Try again in a moment.`;
  }
  if (status === 404) {
    return t`This was not found. Reload the page.`;
  }
  return original ?? t`The exchange refused the request (${code}).`;
}
