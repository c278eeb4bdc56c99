package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the order and independence of a backup's parts. {@code PairedBackupsTest} runs the real ones. */
@Timeout(60)
class BackupRoundTest {
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final List<Instant> completed = new ArrayList<>();
    private final BackupSettings settings = new BackupSettings();
    private CountDownLatch baseEnd = new CountDownLatch(0);
    private Set<String> failing = Set.of();
    private long freeBytes = Long.MAX_VALUE;
    private int count;

    @TempDir
    private Path path;

    @Test
    void shouldBackUpPostgresBeforeTheNodes() throws Exception {
        take();

        assertThat(steps).containsExactly("base", "nodes", "copy");
        assertThat(backups()).singleElement().matches(StoredBackup::isPair);
        assertThat(completed).hasSize(1);
    }

    @Test
    void shouldNotTakeAPairWithoutItsOffSiteCopyForCompleteAfterARestart() throws Exception {
        take();
        failing = Set.of("copy");
        assertThatThrownBy(this::take).hasMessage("off-site copy: no copy");

        assertThat(backups()).hasSize(2).allMatch(StoredBackup::isPair);
        assertThat(new BackupFolder(path).newestComplete()).contains(completed.get(0));
    }

    @Test
    void shouldBackUpTheNodesWithoutPostgres() throws Exception {
        failing = Set.of("base", "point", "copy");

        assertThatThrownBy(this::take).hasMessage("PostgreSQL: no base; PostgreSQL: no point; off-site copy: no copy");

        assertThat(backups()).singleElement().matches(backup -> backup.hasNodes() && !backup.hasDatabase());
        assertThat(completed).isEmpty();
    }

    @Test
    void shouldKeepAndCopyPostgresWithoutTheNodes() throws Exception {
        failing = Set.of("nodes");

        assertThatThrownBy(this::take).hasMessage("nodes: no nodes");

        assertThat(steps).containsExactly("base", "nodes", "copy");
        assertThat(backups()).singleElement().matches(backup -> !backup.hasNodes() && backup.hasDatabase());
    }

    @Test
    void shouldUseThePreviousBaseIfANewOneFails() throws Exception {
        failing = Set.of("base");

        assertThatThrownBy(this::take).hasMessage("PostgreSQL: no base");

        assertThat(backups()).singleElement().matches(StoredBackup::isPair);
    }

    @Test
    void shouldContinueToBackUpDuringALongBaseBackup() throws Exception {
        baseEnd = new CountDownLatch(2);

        take(Duration.ofMillis(10));

        assertThat(steps).containsSubsequence("point", "nodes", "point", "nodes", "base", "nodes");
        assertThat(completed).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void shouldFreeAFullDiskEvenIfNoBackupSucceeds() throws Exception {
        take();
        take();
        take();
        final StoredBackup newest = backups().get(2);
        freeBytes = 0;
        failing = Set.of("base", "point", "nodes");

        assertThatThrownBy(this::take).isInstanceOf(IOException.class);

        assertThat(backups()).containsExactly(newest);
    }

    @Test
    void shouldFreeWhatTheArchiveNeedsEvenIfNoShareIsReserved() throws Exception {
        take();
        settings.minFreePercent = 0L;
        freeBytes = NodeBackup.MIN_FREE_BYTES - 1;

        take();

        assertThat(backups()).hasSize(1);
    }

    @Test
    void shouldDeleteThePlaintextBackupsOfEarlierReleasesOnAFullDiskLikeAnyOther() throws Exception {
        take();
        final StoredBackup plaintext = backups().get(0);
        DurableFiles.move(plaintext.encryptedDumpFile(), plaintext.dumpFile());
        freeBytes = 0;

        take();

        assertThat(backups()).hasSize(1).doesNotContain(plaintext);
    }

    @Test
    void shouldDeleteOnlyAsManyOfTheOldestAsTheSizeRequires() throws Exception {
        take();
        take();
        final StoredBackup second = backups().get(1);
        settings.maxBytes = new BackupFolder(path).usedBytes();

        take();

        assertThat(backups()).hasSize(2).startsWith(second);
    }

    @Test
    void shouldKeepScheduledPairsWhenManualBackupsArePruned() throws Exception {
        take();
        final StoredBackup pair = backups().get(0);
        nodes();
        final Path manual = nodes();

        new BackupFolder(path).pruneManualBackups(1);

        assertThat(NodeBackup.list(path)).containsExactly(pair.nodes(), manual);
    }

    @Test
    void shouldPruneManualBackupsThatHaveAnOperatorsOwnDump() throws Exception {
        step("base").storeIn(new StoredBackup(nodes()));
        final Path newest = nodes();

        new BackupFolder(path).pruneManualBackups(1);

        assertThat(NodeBackup.list(path)).containsExactly(newest);
    }

    private List<StoredBackup> backups() throws IOException {
        return new BackupFolder(path).backups();
    }

    private void take() throws IOException, InterruptedException {
        take(Duration.ofHours(1));
    }

    private void take(final Duration interval) throws IOException, InterruptedException {
        final BackupFolder folder = new BackupFolder(path);
        final BackupRound.Parts parts = new BackupRound.Parts(
                new Database(),
                this::nodes,
                backup -> step("copy"),
                new Pruning(folder, settings, null, () -> freeBytes));
        new BackupRound(folder, parts, interval, Clock.systemUTC()).take(completed::add);
    }

    private Path nodes() {
        step("nodes");
        final Path folder = path.resolve(NodeBackup.nameAt(Instant.ofEpochSecond(count++)));
        Unchecked.run(() -> DurableFiles.replace(folder.resolve(BackupManifest.FILE), new byte[] {1}));
        baseEnd.countDown();
        return folder;
    }

    private DatabaseBackups.Result step(final String name) {
        steps.add(name);
        if (failing.contains(name)) {
            throw new IllegalStateException("no " + name);
        }
        return backup -> DurableFiles.replaceSecret(backup.encryptedDumpFile(), name);
    }

    private final class Database implements DatabaseBackups {
        @Override
        public boolean isBaseDue(final Instant now) {
            return true;
        }

        @Override
        public Result takeBase(final Instant now) throws InterruptedException {
            baseEnd.await();
            return step("base");
        }

        @Override
        public Result markRestorePoint() {
            return step("point");
        }
    }
}
