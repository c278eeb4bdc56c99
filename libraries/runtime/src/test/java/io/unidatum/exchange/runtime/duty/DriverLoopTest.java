package io.unidatum.exchange.runtime.duty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DriverLoopTest {
    private static final int STREAM = 7;

    private final AtomicBoolean dropsNextMessage = new AtomicBoolean();
    private final Map<Long, Integer> heartbeatsByTime = new ConcurrentHashMap<>();
    private volatile Thread lastSender;
    private DriverLoop loop;
    private MediaDriver driver;

    @BeforeEach
    void start(@TempDir final Path folder) {
        loop = DriverLoop.start("loop-under-test", Thread::new);
        driver = loop.launch(new MediaDriver.Context()
                .aeronDirectoryName(folder.resolve("aeron").toString())
                .sendChannelEndpointSupplier(ObservedEndpoint::new)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true));
    }

    @AfterEach
    void stop() {
        loop.close(driver);
        loop.close();
    }

    @Test
    void shouldPassMessagesBetweenThreadsThatSleep() throws Exception {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
                Publication publication = aeron.addPublication(subscription.tryResolveChannelEndpointPort(), STREAM)) {
            final CompletableFuture<Long> answer = new CompletableFuture<>();
            final IdleStrategy idle = loop.group().newMember();
            final Thread reader = new Thread(() -> {
                while (!answer.isDone()) {
                    idle.idle(subscription.poll(
                            (buffer, offset, length, header) -> answer.complete(buffer.getLong(offset)), 1));
                }
            });
            reader.start();
            final UnsafeBuffer message = new UnsafeBuffer(new byte[Long.BYTES]);
            message.putLong(0, 42);
            final IdleStrategy senderIdle = loop.group().newMember();
            while (publication.offer(message) < 0) {
                senderIdle.idle();
            }
            senderIdle.idle(1);

            assertThat(answer.get(10, TimeUnit.SECONDS)).isEqualTo(42);
            reader.join();
        }
    }

    @Test
    void shouldSendOnTheCallingThreadWhileItSleeps() {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
                Publication publication = aeron.addPublication(subscription.tryResolveChannelEndpointPort(), STREAM)) {
            await().until(() -> publication.isConnected() && subscription.isConnected());

            await().pollInSameThread().until(() -> loop.trySend(() -> publication.offer(message(42)) > 0));

            assertThat(lastSender).isSameAs(Thread.currentThread());
            final List<Long> received = new ArrayList<>();
            await().until(() -> poll(subscription, received) > 0);
            assertThat(received).containsExactly(42L);
        }
    }

    @Test
    void shouldLetNobodySendDuringACycleOrAfterItsEnd() {
        final AtomicBoolean hasRun = new AtomicBoolean();
        final Supplier<Boolean> attempt = () -> loop.trySend(() -> !hasRun.getAndSet(true));

        assertThat(loop.call(attempt::get)).as("on its own thread").isFalse();
        assertThat(loop.call(() -> CompletableFuture.supplyAsync(attempt).join()))
                .as("on another thread")
                .isFalse();
        loop.close(driver);
        loop.close();
        assertThat(attempt.get()).as("after its end").isFalse();

        assertThat(hasRun).isFalse();
    }

    @Test
    void shouldRepairALossWhileOnlyPacketsWakeIt() {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
                Publication publication = aeron.addPublication(subscription.tryResolveChannelEndpointPort(), STREAM)) {
            await().until(() -> publication.isConnected() && subscription.isConnected());
            await().until(() -> !loop.group().isAlert(System.nanoTime()));
            final AtomicLong next = new AtomicLong();
            final List<Long> received = new ArrayList<>();

            dropsNextMessage.set(true);
            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                loop.trySend(() -> publication.offer(message(next.get())) > 0 && next.incrementAndGet() > 0);
                poll(subscription, received);
                return received.size() >= 3;
            });

            assertThat(dropsNextMessage).isFalse();
            assertThat(received).startsWith(0L, 1L, 2L);
        }
    }

    @Test
    @Timeout(30)
    void shouldReadItsSocketsWhileItIsTooBusyToWait() {
        loop.call(() -> {
            loop.add(() -> 1);
            return null;
        });
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
                Publication publication = aeron.addPublication(subscription.tryResolveChannelEndpointPort(), STREAM)) {
            // The handshake needs a packet in each direction.
            while (!publication.isConnected() && !Thread.currentThread().isInterrupted()) {
                Thread.yield();
            }

            assertThat(publication.isConnected()).isTrue();
        }
    }

    @Test
    void shouldLetOthersSleepWhileNothingButKeepAlivesPass() {
        final AtomicLong signals = new AtomicLong();
        final WakingIdle sleeper = loop.group().add(new WakingIdle(loop.group(), () -> 0) {
            @Override
            void await(final long timeoutMs) {
                // The test only counts the signals.
            }

            @Override
            boolean isConcernedBy(final WakingIdle waker) {
                return true;
            }

            @Override
            void signal() {
                signals.incrementAndGet();
            }
        });
        final String channel = "aeron:udp?endpoint=127.0.0.1:" + quietPort();
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Subscription subscription = aeron.addSubscription(channel, STREAM);
                Publication publication = aeron.addPublication(channel, STREAM)) {
            while (!publication.isConnected() || !subscription.isConnected()) {
                Thread.yield();
            }
            final AtomicCounter heartbeats =
                    driver.context().systemCounters().get(SystemCounterDescriptor.HEARTBEATS_RECEIVED);
            final long first = heartbeats.get();
            while (heartbeats.get() < first + 12) {
                // Simulate a thread that is about to block.

                sleeper.idle(0);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }

            // Allow a few wake-ups, because the driver's own timers fire once a second.
            final AtomicCounter bytes = driver.context().systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
            assertThat(signals)
                    .as("wake-ups after %d heartbeats and %d received bytes", heartbeats.get(), bytes.get())
                    .hasValueLessThan(6);
        }
    }

    @Test
    void shouldSendTheHeartbeatsOfAllStreamsAtThePulse() {
        final String channel = "aeron:udp?term-length=64k|endpoint=127.0.0.1:" + quietPort();
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            for (int stream = 1; stream <= 3; stream++) {
                aeron.addSubscription(channel, stream);
                await().until(aeron.addPublication(channel, stream)::isConnected);
            }
            await().until(() -> !loop.group().isAlert(System.nanoTime()));

            await().until(() -> heartbeatsByTime.entrySet().stream()
                    .anyMatch(entry -> entry.getKey() == Pulse.lastNs(entry.getKey()) && entry.getValue() == 3));
        }
    }

    @Test
    void shouldBecomeAlertWhenAClientOpensAStream() {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            await().until(() -> !loop.group().isAlert(System.nanoTime()));
            final long restingNs = System.nanoTime();

            aeron.addSubscription("aeron:ipc", STREAM);

            assertThat(loop.group().isAlert(restingNs)).isTrue();
        }
    }

    @Test
    void shouldStepTheAgentsBeforeOneThatWaits() {
        final IdleStrategy inPlace = loop.waitInPlace();
        final int[] steps = new int[2];
        final CompletableFuture<int[]> seen = new CompletableFuture<>();
        loop.call(() -> {
            loop.add(() -> {
                steps[0]++;
                return 0;
            });
            loop.add(() -> {
                final int before = steps[0];
                while (!seen.isDone() && steps[0] < before + 3) {
                    inPlace.idle();
                }
                seen.complete(steps.clone());
                return 0;
            });
            loop.add(() -> {
                steps[1]++;
                return 0;
            });
            return null;
        });

        assertThat(seen.join()[0]).isGreaterThanOrEqualTo(4);
        assertThat(seen.join()[1]).as("steps of the agent behind it").isZero();
    }

    @Test
    void shouldEndAWaitInPlaceWhenItsAgentIsClosed() {
        final IdleStrategy inPlace = loop.waitInPlace();
        final CompletableFuture<Throwable> end = new CompletableFuture<>();
        final CompletableFuture<Void> waiting = new CompletableFuture<>();
        loop.submit(() -> {
            try {
                while (true) {
                    waiting.complete(null);
                    inPlace.idle();
                }
            } catch (final AgentTerminationException ex) {
                end.complete(ex);
            }
            return null;
        });
        waiting.join();

        loop.close(() -> {});

        assertThat(end).isCompleted();
    }

    @Test
    void shouldRethrowATasksException() {
        assertThatThrownBy(() -> loop.call(() -> {
                    throw new IllegalStateException("as it was");
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("as it was");
    }

    @Test
    void shouldRunTasksThatComeAfterItsEnd() {
        CloseHelper.close(loop);

        assertThat(loop.call(() -> 5)).isEqualTo(5);
    }

    /**
     * Finds a port in a range that no other test uses. An ephemeral port may have belonged to a client in another
     * process, to which three nodes still send setup frames, and the driver rightly counts those as work.
     */
    private static int quietPort() {
        SocketException failure = null;
        for (int port = 11_900; port < 12_000; port++) {
            try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.0.1", port))) {
                return socket.getLocalPort();
            } catch (final SocketException ex) {
                failure = ex;
            }
        }
        throw new IllegalStateException("no free port", failure);
    }

    private static UnsafeBuffer message(final long value) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[Long.BYTES]);
        message.putLong(0, value);
        return message;
    }

    private static int poll(final Subscription subscription, final List<Long> received) {
        return subscription.poll((buffer, offset, length, header) -> received.add(buffer.getLong(offset)), 10);
    }

    private final class ObservedEndpoint extends WatchedSendEndpoint {
        ObservedEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
            super(channel, status, context);
        }

        @Override
        public int send(final ByteBuffer buffer) {
            final boolean isMessage = buffer.remaining() > DataHeaderFlyweight.HEADER_LENGTH
                    && buffer.get(buffer.position() + HeaderFlyweight.TYPE_FIELD_OFFSET)
                            == HeaderFlyweight.HDR_TYPE_DATA;
            if (isMessage) {
                lastSender = Thread.currentThread();
            } else if (buffer.remaining() == DataHeaderFlyweight.HEADER_LENGTH) {
                heartbeatsByTime.merge(context.senderCachedNanoClock().nanoTime(), 1, Integer::sum);
            }
            return isMessage && dropsNextMessage.getAndSet(false) ? buffer.remaining() : super.send(buffer);
        }
    }
}
