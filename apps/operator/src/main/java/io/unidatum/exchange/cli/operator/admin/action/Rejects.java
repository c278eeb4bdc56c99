package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Explains why an operator's command was rejected and how to fix it. */
public final class Rejects {
    private Rejects() {}

    public static UserError error(final RejectReason reason) {
        return new UserError("rejected, " + explain(reason));
    }

    /** Returns the error of a command that the cluster would reject, with the values that are at fault. */
    public static UserError error(final RejectReason reason, final String details) {
        return new UserError("rejected, " + explain(reason) + ": " + details);
    }

    public static boolean isCauseOf(final RejectReason reason, final UserError error) {
        return error(reason).getMessage().equals(error.getMessage());
    }

    public static String explain(final RejectReason reason) {
        return reason + ": "
                + switch (reason) {
                    case NOT_AUTHORISED ->
                        "this key has no operator's role: set OPERATOR_KEY_FILE to the key that the exchange "
                                + "was set up with, or have another operator give this one the role";
                    case NOT_INITIALISED -> "the exchange is not set up yet: run 'exchange admin init' first";
                    case ALREADY_INITIALISED -> "the exchange is already set up";
                    case EXPIRED_COMMAND, VALID_UNTIL_TOO_FAR -> "it took too long: try again";
                    case OVERLOADED, RATE_LIMITED ->
                        "the exchange is at one of its limits, or is still cancelling orders: try again later";
                    case UNKNOWN_ACCOUNT -> "there is no such account: create it with 'exchange admin create-account'";
                    case UNKNOWN_INSTRUMENT -> "there is no such instrument: see 'exchange admin show instruments'";
                    case UNKNOWN_ASSET -> "there is no such asset: create it with 'exchange admin create-asset'";
                    case UNKNOWN_API_KEY -> "the account has no such API key: see 'exchange admin show api-keys'";
                    case API_KEY_REVOKED ->
                        "a revoked key or a replaced secret never works again: see 'exchange admin show api-keys'";
                    case UNKNOWN_FEE_TIER -> "there is no such fee tier: create it with 'exchange admin fee-tier'";
                    case ALREADY_EXISTS -> "this id or name exists already";
                    case DUPLICATE_DEPOSIT -> "a deposit with this id was credited before; the balance is unchanged";
                    case DEPOSIT_NOT_CHECKED -> "the ledger in PostgreSQL is behind: try again when it has caught up";
                    case ORDER_CAPACITY,
                            ACCOUNT_CAPACITY,
                            BALANCE_CAPACITY,
                            POSITION_CAPACITY,
                            API_KEY_CAPACITY,
                            SPENDING_LIMIT_CAPACITY,
                            CONNECTION_CAPACITY,
                            WITHDRAWAL_CAPACITY -> "the exchange has no room for more: see 'exchange admin capacity'";
                    case INSUFFICIENT_BALANCE ->
                        "the available balance is smaller: what open orders and withdrawals hold does not count";
                    case BALANCE_OVERFLOW ->
                        "all accounts together can hold at most 92.2 billion units of an asset: list a cheap coin "
                                + "with --scale";
                    case RESERVED_ACCOUNT -> "accounts below 1000 belong to the exchange";
                    case INVALID_NAME -> "a name is upper-case letters and digits, at most 8; a symbol is BASE/QUOTE";
                    case INVALID_TICK_OR_LOT -> "tick times lot must be a whole number of the quote's base units";
                    case AMBIGUOUS_NAME -> "a command or protocol could take this name for something else";
                    case INVALID_ASSET_UNITS -> "an asset has 0 to 8 decimals, and a scale of 1, 1000 or 1000000";
                    case ASSET_IN_USE ->
                        "the scale cannot change while any account has some of the asset or an order for it, or once "
                                + "it has traded: cancel the orders, or list it again under another name";
                    case NOT_LISTED ->
                        "the instrument is announced or delisted: open it with 'exchange admin reschedule SYMBOL "
                                + "--now', or with 'exchange admin relist'";
                    case ALREADY_LISTED -> "the instrument has opened already: halt or delist it instead";
                    case INVALID_OPEN_TIME -> "an opening time lies in the future, by at most 366 days";
                    case BOOK_TOO_LARGE ->
                        "tick and lot can change while an instrument has at most " + ProtocolLimits.MAX_ORDERS_CONVERTED
                                + " open orders: cancel some first with 'exchange admin mass-cancel'";
                    case INVALID_RATE ->
                        "a rate is 0 to 100000 parts per million, which is 10 %; a maker's can be down to -100000";
                    case UNKNOWN_SUB_ACCOUNT ->
                        "the firm has no such sub-account: see 'exchange admin show sub-accounts'";
                    case MASTER_ACCOUNT_ONLY -> "this is a sub-account: use its firm's master account";
                    case TOO_MANY_SUB_ACCOUNTS ->
                        "a firm has at most " + ProtocolLimits.MAX_SUB_ACCOUNTS + " sub-accounts";
                    case ACCOUNT_BLOCKED -> "the account is blocked: see 'exchange admin set-account --help'";
                    case ACCOUNT_IN_USE ->
                        "the firm has open orders or withdrawals: see 'exchange admin mass-cancel --help'";
                    case INVALID_AMOUNT ->
                        "an amount must not be 0, and must be above 0 for a deposit; a network fee must be 0 or "
                                + "more, and at most the withdrawal's fee";
                    case INVALID_LIMIT -> "a limit is out of range";
                    case INVALID_DURATION ->
                        "a duration can be up to 1 day, a retention margin up to 366 days; only halts and "
                                + "auctions can have one";
                    case UNKNOWN_CONSUMER -> "no consumer has this name: see 'exchange admin consumers'";
                    case INVALID_POSITION ->
                        "the sequence is before the floor or beyond the journal's end: see 'exchange admin consumers'";
                    case TOO_MANY_CONSUMERS -> "16 consumers are registered: remove one first";
                    case BOOK_CROSSED ->
                        "an interrupted auction has left orders that cross: run 'exchange admin status SYMBOL "
                                + "auction', then open it";
                    case UNSUPPORTED ->
                        "this needs a later encoding version: once every process is upgraded, run 'exchange "
                                + "admin encoding-version'";
                    case UNSUPPORTED_VERSION -> "the nodes do not know this version, or already use a later one";
                    case UNKNOWN_WITHDRAWAL ->
                        "there is no such open withdrawal: see 'exchange admin withdrawals'; the adapter may have "
                                + "ended it";
                    case LAST_OPERATOR -> "the last operator's key cannot be disabled";
                    default -> "see 'exchange manual errors#rejects'";
                };
    }
}
