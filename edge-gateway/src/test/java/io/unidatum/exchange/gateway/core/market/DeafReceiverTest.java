package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a gateway that stalls while others keep up with the feed, so that Aeron stops delivering to it. */
@Slow
class DeafReceiverTest {
    private static final int PORT = FreePorts.basePort(1);
    private static final int ON_THE_WAY = 10;
    private static final long BYTES = 2L * FeedLayout.TERM_LENGTH;

    /** A gateway's market data: its book, the trades it received, and those reported as missing. */
    private static final class Reader {
        private final FeedSubscriber subscriber;
        private final Set<Long> trades = new HashSet<>();
        private final Set<Long> missing = new HashSet<>();
        private long bookSequence;

        Reader(final ClientDriver driver) {
            subscriber = new FeedSubscriber(
                    driver.aeronDirectoryName(), List.of("127.0.0.1:" + PORT), "127.0.0.1", () -> false, this::take);
        }

        private void take(final List<FeedMessage> messages) {
            messages.forEach(this::take);
            subscriber.done();
        }

        private void take(final FeedMessage message) {
            if (message instanceof FeedMessage.Trade trade) {
                trades.add(trade.sequence());
            } else if (message instanceof FeedMessage.MissingTrades gap) {
                for (long sequence = gap.after() + 1; sequence < gap.before(); sequence++) {
                    missing.add(sequence);
                }
            } else if (message instanceof FeedMessage.Book book) {
                bookSequence = book.sequence();
            } else if (message instanceof FeedMessage.Update update) {
                bookSequence = update.sequence();
            }
        }
    }

    @Test
    void shouldKnowTheBookAndOfEveryTradeAfterItStoodStillWhileOthersWentOn() {
        try (ClientDriver publishing = ClientDriver.launch(new ClientDriverContext());
                ClientDriver quick = ClientDriver.launch(new ClientDriverContext());
                ClientDriver slow = ClientDriver.launch(new ClientDriverContext());
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(publishing.aeronDirectoryName()));
                OneTradeFeed feed = new OneTradeFeed(aeron, PORT)) {
            final Reader first = new Reader(quick);
            final Reader second = new Reader(slow);
            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                step(feed, first, second);
                return !first.trades.isEmpty() && !second.trades.isEmpty();
            });
            final long known = feed.sequence();
            final long end = feed.position() + BYTES;
            while (feed.position() < end) {
                step(feed, first);
            }
            assertThat(second.trades).doesNotContain(feed.sequence());
            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                step(feed, first, second);
                final long recent = feed.sequence() - ON_THE_WAY;
                return first.trades.contains(recent) && second.trades.contains(recent);
            });

            final long told = feed.sequence() - ON_THE_WAY;
            assertThat(second.bookSequence).isGreaterThanOrEqualTo(told);
            assertThat(first.missing).isEmpty();
            for (long sequence = known + 1; sequence <= told; sequence++) {
                assertThat(first.trades).contains(sequence);
                assertThat(second.trades.contains(sequence) ^ second.missing.contains(sequence))
                        .as("trade %s is known or named as missing", sequence)
                        .isTrue();
            }
            first.subscriber.onClose();
            second.subscriber.onClose();
        }
    }

    private static void step(final OneTradeFeed feed, final Reader... readers) {
        feed.doWork();
        for (final Reader reader : readers) {
            reader.subscriber.doWork();
        }
    }
}
