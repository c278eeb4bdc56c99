package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;

/** A message of the feed as an immutable value. Prices and quantities are units of 10<sup>-8</sup>, times are ns. */
public sealed interface FeedMessage {
    /** Returns the instrument id, or 0 for a message about the feed itself. */
    default int instrumentId() {
        return 0;
    }

    /** Price levels, stored as parallel arrays. In an update, a quantity of 0 means that the level was removed. */
    record Levels(long[] prices, long[] quantities) {}

    /** A whole book, each side best first; truncated if deeper levels were left out. */
    record Book(
            int instrumentId,
            long sequence,
            long timeNs,
            InstrumentStatus status,
            boolean truncated,
            Levels bids,
            Levels asks)
            implements FeedMessage {}

    /** Levels that changed, up to an instrument sequence. */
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

    /** Signals that {@link Orders} messages have stopped until the next subscription. */
    record OrdersEnded() implements FeedMessage {}

    /** A trade. */
    record Trade(int instrumentId, long sequence, long tradeId, long price, long quantity, Side takerSide, long timeNs)
            implements FeedMessage {}

    /** Signals that trades may have been permanently lost in a feed interruption. */
    record MissingTrades(int instrumentId, long after, long before) implements FeedMessage {}

    /** Rolling 24-hour statistics. The volume is in the base asset, and absent prices are 0. */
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
            long volume,
            long quoteVolume,
            long tradeCount,
            InstrumentStatus status)
            implements FeedMessage {}

    /** Signals that the publisher is alive and has published all journal events up to {@code journalSequence}. */
    record Heartbeat(long journalSequence, long timeNs) implements FeedMessage {}
}
