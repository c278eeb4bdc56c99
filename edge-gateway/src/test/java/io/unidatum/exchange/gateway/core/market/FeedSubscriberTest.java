package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.driver.MediaDriver;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.TestNames;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.marketdata.TickerEncoder;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

@Slow
class FeedSubscriberTest {
    private static final long LIVENESS_NS = 1_200_000_000L;
    private static final int PORT = FreePorts.basePort(1);

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(2 * TickerEncoder.BLOCK_LENGTH);
    private final List<FeedMessage> received = new ArrayList<>();
    private FeedSubscriber subscriber;
    private long sequence;

    @Test
    void shouldSubscribeAgainAfterItStalledForLong() {
        final ClientDriverContext ctx = new ClientDriverContext();
        ctx.clientLivenessTimeoutNs = LIVENESS_NS;
        try (ClientDriver publishing = ClientDriver.launch(new ClientDriverContext());
                ClientDriver reading = ClientDriver.launch(ctx);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(publishing.aeronDirectoryName()));
                Publication feed =
                        aeron.addPublication(FeedLayout.publicationChannel("127.0.0.1", PORT), FeedLayout.STREAM_ID)) {
            subscriber = new FeedSubscriber(
                    reading.aeronDirectoryName(), List.of("127.0.0.1:" + PORT), "127.0.0.1", messages -> {
                        received.addAll(messages);
                        subscriber.done();
                    });
            awaitATicker(feed);

            final long pauseEndNs = System.nanoTime() + 2 * LIVENESS_NS;
            await().pollDelay(Duration.ofNanos(2 * LIVENESS_NS)).until(() -> System.nanoTime() - pauseEndNs >= 0);

            received.clear();
            final long before = sequence;
            awaitATicker(feed);
            assertThat(received.get(0))
                    .isInstanceOfSatisfying(FeedMessage.Ticker.class, ticker -> assertThat(ticker.sequence())
                            .isGreaterThan(before));
            subscriber.onClose();
        }
    }

    @Test
    void shouldUseOnePublisherUntilTheOthersNameResolves() {
        final TestNames names = new TestNames();
        final int port = FreePorts.basePort(1);
        final String present = FeedLayout.publicationChannel("127.0.0.1", port);
        final String absent = FeedLayout.publicationChannel("127.0.0.1", port + 1);
        try (ClientDriver publishing = ClientDriver.launch(new ClientDriverContext());
                MediaDriver reading = names.launchDriver();
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(publishing.aeronDirectoryName()))) {
            final List<String> feeds = List.of(TestNames.PEER + ":" + (port + 1), "127.0.0.1:" + port);
            subscriber = new FeedSubscriber(reading.aeronDirectoryName(), feeds, "127.0.0.1", messages -> {
                received.addAll(messages);
                subscriber.done();
            });
            awaitATicker(aeron.addPublication(present, FeedLayout.STREAM_ID));
            assertThat(names.failures()).isPositive();

            names.addPeer();

            awaitSubscriber(aeron.addPublication(absent, FeedLayout.STREAM_ID));
            subscriber.onClose();
        }
    }

    private void awaitSubscriber(final Publication feed) {
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            subscriber.doWork();
            return feed.isConnected();
        });
    }

    private void awaitATicker(final Publication feed) {
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            feed.offer(buffer, 0, ticker());
            subscriber.doWork();
            return received.stream().anyMatch(FeedMessage.Ticker.class::isInstance);
        });
    }

    private int ticker() {
        return new TickerEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .instrumentId(1)
                .instrumentSequence(++sequence)
                .status(InstrumentStatus.OPEN)
                .limit();
    }
}
