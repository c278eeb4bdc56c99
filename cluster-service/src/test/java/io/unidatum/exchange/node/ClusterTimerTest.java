package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.InstrumentStatusChangedDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that timed actions run on all members without any command, even across leader changes. */
@Timeout(120)
class ClusterTimerTest {
    private ExchangeTestCluster cluster;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    @BeforeEach
    void launch() {
        cluster = ExchangeTestCluster.launch(3);
        cluster.bootstrap(1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldEndOneHaltAfterTheOther() {
        // The second halt ends first, so the timer has to move to an earlier time, then to a later one.
        final long last = halt(DEC_USD, 6_000, 2, 400);
        awaitSequence(last + 2);
        assertThat(lastEvents(2)).containsExactly("2 OPEN halt is over", "1 OPEN halt is over");
    }

    @Test
    @Slow
    void shouldEndAHaltUnderANewLeader() {
        final int leader = cluster.awaitLeader();
        final long last = halt(DEC_USD, 2_500);
        cluster.abort(leader);
        awaitSequence(last + 1);
        cluster.start(leader);
        assertThat(lastEvents(1)).containsExactly("1 OPEN halt is over");
        // The timer must also work with the restarted member.
        awaitSequence(halt(DEC_USD, 300) + 1);
        assertThat(lastEvents(1)).containsExactly("1 OPEN halt is over");
    }

    @Test
    @Slow
    void shouldEndAHaltAfterARestartFromASnapshot() {
        final long last = halt(DEC_USD, 5_000);
        cluster.takeSnapshot();
        cluster.stopAll();
        cluster.startAll();
        awaitSequence(last + 1);
        assertThat(lastEvents(1)).containsExactly("1 OPEN halt is over");
    }

    @Test
    @Slow
    void shouldEndAHaltAfterARestartFromTheLog() {
        final long last = halt(DEC_USD, 2_000);
        cluster.stopAll();
        cluster.startAll();
        awaitSequence(last + 1);
        awaitSequence(halt(DEC_USD, 300) + 1);
        assertThat(lastEvents(1)).containsExactly("1 OPEN halt is over");
    }

    /**
     * Halts instruments, given as pairs of instrument id and duration in ms. Returns the sequence of the last event.
     */
    private long halt(final long... instrumentsAndTimes) {
        long last = 0;
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            for (int i = 0; i < instrumentsAndTimes.length; i += 2) {
                last = accept(
                                operator,
                                TestCommands.setInstrumentStatus(
                                        instrumentsAndTimes[i],
                                        InstrumentStatus.HALTED,
                                        TimeUnit.MILLISECONDS.toNanos(instrumentsAndTimes[i + 1])))
                        .lastSequence();
            }
        }
        return last;
    }

    /** Advances the clock until the event occurs, in steps far below the heartbeat timeout. */
    private void awaitSequence(final long sequence) {
        await("event " + sequence + " on a leader", () -> {
            cluster.advanceTime(Duration.ofMillis(20));
            return cluster.node(cluster.awaitLeader()).facts().lastSequence() >= sequence;
        });
    }

    /** Checks that all members' journals are equal, and returns the last events, which must be status changes. */
    private List<String> lastEvents(final int count) {
        cluster.awaitSameJournals();
        final List<TestJournal.Frame> frames = cluster.journal(0);
        assertThat(cluster.journal(1)).isEqualTo(frames);
        assertThat(cluster.journal(2)).isEqualTo(frames);
        return frames.subList(frames.size() - count, frames.size()).stream()
                .map(ClusterTimerTest::describe)
                .toList();
    }

    private static String describe(final TestJournal.Frame frame) {
        assertThat(frame.count()).isEqualTo(1);
        final UnsafeBuffer buffer = new UnsafeBuffer(frame.bytes().array());
        final FrameEvents events = new FrameEvents();
        events.wrap(
                new JournalFrameDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()), buffer.capacity());
        assertThat(events.next()).isTrue();
        final InstrumentStatusChangedDecoder event = new InstrumentStatusChangedDecoder()
                .wrapAndApplyHeader(events.buffer(), events.offset(), events.header());
        assertThat(event.origin().requestIdLow()).isZero();
        return event.instrumentId() + " " + event.status() + " " + event.reason();
    }
}
