package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.MinMulticastFlowControlSupplier;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.unidatum.exchange.driver.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a receiver that has both a replay and the live log, which another follower has moved far ahead. */
class LogReceiverTest {
    private static final int STREAM_ID = 100;
    private static final String LOG = "|session-id=7|term-length=1m|init-term-id=0|term-id=0|term-offset=";
    private static final String RECEIVERS = "fc-receivers";

    @TempDir
    static Path folder;

    private final int port = FreePorts.basePort(1);
    private final String replayEndpoint = "aeron:udp?endpoint=127.0.0.1:" + port;
    private final String liveEndpoint = "aeron:udp?endpoint=127.0.0.1:" + (port + 1);
    private final String otherEndpoint = "aeron:udp?endpoint=127.0.0.1:" + (port + 2);

    private final MediaDriver replaying = driver(new MediaDriver.Context());
    private final MediaDriver leading =
            driver(new MediaDriver.Context().multicastFlowControlSupplier(new MinMulticastFlowControlSupplier()));
    private final MediaDriver following =
            driver(new MediaDriver.Context().receiveChannelEndpointSupplier(LogReceiver::new));
    private final Aeron replayer = client(replaying);
    private final Aeron leader = client(leading);
    private final Aeron follower = client(following);

    @AfterEach
    void close() {
        CloseHelper.closeAll(follower, leader, replayer, following, leading, replaying);
    }

    @Test
    void shouldAskTheLiveLogForNothingUntilTheReplayHasEnded() {
        final ExclusivePublication replay = replayer.addExclusivePublication(replayEndpoint + LOG + 0, STREAM_ID);
        final ExclusivePublication live =
                leader.addExclusivePublication("aeron:udp?control-mode=manual" + LOG + 64 * 1024, STREAM_ID);
        final Subscription other = follower.addSubscription(otherEndpoint, STREAM_ID);
        final Subscription late = follower.addSubscription("aeron:udp?control-mode=manual", STREAM_ID);
        late.addDestination(replayEndpoint);
        live.addDestination(otherEndpoint);
        live.addDestination(liveEndpoint);
        offer(replay);
        await().until(() -> late.poll((buffer, offset, length, header) -> {}, 10) > 0);

        late.addDestination(liveEndpoint);
        offer(live);
        await().until(() -> other.poll((buffer, offset, length, header) -> {}, 10) > 0);

        await().until(() -> naks(replaying) > 0);
        assertThat(naks(leading)).isZero();
        assertThat(receivers()).isOne();

        late.removeDestination(replayEndpoint);

        await().atMost(Duration.ofSeconds(30)).until(() -> {
            offer(live);
            return naks(leading) > 0 && receivers() == 2;
        });
    }

    private static void offer(final ExclusivePublication publication) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[100]);
        await().atMost(Duration.ofSeconds(30)).until(() -> publication.offer(message) > 0);
    }

    private static long naks(final MediaDriver driver) {
        return driver.context()
                .systemCounters()
                .get(SystemCounterDescriptor.NAK_MESSAGES_RECEIVED)
                .get();
    }

    /** Returns the leader's count of the receivers that keep up with the live log. */
    private long receivers() {
        final CountersReader counters = leader.countersReader();
        final MutableLong count = new MutableLong();
        counters.forEach((counterId, typeId, key, label) -> {
            if (label.startsWith(RECEIVERS)) {
                count.set(counters.getCounterValue(counterId));
            }
        });
        return count.get();
    }

    private static MediaDriver driver(final MediaDriver.Context context) {
        return MediaDriver.launch(context.aeronDirectoryName(
                        folder.resolve(UUID.randomUUID().toString()).toString())
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true)
                .dirDeleteOnShutdown(true));
    }

    private static Aeron client(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }
}
