package io.unidatum.exchange.marketdata;

import io.lettuce.core.RedisException;
import io.unidatum.exchange.client.journal.JournalPoint;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the publisher's starting state. Preferably, books come from the newest state image and the last 24 hours of
 * trades from Redis. Anything missing is replayed from the journal, from its beginning if necessary. If the replay
 * fails or contradicts the loaded data, the next strategy is tried.
 */
final class StartPoints {
    private static final Logger LOG = LoggerFactory.getLogger(StartPoints.class);

    /** The start-up strategies, in order of preference. */
    private enum Strategy {
        IMAGE_AND_SAVED_TRADES,
        IMAGE_AND_WHOLE_JOURNAL,
        IMAGE_ONLY
    }

    private final MarketDataContext context;
    private Strategy strategy = Strategy.IMAGE_AND_SAVED_TRADES;

    StartPoints(final MarketDataContext context) {
        this.context = context;
    }

    /** Falls back to the next strategy. Returns false if none is left. */
    boolean next() {
        if (strategy == Strategy.IMAGE_ONLY) {
            return false;
        }
        strategy = Strategy.values()[strategy.ordinal() + 1];
        return true;
    }

    /**
     * Completes the starting state with the current strategy. May block while it reads from Redis.
     *
     * @param markets as loaded from the state image.
     * @param imagePoint the image's point, or {@link JournalPoint#START} if there is no image.
     */
    InitialState choose(final PublishedMarkets markets, final JournalPoint imagePoint) {
        if (imagePoint.equals(JournalPoint.START)) {
            return new InitialState(markets, JournalPoint.START, null, "the journal's start");
        }
        final Optional<SavedTrades> saved =
                strategy == Strategy.IMAGE_AND_SAVED_TRADES ? loadSavedTrades() : Optional.empty();
        if (saved.isPresent()) {
            final JournalPoint savedPoint = saved.get().point();
            markets.restoreTrades(saved.get());
            return new InitialState(
                    markets,
                    savedPoint.sequence() < imagePoint.sequence() ? savedPoint : imagePoint,
                    savedPoint,
                    "state image at " + imagePoint.sequence() + ", trades kept in Redis at " + savedPoint.sequence());
        }
        if (strategy == Strategy.IMAGE_ONLY) {
            markets.skipTradesTo(imagePoint.sequence());
            return new InitialState(markets, imagePoint, null, "state image at " + imagePoint.sequence() + " alone");
        }
        return new InitialState(
                markets,
                JournalPoint.START,
                null,
                "state image at " + imagePoint.sequence() + ", trades from the journal's start");
    }

    private Optional<SavedTrades> loadSavedTrades() {
        if (context.redis == null) {
            return Optional.empty();
        }
        try (RedisStore store = RedisStore.connect(context)) {
            return store.load();
        } catch (final RedisException ex) {
            LOG.warn("redis=DOWN - the trades of the last 24 hours are read from the journal instead");
            return Optional.empty();
        }
    }
}
