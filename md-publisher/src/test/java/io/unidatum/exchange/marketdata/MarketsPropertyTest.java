package io.unidatum.exchange.marketdata;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.market.PriceLevels;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

@Slow
class MarketsPropertyTest {
    private static final int COMMANDS = 300;

    /** Applies events to the markets and records their output. */
    private static final class Follower implements JournalHandler, PublishedMarketListener {
        private final Map<String, List<LastTrade>> trades = new HashMap<>();
        private final Map<String, Long> flushedTo = new HashMap<>();
        private PublishedMarkets markets = new PublishedMarkets(this);

        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {
            markets.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
        }

        @Override
        public void onCommandEnd(final long lastSequence) {
            markets.onCommandEnd();
        }

        @Override
        public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
            markets.onFrameEnd();
        }

        @Override
        public void onTrade(final PublishedMarket market, final LastTrade trade) {
            trades.computeIfAbsent(market.symbol(), symbol -> new ArrayList<>()).add(trade);
        }

        @Override
        public boolean onBookChange(final PublishedMarket market) {
            final Long before = flushedTo.put(market.symbol(), market.sequence());
            assertThat(market.flushedSequence()).isEqualTo(before == null ? market.flushedSequence() : before);
            return true;
        }
    }

    @Test
    void aggregatedBookEqualsTheOneComputedFromTheOrders() {
        Property.tries(60).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final EngineMarkets engine = new EngineMarkets();
            final Follower follower = new Follower();
            engine.genesis().forEach(frame -> frame.deliver(follower));

            for (int i = 0; i < COMMANDS; i++) {
                engine.randomCommand(random).forEach(frame -> frame.deliver(follower));
                assertSameBooks(follower.markets, engine);
            }
            for (int i = 1; i <= EngineMarkets.SYMBOLS.length; i++) {
                assertThat(follower.trades.getOrDefault(EngineMarkets.SYMBOLS[i - 1], List.of()))
                        .isEqualTo(engine.trades(i));
            }
        });
    }

    @Test
    void booksFromAnImageAndTradesFromTheStartMatchTheModel() {
        Property.tries(40).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final EngineMarkets engine = new EngineMarkets();
            final Follower follower = new Follower();
            final List<JournalFrame> journal = new ArrayList<>(engine.genesis());
            final int imageAt = random.nextInt(COMMANDS);
            final ImageLoader loader = new ImageLoader(() -> new PublishedMarkets(follower));
            for (int i = 0; i < COMMANDS; i++) {
                journal.addAll(engine.randomCommand(random));
                if (i == imageAt) {
                    EngineMarkets.image(engine.machine(), loader);
                }
            }

            follower.markets = loader.markets();
            journal.forEach(frame -> frame.deliver(follower));

            assertSameBooks(follower.markets, engine);
            for (int i = 1; i <= EngineMarkets.SYMBOLS.length; i++) {
                assertThat(follower.trades.getOrDefault(EngineMarkets.SYMBOLS[i - 1], List.of()))
                        .isEqualTo(engine.trades(i));
            }
        });
    }

    private static void assertSameBooks(final PublishedMarkets markets, final EngineMarkets engine) {
        for (int i = 1; i <= EngineMarkets.SYMBOLS.length; i++) {
            final PublishedMarket market = markets.market(i);
            assertThat(market.sequence()).isEqualTo(engine.book(i).sequence());
            assertThat(market.status()).isEqualTo(engine.book(i).status());
            assertSameLevels(market.bids(), engine.book(i).bids());
            assertSameLevels(market.asks(), engine.book(i).asks());
        }
    }

    /** Compares lists, because AssertJ's ordered comparison of maps is too slow to run after every command. */
    private static void assertSameLevels(final PriceLevels side, final Map<Long, Level> expected) {
        assertThat(List.copyOf(levels(side).entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
    }

    static Map<Long, Level> levels(final PriceLevels side) {
        final Map<Long, Level> levels = new LinkedHashMap<>();
        for (int depth = 0; depth < side.size(); depth++) {
            levels.put(side.price(depth), new Level(side.quantity(depth), side.orderCount(depth)));
        }
        return levels;
    }
}
