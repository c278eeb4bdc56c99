package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.unidatum.exchange.driver.FreePorts;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class LogInvitationTest {
    private static final int STREAM_ID = 100;

    @TempDir
    Path folder;

    /**
     * With its clock frozen, the driver never repeats its setup frame, so any further frame must come from
     * LogInvitation.
     */
    @Test
    @Timeout(30)
    void shouldInviteAFollowerAgainAndAgainThatMissedTheFirstFrame() throws Exception {
        final long startNs = SystemNanoClock.INSTANCE.nanoTime();
        final MediaDriver.Context context =
                new MediaDriver.Context().nanoClock(() -> startNs).sendChannelEndpointSupplier(LogInvitation::endpoint);
        try (MediaDriver driver = launch(context);
                Aeron aeron = connect(driver);
                ExclusivePublication log = aeron.addExclusivePublication("aeron:udp?control-mode=manual", STREAM_ID);
                DatagramSocket follower = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            log.addDestination("aeron:udp?endpoint=127.0.0.1:" + follower.getLocalPort());

            for (int i = 0; i < 3; i++) {
                final DatagramPacket packet = new DatagramPacket(new byte[1_500], 1_500);
                follower.receive(packet);
                final SetupFlyweight frame = new SetupFlyweight(ByteBuffer.wrap(packet.getData()));
                assertThat(packet.getLength()).isEqualTo(SetupFlyweight.HEADER_LENGTH);
                assertThat(frame.headerType()).isEqualTo(HeaderFlyweight.HDR_TYPE_SETUP);
                assertThat(frame.sessionId()).isEqualTo(log.sessionId());
                assertThat(frame.streamId()).isEqualTo(STREAM_ID);
            }
        }
    }

    /** The driver's clock is slowed, so that the election counts as recent even on a busy machine. */
    @Test
    @Timeout(30)
    void shouldLetAFollowerBeginAtTheStartWhenTheLeaderHasBegunToWrite() {
        final int port = FreePorts.basePort(1);
        final String first = "aeron:udp?endpoint=127.0.0.1:" + port;
        final String late = "aeron:udp?endpoint=127.0.0.1:" + (port + 1);
        try (MediaDriver driver = launch(slowLeader());
                Aeron aeron = connect(driver);
                ExclusivePublication log = aeron.addExclusivePublication("aeron:udp?control-mode=manual", STREAM_ID);
                Subscription leading = aeron.addSubscription(first, STREAM_ID)) {
            log.addDestination(first);
            log.addDestination(late);
            final UnsafeBuffer message = new UnsafeBuffer(new byte[100]);
            await().until(() -> log.offer(message) > 0);
            await().until(() -> leading.poll((buffer, offset, length, header) -> {}, 1) > 0);

            try (Subscription following = aeron.addSubscription(late, STREAM_ID)) {
                await().until(() -> {
                    log.offer(message);
                    leading.poll((buffer, offset, length, header) -> {}, 10);
                    return following.isConnected();
                });

                assertThat(following.imageAtIndex(0).joinPosition()).isZero();
                await().until(() -> following.poll((buffer, offset, length, header) -> {}, 1) > 0);
            }
        }
    }

    /** The follower has recorded the start of the log, and its election fails unless it joins at the end. */
    @Test
    @Timeout(30)
    void shouldLetARestartedFollowerJoinAtTheEnd() {
        final String channel = "aeron:udp?endpoint=127.0.0.1:" + FreePorts.basePort(1);
        try (MediaDriver driver = launch(slowLeader());
                Aeron aeron = connect(driver);
                ExclusivePublication log = aeron.addExclusivePublication("aeron:udp?control-mode=manual", STREAM_ID)) {
            log.addDestination(channel);
            try (MediaDriver follower = launch(new MediaDriver.Context());
                    Aeron client = connect(follower);
                    Subscription before = client.addSubscription(channel, STREAM_ID)) {
                await().until(() -> log.offer(new UnsafeBuffer(new byte[100])) > 0);
                await().until(() -> before.poll((buffer, offset, length, header) -> {}, 1) > 0);
            }

            try (MediaDriver follower = launch(new MediaDriver.Context());
                    Aeron client = connect(follower);
                    Subscription after = client.addSubscription(channel, STREAM_ID)) {
                await().until(after::isConnected);
                assertThat(after.imageAtIndex(0).joinPosition()).isEqualTo(log.position());
            }
        }
    }

    private static MediaDriver.Context slowLeader() {
        return new MediaDriver.Context()
                .nanoClock(() -> SystemNanoClock.INSTANCE.nanoTime() / 4)
                .multicastFlowControlSupplier((channel, streamId, registrationId) -> new LogFlowControl())
                .sendChannelEndpointSupplier(LogInvitation::endpoint);
    }

    private MediaDriver launch(final MediaDriver.Context context) {
        return MediaDriver.launch(context.aeronDirectoryName(
                        folder.resolve(UUID.randomUUID().toString()).toString())
                .threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnShutdown(true));
    }

    private static Aeron connect(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }
}
