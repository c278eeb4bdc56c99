package io.unidatum.exchange.gateway.api;

import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Maps the cluster's reject reasons to HTTP errors. The error codes are the names in the SBE schema. Stateless and
 * thread safe.
 */
public final class RejectTable {
    /** The error of a cancel that has spared an order. Clients correct their clocks at this code, and try again. */
    public static final ApiError SPARED = new ApiError(
            401,
            "STALE_TIMESTAMP",
            "this cancel's time is so old that newer orders were left open: check your clock, and send it again");

    private static final int SUSPENSION_RETRY_SECONDS = 30;

    private RejectTable() {}

    /** Returns the HTTP status, code and message for a reject reason. */
    public static ApiError of(final RejectReason reason) {
        return switch (reason) {
            case MALFORMED, UNKNOWN_ENUM_VALUE ->
                of(400, reason, "the exchange could not read the request: check its fields");
            case UNSUPPORTED ->
                of(
                        422,
                        reason,
                        "this combination is not supported: see the table of types and times in force in "
                                + "/docs/orders#order-types");
            case EXPIRED_COMMAND ->
                retry(503, reason, "the request reached the cluster too late and had no effect: send it again");
            case PASSED_OVER ->
                retry(503, reason, "a later request reached the cluster first, so this had no effect: send it again");
            case IN_DOUBT ->
                of(504, reason, "the outcome is no longer known: look the order, transfer or withdrawal up");
            case OVERLOADED ->
                retry(
                        503,
                        reason,
                        "the exchange has too many recent requests, is cancelling many orders in this symbol, or is at "
                                + "another limit: try again later");
            case VALID_UNTIL_TOO_FAR, NOT_INITIALISED ->
                retry(503, reason, "the exchange cannot accept requests now: send it again later");
            case NOT_AUTHORISED, NOT_PROVEN ->
                retry(503, reason, "the cluster does not accept this gateway's key: its operator must register it");
            case REQUEST_ID_REUSED ->
                of(409, reason, "this Idempotency-Key was used for another request: use a new key");
            case RATE_LIMITED -> retry(429, reason, "your account has reached its orders per second: slow down");
            case UNKNOWN_ACCOUNT -> of(404, reason, "this account does not exist");
            case UNKNOWN_API_KEY -> of(404, reason, "your account has no API key with this id");
            case UNKNOWN_INSTRUMENT -> of(404, reason, "this symbol does not exist: see /api/v1/market/symbols");
            case UNKNOWN_ORDER -> of(404, reason, "your account has no open order with this id");
            case DUPLICATE_CLIENT_ORDER_ID ->
                of(409, reason, "an open order of your account has this client_order_id: choose another");
            case INVALID_PRICE -> of(400, reason, "price must be above 0 for a limit type and absent for all others");
            case PRICE_NOT_ON_TICK ->
                of(400, reason, "price must be a multiple of tick_size: see /api/v1/market/symbols");
            case INVALID_QUANTITY -> of(400, reason, "quantity must be above 0");
            case QUANTITY_NOT_ON_LOT ->
                of(400, reason, "quantity must be a multiple of lot_size: see /api/v1/market/symbols");
            case QUANTITY_TOO_LARGE -> of(400, reason, "quantity is above max_quantity: see /api/v1/market/symbols");
            case NOTIONAL_OVERFLOW -> of(400, reason, "price times quantity is out of range: make the order smaller");
            case ORDER_TOO_SMALL ->
                of(
                        400,
                        reason,
                        "the order is worth less than min_notional: make it larger, see /api/v1/market/symbols");
            case BOOK_SIDE_FULL ->
                of(
                        422,
                        reason,
                        "this side of the order book has no room for so large a quantity from your firm: "
                                + "make the order smaller, or cancel some");
            case INVALID_CLIENT_ORDER_ID ->
                of(400, reason, "client_order_id must be 1 to 36 printable ASCII characters");
            case NO_LIQUIDITY ->
                of(
                        422,
                        reason,
                        "the other side of the order book is empty or too far from recent prices: use a limit order");
            case QUANTITY_BELOW_FILLED ->
                of(422, reason, "the new quantity must be above what has been filled: cancel the order instead");
            case NOTHING_TO_AMEND -> of(400, reason, "the order already has this price, quantity and stop price");
            case INSUFFICIENT_BALANCE ->
                of(
                        422,
                        reason,
                        "your available balance does not cover the order, fees included: see"
                                + " /api/v1/account/balance");
            case ACCOUNT_BLOCKED ->
                of(403, reason, "your account is blocked or closed: contact the exchange's operator");
            case TOO_MANY_OPEN_ORDERS ->
                of(422, reason, "your account has reached its limit of open orders: cancel some");
            case INSTRUMENT_HALTED ->
                of(
                        422,
                        reason,
                        "trading in this symbol is halted, has yet to open, or has ended with its delisting: "
                                + "only cancels are accepted");
            case BALANCE_OVERFLOW -> of(422, reason, "a balance would be out of range: make the order smaller");
            case RESERVED_ACCOUNT -> of(403, reason, "this account belongs to the exchange");
            case INVALID_STOP_PRICE ->
                of(
                        400,
                        reason,
                        "stop_price must be a multiple of tick_size. It can be amended only while the order "
                                + "waits, and not for trailing stops; a triggered stop-loss takes only one that the "
                                + "last price has reached");
            case INVALID_DISPLAY_QUANTITY ->
                of(
                        400,
                        reason,
                        "display_quantity must be a multiple of lot_size, below quantity and at least 1 % of "
                                + "it, and the order must be able to rest");
            case INVALID_EXPIRE_TIME ->
                of(
                        400,
                        reason,
                        "expire_time must be in the future: a number is read as milliseconds since 1970, and your clock"
                                + " may be wrong");
            case INVALID_QUOTE_AMOUNT ->
                of(400, reason, "quote_amount does not buy one lot: give more, or use quantity");
            case INVALID_TRAILING_OFFSET ->
                of(
                        400,
                        reason,
                        "trailing_offset must be a multiple of tick_size, and the resulting trigger price above 0");
            case INVALID_OCO ->
                of(
                        400,
                        reason,
                        "a sell's price must be above its stop_price, a buy's below: swap or change them. "
                                + "A stop to buy that shrinks also needs a higher limit than its take profit");
            case WOULD_TRIGGER -> of(422, reason, "the last price has already reached the stop price: choose another");
            case INVALID_EXIT ->
                of(
                        400,
                        reason,
                        "a buy's take profit must be above its price and its stop-loss below; a sell's in reverse");
            case POST_ONLY_WOULD_TAKE ->
                of(422, reason, "the order would trade at once: choose another price, or leave out post_only");
            case NO_LAST_PRICE ->
                of(422, reason, "there is no last price yet to follow: use a stop order with a stop_price");
            case INVALID_QUOTE ->
                of(
                        400,
                        reason,
                        "each price may occur once per side, all bids must be below all asks, and there can be at most "
                                + "64 levels");
            case NO_POSITION_TO_REDUCE ->
                of(422, reason, "you have no position that this order could reduce: see /api/v1/account/positions");
            case ACCOUNT_QUANTITY_LIMIT ->
                of(422, reason, "the quantity is above your account's limit for an order: see /api/v1/account/risk");
            case ACCOUNT_NOTIONAL_LIMIT ->
                of(422, reason, "the order's value is above your account's limit: see /api/v1/account/risk");
            case POSITION_LIMIT ->
                of(
                        422,
                        reason,
                        "with your open orders, your position could exceed its limit: cancel some, see "
                                + "/api/v1/account/risk");
            case SPENDING_LIMIT ->
                of(
                        422,
                        reason,
                        "this API key may not spend that much of this asset now: see /api/v1/account/spending-limits");
            case INSTRUMENT_POST_ONLY ->
                of(422, reason, "only orders that rest without trading are accepted in this symbol now");
            case INSTRUMENT_CANCEL_ONLY ->
                of(422, reason, "only cancels and smaller quantities are accepted in this symbol now");
            case INSTRUMENT_IN_AUCTION ->
                of(422, reason, "an auction collects orders in this symbol: send a limit order that can rest, or wait");
            case UNKNOWN_CONNECTION ->
                of(
                        409,
                        reason,
                        "this connection is not open, or another session has taken it over: open it again over "
                                + "WebSocket");
            case TOO_MANY_CONNECTIONS ->
                of(422, reason, "your account has reached its limit of logical connections: log one out");
            case TOO_MANY_TRAILING_STOPS ->
                of(422, reason, "this symbol has reached its limit of trailing stops: use a stop order");
            case BOOK_CROSSED -> of(422, reason, "the book is crossed: it must be opened by an auction");
            case INVALID_DURATION -> of(400, reason, "the time must be 0, or 1 s to 1 day");
            case UNKNOWN_ASSET -> of(404, reason, "there is no such asset: see /api/v1/market/assets");
            case INVALID_AMOUNT -> of(400, reason, "amount must be above 0, and max_fee 0 or more");
            case TOO_MANY_DECIMALS ->
                of(400, reason, "amount has more decimals than this asset allows: see /api/v1/market/assets");
            case INVALID_ADDRESS -> of(400, reason, "address must be 1 to 64 letters and digits");
            case UNKNOWN_WITHDRAWAL -> of(404, reason, "your account has no open withdrawal with this id");
            case ORDER_ENTRY_SUSPENDED ->
                new ApiError(
                        503,
                        reason.name(),
                        "the exchange is short of disk space and accepts cancels only: try again later",
                        SUSPENSION_RETRY_SECONDS,
                        null);
            case WITHDRAWALS_DISABLED ->
                of(422, reason, "this asset cannot be withdrawn now: see /api/v1/market/assets");
            case WITHDRAWAL_TOO_SMALL ->
                of(422, reason, "the amount is below the asset's minimum: see /api/v1/market/assets");
            case WITHDRAWAL_LIMIT ->
                of(
                        422,
                        reason,
                        "this would exceed your account's daily limit for this asset: withdraw less, or "
                                + "tomorrow; see /api/v1/market/assets");
            case WITHDRAWAL_FEE_TOO_HIGH ->
                of(422, reason, "the fee is above your max_fee: see /api/v1/market/assets, and raise max_fee");
            case TOO_MANY_WITHDRAWALS ->
                of(422, reason, "your account has reached its limit of open withdrawals: wait until one has ended");
            case UNKNOWN_SUB_ACCOUNT ->
                of(404, reason, "your firm has no such sub-account: see /api/v1/account/sub-accounts");
            case MASTER_ACCOUNT_ONLY ->
                of(403, reason, "a sub-account cannot do this: use a key of the master account");
            case TOO_MANY_SUB_ACCOUNTS ->
                of(
                        422,
                        reason,
                        "a firm can have " + ProtocolLimits.MAX_SUB_ACCOUNTS + " sub-accounts: rename and reuse one");
            case INVALID_NAME -> of(400, reason, "name must be " + AccountNames.RULE);
            case CANCEL_RESTRICTED -> of(409, reason, "the order does not have the required status, and stays open");
            case ALREADY_EXISTS -> of(409, reason, "another of your sub-accounts has this name: choose another");
            case MAKER_PROTECTION ->
                of(
                        422,
                        reason,
                        "your market-maker protection has frozen your quotes in this symbol: wait, or set it again");
            case ORDER_CAPACITY -> noRoom(reason, "open orders: cancel some, or use an order that does not rest");
            case ACCOUNT_CAPACITY -> noRoom(reason, "accounts: reuse a sub-account, or contact its operator");
            case BALANCE_CAPACITY -> noRoom(reason, "balances: use assets that the account already holds");
            case POSITION_CAPACITY -> noRoom(reason, "positions: use symbols in which the account already has one");
            case API_KEY_CAPACITY -> noRoom(reason, "API keys and sessions: revoke one first");
            case SPENDING_LIMIT_CAPACITY -> noRoom(reason, "spending limits: contact its operator");
            case CONNECTION_CAPACITY -> noRoom(reason, "logical connections: log one out, or connect without one");
            case WITHDRAWAL_CAPACITY -> noRoom(reason, "withdrawals: try again later");
            // The remaining reasons apply to admin commands, which clients cannot send.
            default -> of(422, reason, "the exchange refused the request: contact its operator");
        };
    }

    /** Maps the reject reason of a withdrawal. */
    public static ApiError ofWithdrawal(final RejectReason reason) {
        return reason == RejectReason.INSUFFICIENT_BALANCE
                ? of(
                        422,
                        reason,
                        "your available balance does not cover the amount and the fee: see "
                                + "/api/v1/account/balance, and /api/v1/market/assets for the fee")
                : of(reason);
    }

    /** Maps the reject reason of a firm-wide command, a transfer or a market-maker protection. */
    public static ApiError ofFirm(final RejectReason reason) {
        return switch (reason) {
            case UNSUPPORTED -> of(422, reason, "this exchange has not switched this feature on: contact its operator");
            case INSUFFICIENT_BALANCE ->
                of(422, reason, "the available balance of from_account does not cover the amount");
            default -> of(reason);
        };
    }

    /** Maps the reject reason of a change to a sub-account. */
    public static ApiError ofManagement(final RejectReason reason) {
        return reason == RejectReason.SPENDING_LIMIT
                ? of(422, reason, "an API key with spending limits cannot manage sub-accounts: use another")
                : ofFirm(reason);
    }

    private static ApiError of(final int status, final RejectReason reason, final String message) {
        return new ApiError(status, reason.name(), message);
    }

    /**
     * Creates the error for an exhausted capacity limit. The status is 422 rather than 503, which would make clients
     * retry at once or try another gateway to no effect.
     */
    private static ApiError noRoom(final RejectReason reason, final String what) {
        return of(422, reason, "the exchange has no room for more " + what);
    }

    private static ApiError retry(final int status, final RejectReason reason, final String message) {
        return new ApiError(status, reason.name(), message, 1, null);
    }
}
