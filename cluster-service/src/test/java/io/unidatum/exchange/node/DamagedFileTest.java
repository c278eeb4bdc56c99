package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.archive.ArchiveCheck;
import io.unidatum.exchange.node.archive.ExecutedHistoryException;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.node.membership.MemberCopy;
import io.unidatum.exchange.node.membership.MemberState;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Corrupts a byte on disk. The node must recover from its peers or name the unreadable file. */
@Timeout(120)
class DamagedFileTest {
    private static final BackupCipher CIPHER = new BackupCipher("a key");
    private static final long ONE = 100_000_000L;
    /** An offset within the payload of a recording's first frame. */
    private static final int FIRST_CONTENT = 40;

    private static final int SECTOR = 512;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private ExchangeTestCluster cluster;
    private volatile long usableSpace = Long.MAX_VALUE;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Slow
    void shouldReplaceADamagedLogAtTheStartAndADamagedJournalOnceItIsFound() throws Exception {
        launch(3);
        final int first = (cluster.awaitLeader() + 1) % 3;
        final int second = (first + 1) % 3;
        cluster.abort(first);
        final Path log = flip(first, snapshots(first).logRecordingId());
        trade();
        cluster.start(first);
        awaitBack(first);
        assertThat(errors.expected()).singleElement().asString().contains("damaged", log.toString());

        cluster.takeSnapshot();
        final Path journal = flip(second, journalId(second));
        assertThat(cluster.node(second).awaitTermination().orElseThrow()).hasMessageContaining(journal.toString());
        cluster.stop(second);
        cluster.start(second);
        awaitBack(second);

        assertThat(cluster.journal(first)).isEqualTo(cluster.journal(second));
        assertThat(errors.expected()).isNotEmpty();
    }

    @Test
    @Slow
    void shouldKeepItsOldDataAndWaitUntilThereIsRoomForACopy() throws IOException {
        launch(3);
        final int damaged = (cluster.awaitLeader() + 1) % 3;
        cluster.abort(damaged);
        final Path terms = flipTerm(damaged);
        final byte[] oldTerms = Files.readAllBytes(terms);
        final Path replaced = cluster.dataDir(damaged).resolve("replaced");
        usableSpace = 0;

        cluster.start(damaged);

        await("the node to ask for room", () -> String.valueOf(
                        cluster.node(damaged).health().toMap().get("joining"))
                .contains("add disk space, or move " + replaced));
        assertThat(cluster.node(damaged).health().toMap()).containsEntry("status", "DEGRADED");
        assertThat(replaced.resolve("cluster").resolve(terms.getFileName())).hasBinaryContent(oldTerms);

        usableSpace = Long.MAX_VALUE;

        awaitBack(damaged);
        assertThat(replaced).doesNotExist();
        assertThat(errors.expected()).singleElement().asString().contains(terms.toString());
    }

    @Test
    void shouldNameTheFileIfNoMemberHasACopy() throws Exception {
        launch(1);
        cluster.takeSnapshot();
        final Path journal = flip(0, journalId(0));
        await("the node to say so", () -> journal.toString()
                .equals(cluster.node(0).health().toMap().get("damagedFile")));
        trade();

        cluster.stop(0);
        final Path snapshot = flip(0, snapshots(0).newest().serviceRecordingId());

        assertThatThrownBy(() -> cluster.start(0))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("the file " + snapshot + " is damaged: restore a backup");
        assertThat(errors.expected()).hasSize(2).allMatch(line -> line.contains("damaged"));
    }

    @Test
    @Slow
    void shouldRecomputeJournalFramesAfterTheSnapshotThatAPowerCutHasLost() throws IOException {
        cluster = ExchangeTestCluster.launch(1, ctx -> ctx.fileSyncLevel = 1);
        cluster.bootstrap(1);
        cluster.takeSnapshot();
        cluster.awaitSameJournals();
        final long flushed = cluster.node(0).facts().journalPosition();
        while (cluster.node(0).facts().journalPosition() < flushed + 3 * SECTOR) {
            trade();
        }
        cluster.awaitSameJournals();
        final List<TestJournal.Frame> heard = cluster.journal(0);
        final Path journal = cluster.dataDir(0).resolve("archive").resolve(journalId(0) + "-0.rec");
        cluster.stop(0);
        ArchiveCheckTest.write(journal, flushed - flushed % SECTOR + SECTOR, new byte[SECTOR]);

        cluster.start(0);

        awaitBack(0);
        assertThat(cluster.journal(0)).startsWith(heard.toArray(TestJournal.Frame[]::new));
    }

    @Test
    @Slow
    void shouldNotVoteWithAChangedTermUntilItHasCopiedTheOthers() throws IOException {
        launch(3);
        final List<TestJournal.Frame> acknowledged = cluster.journal(0);
        cluster.stopAll();
        final Path terms = flipTerm(0);
        cluster.start(1);
        cluster.start(0);
        cluster.stop(0);
        cluster.start(0);

        await("the node to wait", () -> cluster.node(0).health().toMap().containsKey("joining"));
        assertThat(cluster.node(0).health().toMap())
                .containsEntry("status", "DEGRADED")
                .containsEntry("damagedFile", terms.toString());
        assertThat(new PeerStates(cluster.members()).query())
                .extracting(MemberState::memberId)
                .containsExactly(1);

        cluster.start(2);
        cluster.skipStartupCanvass(1, 2);
        awaitBack(0);
        assertThat(cluster.node(0).health().toMap()).containsEntry("damaged", false);
        assertThat(cluster.dataDir(0).resolve("replaced")).doesNotExist();
        assertThat(cluster.journal(0)).startsWith(acknowledged.toArray(TestJournal.Frame[]::new));
        assertThat(errors.expected()).hasSize(2).allMatch(line -> line.contains(terms.toString()));
    }

    @Test
    @Slow
    void shouldFindAChangedTermWhileRunningAndRepairItWithOneOfFiveDown() throws Exception {
        launch(5);
        final int damaged = (cluster.awaitLeader() + 1) % 5;
        final Path terms = flipTerm(damaged);
        assertThat(cluster.node(damaged).awaitTermination().orElseThrow()).hasMessageContaining(terms.toString());
        cluster.stop(damaged);
        cluster.stop((damaged + 1) % 5);

        cluster.start(damaged);

        awaitBack(damaged);
        assertThat(errors.expected()).isNotEmpty().allMatch(line -> line.contains(terms.toString()));
    }

    @Test
    @Slow
    void shouldStopRatherThanFollowMembersThatLackItsExecutedEntries(@TempDir final Path directory) throws Exception {
        launch(3);
        final Path backup = new NodeBackup(
                        cluster.members(),
                        directory,
                        CIPHER,
                        cluster.clientAeronDirectoryName() + "-backup",
                        "127.0.0.1",
                        () -> false)
                .take();
        trade();
        cluster.awaitSameJournals();
        final int ahead = (cluster.awaitLeader() + 1) % 3;
        final long executed = cluster.node(ahead).facts().servicePosition();
        cluster.stop(ahead);
        cluster.stopAll();
        for (final int restored : List.of((ahead + 1) % 3, (ahead + 2) % 3)) {
            IoUtil.delete(cluster.dataDir(restored).toFile(), false);
            new BackupRestore(backup, CIPHER).restore(cluster.dataDir(restored));
            cluster.start(restored);
        }
        cluster.skipStartupCanvass((ahead + 1) % 3, (ahead + 2) % 3);
        cluster.awaitLeader();

        cluster.start(ahead);

        assertThat(cluster.node(ahead).awaitTermination()).get().isInstanceOf(ExecutedHistoryException.class);
        cluster.stop(ahead);
        assertThat(ArchiveCheck.run(cluster.dataDir(ahead).resolve("archive"), snapshots(ahead), executed))
                .isEmpty();
        assertThat(errors.expected()).isNotEmpty().allMatch(line -> line.contains("refuses to discard"));
    }

    private Path flipTerm(final int memberId) throws IOException {
        final Path file = cluster.dataDir(memberId).resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        ArchiveCheckTest.flip(file, RecordingLog.LEADERSHIP_TERM_ID_OFFSET, 4);
        return file;
    }

    private void launch(final int size) {
        cluster = ExchangeTestCluster.launch(size, ctx -> {
            ctx.housekeeping.intervalNs = TimeUnit.MILLISECONDS.toNanos(100);
            ctx.housekeeping.scrubPauseNs = 0;
            ctx.usableSpace = folder -> usableSpace;
        });
        cluster.bootstrap(1);
        trade();
        cluster.awaitSameJournals();
    }

    private void awaitBack(final int memberId) {
        await("the member to be back", () -> cluster.node(memberId).health().status() == HealthStatus.UP);
        trade();
        cluster.awaitSameJournals();
    }

    private void trade() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE));
        }
    }

    private SnapshotList snapshots(final int memberId) {
        return SnapshotList.read(cluster.dataDir(memberId).resolve("cluster"));
    }

    private long journalId(final int memberId) {
        try (RecordingCopy recordings = new RecordingCopy(cluster.context(memberId).aeronDirectoryName, () -> false)) {
            return MemberCopy.journalOf(RecordingCopy.list(recordings.local())).recordingId();
        }
    }

    private Path flip(final int memberId, final long recordingId) throws IOException {
        final Path file = cluster.dataDir(memberId).resolve("archive").resolve(recordingId + "-0.rec");
        ArchiveCheckTest.flip(file, FIRST_CONTENT, 1);
        return file;
    }
}
