package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.service.ClusteredServiceContainer;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.snapshot.SnapshotFacts;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that running nodes compare their snapshots. A status server stands in for the member that differs. */
@Timeout(120)
class SnapshotMismatchTest {
    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private ExchangeTestCluster cluster;
    private int leader;
    private int odd;
    private List<Integer> sound;

    @BeforeEach
    void launch() {
        cluster =
                ExchangeTestCluster.launch(3, ctx -> ctx.housekeeping.intervalNs = TimeUnit.MILLISECONDS.toNanos(100));
        cluster.bootstrap(2);
        leader = cluster.awaitLeader();
        odd = (leader + 1) % 3;
        sound = List.of(leader, (leader + 2) % 3);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldReportAMismatchAndTrimNothingUntilTheSnapshotsAgree() throws IOException {
        cluster.stop(odd);
        final SnapshotFacts first = takeSnapshot();
        final AtomicReference<OddNode> response =
                new AtomicReference<>(OddNode.of(odd, first.logPosition(), ~first.stateHash()));
        final StatusServer standIn =
                StatusServer.launch("127.0.0.1", cluster.members().get(odd).statusPort(), "node", response::get);
        try (standIn) {
            awaitOnSoundMembers("snapshotMismatches", 1);
            assertThat(errors.expected()).hasSize(2).allMatch(error -> error.contains("snapshots differ"));

            takeSnapshot();
            final SnapshotFacts third = takeSnapshot();
            // A round publishes this number after it has trimmed.
            awaitOnSoundMembers("snapshotsKept", 3);
            assertThat(sound).map(this::recordedSnapshots).containsOnly(3L);

            response.set(OddNode.of(odd, third.logPosition(), third.stateHash()));
            awaitOnSoundMembers("snapshotMismatches", 0);
            await("trimming", () -> sound.stream().allMatch(member -> recordedSnapshots(member) == 2));
        }
    }

    @Test
    @Slow
    void shouldStillReportTheHashOfItsSnapshotAfterARestart() {
        final SnapshotFacts snapshot = takeSnapshot();

        cluster.stop(odd);
        cluster.start(odd);
        cluster.awaitSameJournals();

        assertThat(health(odd))
                .containsEntry("snapshots", 0L)
                .containsEntry("snapshotPosition", snapshot.logPosition())
                .containsEntry("snapshotHash", health(leader).get("snapshotHash"));
    }

    private SnapshotFacts takeSnapshot() {
        cluster.takeSnapshot();
        final long position = cluster.newestSnapshot(leader);
        await("the leader's report", () -> newestOfLeader().logPosition() == position);
        return newestOfLeader();
    }

    private SnapshotFacts newestOfLeader() {
        return cluster.node(leader).facts().snapshots();
    }

    private void awaitOnSoundMembers(final String field, final Integer value) {
        for (final int member : sound) {
            await(field + " = " + value, () -> value.equals(health(member).get(field)));
        }
    }

    private Map<String, Object> health(final int member) {
        return cluster.node(member).health().toMap();
    }

    private long recordedSnapshots(final int member) {
        try (RecordingCopy archive = new RecordingCopy(cluster.context(member).aeronDirectoryName, () -> false)) {
            return RecordingCopy.list(archive.local()).stream()
                    .filter(recording ->
                            recording.streamId() == ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT)
                    .count();
        }
    }

    /** The part of a node's health that the other members compare. */
    record OddNode(HealthStatus status, int memberId, long snapshotPosition, String snapshotHash)
            implements ComponentHealth {
        static OddNode of(final int memberId, final long position, final long hash) {
            return new OddNode(HealthStatus.UP, memberId, position, String.format("%016x", hash));
        }
    }
}
