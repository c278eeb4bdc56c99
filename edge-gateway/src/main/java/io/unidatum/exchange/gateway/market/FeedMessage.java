package io.unidatum.exchange.gateway.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;

/** A message of the feed as an immutable value. Prices and quantities are units of 10<sup>-8</sup>, times are ns. */
public sealed interface FeedMessage {
    /** The id of the instrument whose market the message tells of; 0 for a message about the feed itself. */
    default int instrumentId() {
        return 0;
    }

    /** Levels of one side, or of both in an update; the quantity is 0 if a level is gone. */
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

    /** A book's best orders, or those of them that changed. */
    record Orders(
            int instrumentId,
            boolean isSnapshot,
            long sequence,
            long timeNs,
            InstrumentStatus status,
            List<BookEntry> orders)
            implements FeedMessage {}

    /** No more {@link Orders} come until somebody subscribes to them again. */
    record OrdersEnded() implements FeedMessage {}

    /** A trade. */
    record Trade(int instrumentId, long sequence, long tradeId, long price, long quantity, Side takerSide, long timeNs)
            implements FeedMessage {}

    /** The feed was interrupted, and of its trades some may be missing for good. */
    record MissingTrades(int instrumentId, long after, long before) implements FeedMessage {}

    /** Rolling 24 hours, with the volume in the base asset; prices are 0 where there is none. */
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

    /** The publisher is alive, and the feed reflects the journal up to an event. */
    record Heartbeat(long journalSequence, long timeNs) implements FeedMessage {}
}
