package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.ExclusivePublication;
import io.aeron.driver.MediaDriver;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestNames;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the follower against a real archive, running its duty cycle on the test's thread. */
class StateFollowerTest {
    private static final JournalPoint SNAPSHOT = new JournalPoint(20, JournalLayout.TERM_LENGTH, 7);
    private static final JournalPoint OTHER_HISTORY = new JournalPoint(20, JournalLayout.TERM_LENGTH, 8);

    private final List<MemberEndpoints> endpoints = MemberEndpoints.parse("127.0.0.1", FreePorts.basePort(1));
    private final TestFrames frames = new TestFrames(SNAPSHOT);
    private final List<String> calls = new ArrayList<>();
    private CollectedEvents events;
    private ClientDriver driver;
    private TestMember member;
    private StateFollower follower;

    @BeforeEach
    void recordATrimmedJournal() throws IOException {
        driver = ClientDriver.launch(new ClientDriverContext());
        member = new TestMember(endpoints.get(0));
        member.startJournal(SNAPSHOT.position());
        frames.next(3, 1);
        member.append(frames);
        member.awaitRecorded();
    }

    @AfterEach
    void closeAll() {
        CloseHelper.quietCloseAll(follower, driver, member);
    }

    @Test
    void shouldReloadFromANewerSnapshotWhenTheJournalIsTrimmed() {
        followUntilAFault(FaultPolicy.RELOAD_IF_TRIMMED);
        recordSnapshot(SNAPSHOT);

        stepUntil(() -> events.point().equals(frames.point()));

        assertThat(calls).containsExactly("reset", "loaded 0", "TRIMMED reloads", "reset", "loaded 20");
    }

    @Test
    void shouldStopForGoodWhenTheHistoriesDiverge() {
        recordSnapshot(OTHER_HISTORY);

        followUntilAFault(FaultPolicy.RELOAD_IF_TRIMMED);

        assertThat(follower.doWork()).isZero();
        assertThat(calls).containsExactly("reset", "loaded 20", "DIVERGED stops");
        assertThat(follower.status().connected()).isFalse();
        assertThat(events.count()).isZero();
    }

    @Test
    @Slow
    void shouldReloadAfterADivergenceIfThePolicyAllowsItAndReportAFailedHandler() {
        recordSnapshot(OTHER_HISTORY);
        followUntilAFault(FaultPolicy.ALWAYS_RELOAD);
        recordSnapshot(SNAPSHOT);

        stepUntil(follower::isLoaded);
        events.failOnNext(new IllegalStateException("no room"));
        stepUntil(() -> !follower.isLoaded());

        assertThat(calls)
                .containsExactly("reset", "loaded 20", "DIVERGED reloads", "reset", "loaded 20", "HANDLER reloads");
        assertThat(follower.status().problem()).contains("no room");
    }

    @Test
    void shouldLoadAndFollowWhileTheFirstMembersNameDoesNotResolve() {
        recordSnapshot(SNAPSHOT);
        final TestNames names = new TestNames();
        final List<MemberEndpoints> members =
                List.of(new MemberEndpoints(1, TestNames.PEER, FreePorts.basePort(1)), endpoints.get(0));
        try (MediaDriver reading = names.launchDriver()) {
            final JournalAccess access = new JournalAccess(members, reading.aeronDirectoryName(), "127.0.0.1");
            follower = new StateFollower(access, 1, FaultPolicy.RELOAD_IF_TRIMMED, new RecordedState());

            stepUntil(() -> follower.isLoaded() && events.point().equals(frames.point()));

            assertThat(names.failures()).isPositive();
            follower.close();
        }
    }

    @Test
    @Slow
    void shouldReloadWhenTheJournalIsTrimmedAndAnotherMemberIsAbsent() {
        final List<MemberEndpoints> members =
                List.of(endpoints.get(0), new MemberEndpoints(1, TestNames.PEER, FreePorts.basePort(1)));
        try (MediaDriver reading = new TestNames().launchDriver()) {
            final JournalAccess access = new JournalAccess(members, reading.aeronDirectoryName(), "127.0.0.1");
            follower = new StateFollower(access, 2, FaultPolicy.RELOAD_IF_TRIMMED, new RecordedState());
            stepUntil(() -> follower.status().fault() != null);
            recordSnapshot(SNAPSHOT);

            stepUntil(() -> events.point().equals(frames.point()));

            assertThat(calls).containsSubsequence("loaded 0", "TRIMMED reloads", "loaded 20");
            follower.close();
        }
    }

    private void followUntilAFault(final FaultPolicy policy) {
        follower = new StateFollower(access(), 1, policy, new RecordedState());
        stepUntil(() -> follower.status().fault() != null);
    }

    private void stepUntil(final BooleanSupplier condition) {
        ExchangeTestCluster.await("the follower", () -> {
            follower.doWork();
            return condition.getAsBoolean();
        });
    }

    private JournalAccess access() {
        return new JournalAccess(endpoints, driver.aeronDirectoryName(), "127.0.0.1");
    }

    private void recordSnapshot(final JournalPoint point) {
        final ExclusivePublication publication = member.startSnapshot();
        new TestSnapshot(point)
                .messages()
                .forEach(message -> member.offer(publication, message, 0, message.capacity()));
        member.finish(publication);
        ExchangeTestCluster.await("the end of the recording", () -> StateImage.load(access(), new ExchangeView())
                .equals(Optional.of(point)));
    }

    private final class RecordedState implements FollowedState {
        @Override
        public SnapshotMessageHandler reset() {
            calls.add("reset");
            return new ExchangeView();
        }

        @Override
        public JournalPoint onLoaded(final JournalPoint snapshot) {
            calls.add("loaded " + snapshot.sequence());
            events = new CollectedEvents(snapshot.sequence());
            return snapshot;
        }

        @Override
        public JournalHandler journalHandler() {
            return events;
        }

        @Override
        public void onFault(final JournalFault fault, final boolean willReload) {
            calls.add(fault.kind() + (willReload ? " reloads" : " stops"));
        }
    }
}
