package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.marketdata.TickerEncoder;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

/** Tests a gateway that stalls while others keep up with the feed, so that Aeron stops delivering to it. */
@Slow
class DeafReceiverTest {
    private static final int PORT = FreePorts.basePort(1);
    private static final long BYTES = 2L * FeedLayout.TERM_LENGTH;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(2 * TickerEncoder.BLOCK_LENGTH);
    private long sequence;

    /** A gateway's subscriber, and the sequence of the last ticker that it has received. */
    private static final class Reader {
        private final FeedSubscriber subscriber;
        private long sequence;

        Reader(final ClientDriver driver) {
            subscriber = new FeedSubscriber(
                    driver.aeronDirectoryName(), List.of("127.0.0.1:" + PORT), "127.0.0.1", this::take);
        }

        private void take(final List<FeedMessage> messages) {
            sequence = ((FeedMessage.Ticker) messages.get(messages.size() - 1)).sequence();
            subscriber.done();
        }
    }

    @Test
    void shouldReceiveTickersAgainAfterAStall() {
        try (ClientDriver publishing = ClientDriver.launch(new ClientDriverContext());
                ClientDriver quick = ClientDriver.launch(new ClientDriverContext());
                ClientDriver slow = ClientDriver.launch(new ClientDriverContext());
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(publishing.aeronDirectoryName()));
                Publication feed =
                        aeron.addPublication(FeedLayout.publicationChannel("127.0.0.1", PORT), FeedLayout.STREAM_ID)) {
            final Reader first = new Reader(quick);
            final Reader second = new Reader(slow);
            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                step(feed, first, second);
                return first.sequence > 0 && second.sequence > 0;
            });

            final long end = feed.position() + BYTES;
            while (feed.position() < end) {
                step(feed, first);
            }
            final long missed = sequence;
            assertThat(second.sequence).isLessThan(first.sequence);

            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                step(feed, first, second);
                return second.sequence > missed;
            });
            first.subscriber.onClose();
            second.subscriber.onClose();
        }
    }

    private void step(final Publication feed, final Reader... readers) {
        final TickerEncoder ticker = new TickerEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .instrumentId(1)
                .instrumentSequence(++sequence)
                .status(InstrumentStatus.OPEN);
        feed.offer(buffer, 0, ticker.limit());
        for (final Reader reader : readers) {
            reader.subscriber.doWork();
        }
    }
}
