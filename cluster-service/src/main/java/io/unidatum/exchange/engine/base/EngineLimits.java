package io.unidatum.exchange.engine.base;

import io.unidatum.exchange.protocol.ProtocolLimits;

/**
 * The fixed limits of the state machine. They affect outcomes, so they are part of the program's version: a node with
 * other limits would diverge from its peers. Operators set the configurable limits; see {@code CapacityRules}.
 */
public final class EngineLimits {
    /** The maximum time by which a command's validUntil may be ahead of cluster time. */
    public static final long MAX_VALID_UNTIL_AHEAD_NS = ProtocolLimits.MAX_WINDOW_NS;

    /** The capacity of the request store before encoding version 10, from which operators set it. */
    public static final int MAX_REMEMBERED_REQUESTS = 1 << 21;

    /**
     * The sum of the windows of all gateways that number their commands, and likewise that of all accounts. An outcome
     * takes 80 bytes.
     */
    public static final int MAX_SENDER_WINDOWS = 1 << 18;

    /** Further windows for the accounts of firms whose own add up to at most {@link #SENDER_SHARE}. */
    public static final int SENDER_RESERVE = 1 << 17;

    public static final int SENDER_SHARE = 1 << 10;

    /** The idle time after which any other firm may evict an account's sender: one hour. */
    public static final long ABANDONED_SENDER_NS = 3_600_000_000_000L;

    /** The default limit on a firm's open orders. */
    public static final int MAX_OPEN_ORDERS_PER_ACCOUNT = 100_000;

    /**
     * The most orders that an operator's mass cancel for all accounts cancels in one step, or a mass expiry in encoding
     * version 11. Their purge closes its market, so it is reserved for sets that would cause a noticeable pause.
     */
    public static final int PURGE_THRESHOLD = 20_000;

    /** The number of orders that purges, or the due actions of one kind, cancel at a time. */
    public static final int SLICE_SIZE = 2_000;

    /** The most open orders with which an account loses all its overdue ones before each of its commands. */
    public static final int OVERDUE_SEARCH_LIMIT = 200;

    /** The time by which a timed halt or auction is extended if it would end during a purge: 1 s. */
    public static final long STATUS_EXTENSION_NS = 1_000_000_000L;

    public static final int MAX_OPEN_WITHDRAWALS_PER_ACCOUNT = 16;

    public static final int MAX_CONNECTIONS_PER_ACCOUNT = 16;

    /** The time that a gateway has to resume its connections after its cluster session closes: 10 s. */
    public static final long GATEWAY_GRACE_PERIOD_NS = 10_000_000_000L;

    /** The minimum dead-man timeout: 1 s. */
    public static final long MIN_DEAD_MAN_TIMEOUT_NS = 1_000_000_000L;

    /** The maximum dead-man timeout: one day. */
    public static final long MAX_DEAD_MAN_TIMEOUT_NS = 86_400_000_000_000L;

    /** The maximum duration of a timed halt or auction: one day. */
    public static final long MAX_STATUS_DURATION_NS = 86_400_000_000_000L;

    public static final int MAX_JOURNAL_CONSUMERS = 16;

    public static final int MAX_JOURNAL_CHECKPOINTS = 256;

    /** The upper bound on the journal's minimum retention time: 366 days. */
    public static final long MAX_RETENTION_MARGIN_NS = 366 * 86_400_000_000_000L;

    public static final int MAX_MEMBERS = 16;

    /** The page size of a BalancesQuery response, unless a single account has more balances. */
    public static final int MAX_BALANCES_PER_PAGE = 40;

    /** The maximum number of accounts scanned for one BalancesQuery. */
    public static final int MAX_ACCOUNTS_SCANNED = 4096;

    /**
     * The maximum number of orders, accounts and other items for which a recorded state hash covers the whole state.
     * Above it, only a summary is hashed.
     */
    public static final int MAX_HASHED_ITEMS = 20_000;

    public static final int MAX_ASSETS = 1024;
    public static final int MAX_INSTRUMENTS = 1 << 16;
    public static final int MAX_PRINCIPALS = 10_000;

    /** The maximum fee rate in parts per million: 10 %. */
    public static final int MAX_FEE_RATE = 100_000;

    private EngineLimits() {}
}
