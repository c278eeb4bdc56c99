package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.JournalLoad;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a backup shares unchanged files with the previous one, but only if it can trust them. */
@Timeout(300)
@Slow
class IncrementalBackupTest {
    private static final int SEGMENT = 16 * 1024 * 1024;
    private static final String FIRST_JOURNAL_SEGMENT = "archive/0-0.rec" + BackupCipher.SUFFIX;
    private static final BackupCipher CIPHER = new BackupCipher("a key");

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    @TempDir
    private Path directory;

    private ExchangeTestCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldShareFinishedSegmentsAndTheSnapshotAndRestoreWithoutThePreviousBackup() throws IOException {
        launch(1);
        fillJournalTo(SEGMENT);
        cluster.takeSnapshot();
        final NodeBackup backup = backup();
        final Path first = backup.take();
        fillJournalTo(facts().journalPosition());

        final Path second = backup.take();

        assertThat(sharedFiles(first, second)).hasSize(3).contains(FIRST_JOURNAL_SEGMENT);
        assertThatThrownBy(new BackupRestore(second, null)::verify).hasMessageContaining("is encrypted");
        NodeBackup.prune(directory, 1, any -> false);
        restore(second);
    }

    @Test
    void shouldContinueFromAnotherMemberAndDropTrimmedSegments() throws IOException {
        launch(3);
        fillJournalTo(SEGMENT);
        try (TestSession operator = cluster.connect(cluster.operatorKey());
                JournalLoad load = new JournalLoad(cluster)) {
            accept(operator, TestCommands.setRetention(0, 2));
            accept(operator, TestCommands.setConsumer("ledger", true));
            load.acknowledge("ledger");
        }
        fillJournalTo(2L * SEGMENT);
        try (JournalLoad load = new JournalLoad(cluster)) {
            while (facts().servicePosition() <= SEGMENT) {
                load.sendRejected();
            }
        }
        final NodeBackup backup = backup();
        final Path first = backup.take();
        final int source = BackupManifest.read(first).member();
        cluster.stop(source);
        fillJournalTo(facts().journalPosition());

        final Path second = backup.take();
        assertThat(sharedFiles(first, second))
                .as("two segments of journal and one of log")
                .hasSize(3);
        cluster.start(source);
        cluster.awaitSameJournals();
        cluster.takeSnapshot();
        fillJournalTo(facts().journalPosition());
        cluster.takeSnapshot();
        await("every journal and log to be trimmed", () -> IntStream.range(0, cluster.size())
                .mapToObj(member -> cluster.node(member).housekeepingFacts())
                .allMatch(disk -> disk.journalStart() > 0 && disk.logStart() > 0));

        final Path third = backup.take();
        assertThat(sharedFiles(second, third)).hasSize(1);
        assertThat(third.resolve(FIRST_JOURNAL_SEGMENT)).doesNotExist();
        restore(second);
        restore(third);
    }

    @Test
    void shouldShareNothingWithAnotherHistoryOrWithDamagedFiles() throws IOException {
        launch(1);
        fillJournalTo(SEGMENT);
        final Path other = backup().take();
        cluster.close();
        launch(1);
        fillJournalTo(BackupManifest.read(other).journalPosition());
        cluster.takeSnapshot();

        final Path damaged = backup().take();
        assertThat(sharedFiles(other, damaged)).isEmpty();

        final byte[] bytes = Files.readAllBytes(damaged.resolve(FIRST_JOURNAL_SEGMENT));
        bytes[bytes.length / 2] ^= 1;
        Files.write(damaged.resolve(FIRST_JOURNAL_SEGMENT), bytes);
        final Path repaired = backup().take();
        assertThat(sharedFiles(damaged, repaired)).isEmpty();
        restore(repaired);
    }

    private void launch(final int members) {
        cluster = ExchangeTestCluster.launch(members, ctx -> {
            ctx.archiveSegmentLength = SEGMENT;
            ctx.logTermLength = 256 * 1024;
            ctx.housekeeping.intervalNs = TimeUnit.MILLISECONDS.toNanos(100);
            // Without a period, the log is trimmed to the test's own last two snapshots.
            ctx.housekeeping.snapshotIntervalNs = 0;
            ctx.housekeeping.snapshotLogBytes = 0;
        });
        cluster.bootstrap(2);
    }

    private void fillJournalTo(final long position) {
        try (JournalLoad load = new JournalLoad(cluster)) {
            while (facts().journalPosition() <= position) {
                load.quote();
            }
        }
        cluster.awaitSameJournals();
    }

    /** Restores every node, and checks that the cluster continues from the backup. */
    private void restore(final Path folder) {
        final BackupRestore restore = new BackupRestore(folder, CIPHER);
        cluster.stopAll();
        for (int member = 0; member < cluster.size(); member++) {
            IoUtil.delete(cluster.dataDir(member).toFile(), false);
            restore.restore(cluster.dataDir(member));
        }
        cluster.startAll();
        await("the log to be replayed", () -> cluster.node(0).health().restoredSequence() != null);
        assertThat(cluster.node(0).health().restoredSequence())
                .isGreaterThanOrEqualTo(restore.manifest().sequence());
        fillJournalTo(facts().journalPosition());
    }

    private ServiceFacts facts() {
        return cluster.node(cluster.awaitLeader()).facts();
    }

    private NodeBackup backup() {
        return new NodeBackup(
                cluster.members(),
                directory,
                CIPHER,
                cluster.clientAeronDirectoryName() + "-backup",
                "127.0.0.1",
                () -> false);
    }

    private static List<String> sharedFiles(final Path older, final Path newer) throws IOException {
        final List<String> shared = new ArrayList<>();
        for (final String file : BackupManifest.read(newer).files().keySet()) {
            final String name = file + BackupCipher.SUFFIX;
            if (Files.exists(older.resolve(name)) && Files.isSameFile(older.resolve(name), newer.resolve(name))) {
                shared.add(name);
            }
        }
        return shared;
    }
}
