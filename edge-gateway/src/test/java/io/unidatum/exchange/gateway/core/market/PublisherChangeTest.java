package io.unidatum.exchange.gateway.core.market;

import static io.unidatum.exchange.testing.property.Generators.booleans;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A gateway follows two publishers: the old one stops, and the new one has not sent the earlier events. */
class PublisherChangeTest {
    private static final int OLD = 1;
    private static final int NEW = 2;
    private static final int EVENTS = 12;

    private final List<FeedMessage> delivered = new ArrayList<>();
    private TradeSequencer order = new TradeSequencer();

    @Test
    void shouldDeliverAWaitingTradeWhenTheOldPublisherClosesTheGapAndStops() {
        book(OLD, 6, 6);
        book(NEW, 8, 8);
        report(NEW, 9);
        assertThat(delivered).as("events 7 and 8 may be trades").isEmpty();

        book(OLD, 7, 8);
        book(NEW, 9, 9);
        report(NEW, 10);

        assertThat(delivered).containsExactly(trade(9), trade(10));
    }

    @Test
    void shouldDeliverEveryTradeOnceAndInOrderHoweverTheFeedsInterleave() {
        Property.tries(5_000).check(inputs -> {
            final List<Boolean> isTrade = inputs.draw("isTrade", booleans().list(EVENTS, EVENTS));
            final int oldStopsAt = inputs.draw("oldStopsAt", integers(1, EVENTS));
            final int newStartsAt = inputs.draw("newStartsAt", integers(2, EVENTS));
            final int newResendsAt = inputs.draw("newResendsAt", integers(newStartsAt, EVENTS));
            final List<Boolean> isOldNext = inputs.draw("isOldNext", booleans().list(0, 4 * EVENTS));
            final List<Long> trades = LongStream.rangeClosed(1, EVENTS)
                    .filter(sequence -> sequence == 1 || isTrade.get((int) sequence - 1))
                    .boxed()
                    .toList();

            order = new TradeSequencer();
            delivered.clear();
            live(OLD, trades, 1, 1).forEach(Runnable::run);
            final Queue<Runnable> oldFeed = live(OLD, trades, 2, oldStopsAt);
            final Queue<Runnable> newFeed = live(NEW, trades, newStartsAt, newResendsAt);
            newFeed.addAll(resent(NEW, trades, newResendsAt));
            newFeed.addAll(live(NEW, trades, newResendsAt + 1, EVENTS));
            for (final boolean isOld : isOldNext) {
                final Queue<Runnable> feed = isOld ? oldFeed : newFeed;
                if (!feed.isEmpty()) {
                    feed.remove().run();
                }
            }
            newFeed.forEach(Runnable::run);
            order.doWork(TradeSequencer.TIMEOUT_NS, delivered);

            assertThat(delivered)
                    .isEqualTo(trades.stream().map(PublisherChangeTest::trade).toList());
        });
    }

    /** A publisher reports each trade before the book update that covers it. */
    private Queue<Runnable> live(final int image, final List<Long> trades, final int first, final int last) {
        final Queue<Runnable> messages = new ArrayDeque<>();
        LongStream.rangeClosed(first, last).forEach(sequence -> {
            if (trades.contains(sequence)) {
                messages.add(() -> report(image, sequence));
            }
            messages.add(() -> book(image, sequence, sequence));
        });
        return messages;
    }

    /** Soon after a receiver joins, a publisher sends a snapshot and repeats its latest trades. */
    private List<Runnable> resent(final int image, final List<Long> trades, final int last) {
        final List<Runnable> messages = new ArrayList<>();
        messages.add(() -> book(image, last + 1, last));
        for (final long sequence : trades) {
            if (sequence <= last) {
                messages.add(() -> report(image, sequence));
            }
        }
        return messages;
    }

    private void book(final int image, final long first, final long last) {
        order.onBook(image, first, last, delivered);
    }

    private void report(final int image, final long sequence) {
        order.onTrade(image, trade(sequence), 0, delivered);
    }

    private static FeedMessage.Trade trade(final long sequence) {
        return new FeedMessage.Trade(1, sequence, sequence, 1, 1, Side.BUY, sequence);
    }
}
