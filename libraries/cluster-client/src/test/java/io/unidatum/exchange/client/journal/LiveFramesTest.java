package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests the switch between live frames and replays with a real archive and a scripted leader. The handler fails on any
 * lost or repeated event.
 */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class LiveFramesTest {
    private final List<MemberEndpoints> members = MemberEndpoints.parse("127.0.0.1", FreePorts.basePort(1));
    private final TestFrames frames = new TestFrames();
    private final CollectedEvents events = new CollectedEvents(0);
    private final List<Long> liveSequences = new ArrayList<>();
    private ClientDriver driver;
    private TestMember member;
    private JournalReader reader;

    @BeforeEach
    void catchUpAndGoLive() throws IOException {
        driver = ClientDriver.launch(new ClientDriverContext());
        member = new TestMember(members.get(0));
        member.startJournal(0);
        recordOnly(1);
        final JournalReaderContext ctx = new JournalAccess(members, driver.aeronDirectoryName(), "127.0.0.1")
                .readerContext(JournalPoint.START, events);
        ctx.live = true;
        ctx.commitListener = (sequence, commitTimeNs) -> liveSequences.add(sequence);
        reader = new JournalReader(ctx);
        awaitLive();
    }

    @AfterEach
    void closeAll() {
        CloseHelper.quietCloseAll(reader, driver, member);
    }

    @Test
    void shouldReplayFramesThatTheLeaderOmitsAndThenReturnToLiveFrames() {
        stepUntil(() -> member.replays() == 0);
        recordAndSend(TestFrames.MAX_EVENTS);
        stepUntil(this::hasReadAll);
        assertThat(liveSequences).containsExactly(frames.point().sequence());

        recordOnly(3);
        recordAndSend(2);
        stepUntil(this::hasReadAll);

        awaitLive();
        recordAndSend(1);
        stepUntil(this::hasReadAll);
        assertThat(liveSequences).endsWith(frames.point().sequence());
        assertThat(reader.status().connected()).isTrue();
    }

    @Test
    void shouldReplayFramesThatALeaderRecordedButNeverSent() {
        recordOnly(3);

        stepUntil(this::hasReadAll);

        assertThat(liveSequences).isEmpty();
    }

    @Test
    void shouldCloseAGapThatIsTooLargeToKeepFramesFor() {
        while (frames.point().position() < 2 * LiveFeed.MAX_GAP) {
            recordOnly(TestFrames.MAX_EVENTS);
        }
        recordAndSend(1);

        stepUntil(this::hasReadAll);

        assertThat(liveSequences).isEmpty();
        awaitLive();
    }

    @Test
    void shouldStopAtALiveFrameOfAnotherHistory() {
        final JournalPoint read = frames.point();
        final TestFrames other = new TestFrames(new JournalPoint(read.sequence(), read.position(), ~read.chainHash()));
        other.next(1, 1);
        member.sendLive(read.position(), other);

        stepUntil(() -> reader.status().fault() != null);

        assertThat(reader.status().fault().kind()).isEqualTo(JournalFault.Kind.DIVERGED);
        assertThat(reader.status().live()).isFalse();
        assertThat(events.point()).isEqualTo(read);
    }

    private void awaitLive() {
        stepUntil(() -> {
            member.announce(frames.point().position());
            return hasReadAll() && reader.status().live() && member.replays() == 0;
        });
    }

    private boolean hasReadAll() {
        return events.point().equals(frames.point());
    }

    private void recordOnly(final int count) {
        frames.next(count, 1);
        member.append(frames);
    }

    private void recordAndSend(final int count) {
        final long previousPosition = frames.point().position();
        recordOnly(count);
        member.sendLive(previousPosition, frames);
    }

    private void stepUntil(final BooleanSupplier condition) {
        ExchangeTestCluster.await("the reader", () -> {
            int work = reader.doWork();
            while (work > 0) {
                work = reader.doWork();
            }
            return condition.getAsBoolean();
        });
    }
}
