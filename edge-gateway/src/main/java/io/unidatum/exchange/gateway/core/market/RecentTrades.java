package io.unidatum.exchange.gateway.core.market;

import java.util.List;

/**
 * A market's latest trades from the feed. Together with the stored trades up to {@code completeFrom}, they form the
 * complete history.
 *
 * @param trades oldest first.
 * @param completeFrom the journal sequence after which the list has every trade, or {@link #UNKNOWN}.
 */
public record RecentTrades(List<FeedMessage.Trade> trades, long completeFrom) {
    /** The value of {@code completeFrom} while the gateway is behind the journal, or has not yet caught up. */
    public static final long UNKNOWN = -1;
}
