package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.math.BigInteger;
import java.util.List;

/**
 * An immutable message to the hub, from the {@link JournalFeed} or, for tickers and heartbeats, from a publisher.
 * Prices and quantities are units of 10<sup>-8</sup>, times are ns.
 */
public sealed interface FeedMessage {
    /** Returns the instrument id, or 0 for a message about the feed itself. */
    default int instrumentId() {
        return 0;
    }

    /** Price levels, stored as parallel arrays. In an update, a quantity of 0 means that the level was removed. */
    record Levels(long[] prices, long[] quantities) {}

    /** The best {@link BestLevels#CAPACITY} levels of each side, best first. */
    record Book(int instrumentId, long sequence, long timeNs, InstrumentStatus status, Levels bids, Levels asks)
            implements FeedMessage {}

    /** The levels that have changed up to an instrument sequence, or have moved up among the best ones. */
    record Update(int instrumentId, long sequence, long timeNs, InstrumentStatus status, Levels bids, Levels asks)
            implements FeedMessage {}

    /** A snapshot or update of a book's best orders. */
    record Orders(
            int instrumentId,
            boolean isSnapshot,
            long sequence,
            long timeNs,
            InstrumentStatus status,
            List<BookEntry> orders)
            implements FeedMessage {}

    /** The events of a book's orders up to a sequence, and the checksum of all its orders after them. */
    record OrderEvents(
            int instrumentId,
            long sequence,
            long timeNs,
            InstrumentStatus status,
            long checksum,
            List<OrderEvent> events)
            implements FeedMessage {}

    /**
     * All orders of a book.
     *
     * @param isRestart whether the {@link OrderEvents} before this message do not lead to it.
     */
    record AllOrders(int instrumentId, boolean isRestart, OrderSnapshot orders) implements FeedMessage {}

    /** A trade. */
    record Trade(int instrumentId, long sequence, long tradeId, long price, long quantity, Side takerSide, long timeNs)
            implements FeedMessage {}

    /**
     * Signals that a market's messages begin, or resume after a reload of the read model. Earlier trades were not all
     * reported.
     *
     * @param lastPrice 0 if the market has never traded.
     * @param latestTrades the last trades before this message, as far as they are known, oldest first.
     */
    record Restart(int instrumentId, long lastPrice, List<Trade> latestTrades) implements FeedMessage {}

    /** Precedes the messages that are derived from the journal's events up to a global sequence. */
    record Progress(long journalSequence) implements FeedMessage {}

    /**
     * Rolling 24-hour statistics. The volume is in the base asset, and absent prices are 0. A market that has ever
     * traded has all of its last, opening, high and low price.
     *
     * @param openPrice the last price before the 24 hours, or the first price in them if there is none.
     */
    record Ticker(
            int instrumentId,
            long sequence,
            long timeNs,
            long bestBid,
            long bestBidQuantity,
            long bestAsk,
            long bestAskQuantity,
            long lastPrice,
            long lastQuantity,
            long openPrice,
            long highPrice,
            long lowPrice,
            BigInteger volume,
            BigInteger quoteVolume,
            long tradeCount,
            InstrumentStatus status)
            implements FeedMessage {}

    /** Signals that the publisher is alive and has published all journal events up to {@code journalSequence}. */
    record Heartbeat(long journalSequence, long timeNs) implements FeedMessage {}
}
