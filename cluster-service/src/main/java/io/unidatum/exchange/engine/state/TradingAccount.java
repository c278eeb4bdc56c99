package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.protocol.FeeSchedule;
import org.agrona.collections.MutableLong;

/**
 * The fields of an {@link Account} that every order reads. A class of their own keeps them together in memory, directly
 * after those of the balances.
 */
public abstract class TradingAccount extends Balances {
    public final long id;
    /** The master account of its firm; itself unless it is a sub-account. */
    public Account master;

    public long sequence;
    public boolean blocked;
    public int feeTier;
    /** The fee tier earned by the firm's volume. Set only on master accounts. */
    public int earnedTier = FeeSchedule.NONE;
    /** The maximum number of open orders; 0 means the exchange's default. */
    public int maxOpenOrders;
    /** The order rate limit; 0 means no limit. */
    public int maxOrdersPerSecond;

    public long rateWindowStart;
    public int rateWindowCount;
    public int openOrders;
    /** The number of open orders of the whole firm. Maintained only on master accounts. */
    int firmOrders;
    /** The number of spending limits of all of this account's API keys. */
    public int spendingLimitCount;
    /** The numbers of its first and last open order; see {@link AccountOrderLists}. */
    int firstOrder = AccountOrderLists.END;

    public int lastOrder = AccountOrderLists.END;
    /** The most recently used position, or null. Cached because most accounts trade few instruments. */
    AccountPosition recentPosition;
    /** Whether this account or its master has any risk limits, so that open quantities must be tracked. */
    public boolean limited;
    /** The head of the list of logical connections; see {@link Connections}. */
    public WatchedConnection firstConnection;

    TradingAccount(final long id, final MutableLong exchangeBalanceCount) {
        super(exchangeBalanceCount);
        this.id = id;
    }

    /** Prefetches these fields; see {@code Lookahead}. */
    public final long touch() {
        return balanceCount() + openOrders + (firstConnection == null ? 1 : 0);
    }
}
