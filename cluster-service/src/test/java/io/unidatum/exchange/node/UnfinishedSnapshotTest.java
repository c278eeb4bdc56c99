package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.node.disk.Trimmer;
import io.unidatum.exchange.node.standby.Standby;
import io.unidatum.exchange.node.standby.StandbyOptions;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cluster's behaviour during an arbitrarily slow snapshot. */
@Timeout(120)
@Slow
class UnfinishedSnapshotTest {
    private static final BackupCipher CIPHER = new BackupCipher("a key");
    private static final long ONE = 100_000_000L;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private ExchangeTestCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldTradeAndSurviveTheLossOfTheLeader() {
        launch(3);
        cluster.beginHeldSnapshot(0, 1, 2);
        trade();
        final int leader = cluster.awaitLeader();
        cluster.abort(leader);
        final int next = cluster.awaitLeader();
        trade();
        assertThat(members().mapToLong(cluster::newestSnapshot)).containsOnly(-1L);

        cluster.releaseSnapshots();
        cluster.start(leader);
        awaitEqualSnapshots(1);

        // This member's recording log has the snapshot's entry after that of a later term.
        final int follower = 3 - leader - next;
        cluster.stop(follower);
        cluster.start(follower);
        trade();
        cluster.awaitSameJournals();
        assertThat(cluster.journal(follower)).isEqualTo(cluster.journal(leader));
    }

    @Test
    void shouldTakeARequestedSnapshotAfterTheCurrentOne() {
        launch(1);
        cluster.beginHeldSnapshot(0);
        requestSnapshot();
        trade();
        cluster.awaitSameJournals();
        assertThat(cluster.node(0).health().toMap())
                .containsEntry("snapshotInProgress", true)
                .containsEntry("snapshots", 0L);

        cluster.releaseSnapshots();

        awaitEqualSnapshots(2);
        assertThat(cluster.node(0).health().toMap())
                .containsEntry("snapshotSequence", cluster.node(0).facts().lastSequence());
    }

    @Test
    void shouldSkipASnapshotOnAMemberThatIsStillWritingTheLast() {
        launch(3);
        final int leader = cluster.awaitLeader();
        final int slow = (leader + 1) % 3;
        cluster.beginHeldSnapshot(slow);
        await("the first snapshot", () -> count(leader) == 1);
        final long first = cluster.newestSnapshot(leader);
        requestSnapshot();
        await("the second snapshot", () -> count(leader) == 2);
        trade();
        cluster.awaitSameJournals();

        cluster.releaseSnapshots();

        await("the slow member's snapshot", () -> count(slow) == 1);
        assertThat(cluster.newestSnapshot(slow)).isEqualTo(first);
    }

    @Test
    void shouldBeIgnoredByTrimmingAndBackups(@TempDir final Path backups) {
        final long complete = trimDuringTheThirdSnapshot();

        final Path backup = new NodeBackup(
                        cluster.members(),
                        backups,
                        CIPHER,
                        cluster.clientAeronDirectoryName() + "-backup",
                        "127.0.0.1",
                        () -> false)
                .take();
        assertThat(BackupManifest.read(backup).snapshotLogPosition()).isEqualTo(complete);
    }

    @Test
    void shouldBeIgnoredByTrimmingAndTheStandby() throws IOException {
        final long complete = trimDuringTheThirdSnapshot();

        final StandbyOptions options = new StandbyOptions();
        options.firstSite = cluster.members();
        options.secret = "the promotion secret";
        options.snapshotInterval = Duration.ofMillis(100);
        try (ExchangeTestCluster second = new ExchangeTestCluster(1, ctx -> {});
                Standby standby = Standby.launch(second.context(0), options)) {
            await("the complete snapshot", () -> second.newestSnapshot(0) == complete);
            cluster.releaseSnapshots();
            await("the next snapshot", () -> second.newestSnapshot(0) > complete);
            assertThat(standby.health().toMap()).doesNotContainEntry("status", "DOWN");
        }
    }

    @Test
    void shouldContinueAndDeleteTheRecordingIfTheSnapshotFails() {
        launch(1);
        cluster.beginHeldSnapshot(0);
        try (RecordingCopy archive = archive()) {
            archive.stop(snapshots(archive).get(0).recordingId());
            cluster.awaitSameJournals();
            cluster.releaseSnapshots();
            await("the failure", () -> !cluster.node(0).facts().snapshots().inProgress());
            assertThat(snapshots(archive)).isEmpty();
        }
        assertThat(errors.expected()).singleElement().asString().contains("snapshot failed");
        assertThat(cluster.newestSnapshot(0)).isEqualTo(-1);
        trade();
        cluster.takeSnapshot();
    }

    @Test
    void shouldCompleteTheSnapshotOfAClusterShutdown() throws InterruptedException {
        launch(3);
        cluster.awaitSameJournals();
        final String driver = cluster.context(cluster.awaitLeader()).aeronDirectoryName;
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver))) {
            assertThat(ClusterControl.ToggleState.SHUTDOWN.toggle(
                            ClusterControl.findControlToggle(aeron.countersReader(), 0)))
                    .isTrue();
        }
        await("the snapshots", () -> members().allMatch(member -> cluster.newestSnapshot(member) > 0));
        for (int member = 0; member < cluster.size(); member++) {
            cluster.node(member).awaitTermination();
        }
        cluster.stopAll();
        assertThat(errors.expected()).noneMatch(error -> error.contains("snapshot"));

        cluster.startAll();
        trade();
        cluster.awaitSameJournals();
        assertThat(members().mapToLong(this::count))
                .as("snapshots taken again in the replay")
                .containsOnly(0L);
    }

    /** Leaves the third snapshot unfinished, and returns the position of the second. */
    private long trimDuringTheThirdSnapshot() {
        launch(1);
        cluster.takeSnapshot();
        cluster.takeSnapshot();
        final long complete = cluster.newestSnapshot(0);
        cluster.beginHeldSnapshot(0);
        trade();

        try (RecordingCopy archive = archive()) {
            final Trimmer trimmer = new Trimmer(archive.local());
            trimmer.list();
            trimmer.trim(SnapshotList.read(cluster.context(0).clusterDir()), 0, Long.MAX_VALUE);
            assertThat(snapshots(archive)).hasSize(3);
        }
        return complete;
    }

    private void launch(final int size) {
        cluster = ExchangeTestCluster.launch(size, ctx -> ctx.fileSyncLevel = 1);
        cluster.bootstrap(2);
        trade();
    }

    private void trade() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, 2 * ONE));
            accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT + 1, DEC_USD, Side.BUY, 100 * ONE, ONE));
        }
    }

    private void requestSnapshot() {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            assertThat(operator.requestSnapshot()).isEqualTo(AdminResponseCode.OK);
        }
    }

    private void awaitEqualSnapshots(final long count) {
        await("the snapshots", () -> members().allMatch(member -> count(member) == count));
        assertThat(members()
                        .mapToObj(
                                member -> cluster.node(member).health().toMap().get("snapshotHash"))
                        .distinct())
                .singleElement()
                .isNotNull();
    }

    private long count(final int member) {
        return cluster.node(member).facts().snapshots().count();
    }

    private IntStream members() {
        return IntStream.range(0, cluster.size());
    }

    private RecordingCopy archive() {
        return new RecordingCopy(cluster.context(0).aeronDirectoryName, () -> false);
    }

    private static List<RecordingExtent> snapshots(final RecordingCopy archive) {
        return RecordingCopy.list(archive.local()).stream()
                .filter(recording ->
                        recording.streamId() == ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT)
                .toList();
    }
}
