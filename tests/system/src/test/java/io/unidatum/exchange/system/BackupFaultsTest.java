package io.unidatum.exchange.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.fault.SmallDisk;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups with real pgBackRest when files are damaged, a disk is full, or PostgreSQL fails over. */
@Slow
@Needs({Tool.PGBACKREST, Tool.POSTGRESQL})
@Timeout(300)
class BackupFaultsTest {
    private static final String WAITING_WAL = "SELECT name FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'";
    private static final String SESSIONS = "SELECT pid FROM pg_stat_activity WHERE usename = 'exchange'";

    @TempDir(factory = InMemory.class)
    private static Path folder;

    private static BackedUpExchange exchange;

    @BeforeAll
    static void launch() throws Exception {
        exchange = new BackedUpExchange(folder);
        exchange.backUp();
    }

    @AfterAll
    static void close() {
        exchange.close();
    }

    @Test
    void shouldFailAndUseTheLastIntactBaseUntilDamagedPagesAreGone() throws Exception {
        final JsonNode intact = newestPoint().get("base");
        exchange.postgres.execute("exchange", "CREATE TABLE decaying AS SELECT 'intact'::text AS word");
        exchange.postgres.execute("exchange", "CHECKPOINT");
        final String table =
                exchange.query("SELECT pg_relation_filepath('decaying')").get(0);
        final Path file = exchange.postgres.dataFolder().resolve(table);
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("intact", "broken"), ISO_8859_1);

        for (final String option :
                List.of("--backup-base-interval-s=1", "--backup-keep=1", "--backup-postgres=external")) {
            assertThat(exchange.run(1, "backups", "--once", option)).contains("damaged pages");
            assertThat(newestPoint().get("base")).as(option).isEqualTo(intact);
        }
        final Path restored = folder.resolve("Bob's restore (1)");
        exchange.run(0, "restore", exchange.backups().get(0), "--postgres-to", restored, "--until=end");
        assertThat(restored.resolve(table)).content(ISO_8859_1).contains("intact");

        exchange.postgres.execute("exchange", "DROP TABLE decaying");
        exchange.backUp();
        assertThat(newestPoint().get("base")).isNotEqualTo(intact);
    }

    @Test
    void shouldFinishOnTheNewTimelineIfAFailoverLosesTheAwaitedSegment() throws Exception {
        await().until(() -> exchange.query(WAITING_WAL).isEmpty());
        exchange.postgres.stopRepository();
        final FutureTask<Path> backup = new FutureTask<>(exchange::backUp);
        Daemons.start("backup", backup);
        final List<String> waiting = await().until(() -> exchange.query(WAITING_WAL), names -> !names.isEmpty());
        await().until(() -> exchange.query(SESSIONS).isEmpty());

        // A standby treats the segments that it has received as archived by its primary.
        exchange.postgres.stop();
        final Path status = exchange.postgres.dataFolder().resolve("pg_wal/archive_status");
        for (final String name : waiting) {
            Files.move(status.resolve(name), status.resolve(name.replace(".ready", ".done")));
        }
        Files.createFile(exchange.postgres.dataFolder().resolve("standby.signal"));
        exchange.postgres.startRepository();
        exchange.postgres.start();
        assertThat(exchange.query("SELECT pg_promote()")).containsExactly("t");

        assertThat(exchange.run(0, "restore", backup.get(), "--check")).contains("timeline 2");
    }

    @Test
    void shouldBackUpANewPrimaryBeforeItsFirstCheckpointHasEnded(@TempDir(factory = InMemory.class) final Path site)
            throws Exception {
        try (BackedUpExchange other = new BackedUpExchange(site)) {
            other.backUp();
            // The checkpoint that follows a promotion spreads the writes of these pages over minutes.
            other.postgres.execute("exchange", "CREATE TABLE dirty AS SELECT generate_series(1, 200000)");
            other.postgres.stop();
            Files.createFile(other.postgres.dataFolder().resolve("standby.signal"));
            other.postgres.start();
            assertThat(other.query("SELECT pg_promote()")).containsExactly("t");
            assertThat(other.query("SELECT timeline_id FROM pg_control_checkpoint()"))
                    .containsExactly("1");

            assertThat(other.run(0, "restore", other.backUp(), "--check")).contains("timeline 2");
        }
    }

    @Test
    void shouldBeginABaseBackupWhileASegmentIsBeingArchived() throws Exception {
        final JsonNode before = newestPoint().get("base");
        final FutureTask<Path> backup = new FutureTask<>(() -> exchange.backUp("--backup-base-interval-s=1"));
        final Process archiver = holdArchiveLock(folder, "cat");
        try {
            Daemons.start("backup", backup);
            await().until(() -> backup.isDone() || Files.exists(lockFile(folder, "backup")));
        } finally {
            archiver.getOutputStream().close();
        }

        backup.get();
        assertThat(newestPoint().get("base")).isNotEqualTo(before);
    }

    @Test
    void shouldRegisterANewDatabaseThatIsAlreadyTryingToArchive(@TempDir(factory = InMemory.class) final Path site)
            throws Exception {
        try (BackedUpExchange other = new BackedUpExchange(site)) {
            holdArchiveLock(site, "sleep 4");
            final Path first = other.backUp();

            other.postgres.recreate();
            holdArchiveLock(site, "sleep 4");
            final Path second = other.backUp();

            for (final Path backup : List.of(first, second)) {
                assertThat(other.run(0, "restore", backup, "--check")).contains("base backup");
            }
        }
    }

    @Test
    void shouldNotMistakeADamagedSegmentForEndOfWal() throws Exception {
        exchange.backUp();
        final Path segment = repositoryFile(newestPoint().get("lastWal").asText() + "-.*");
        final byte[] intact = Files.readAllBytes(segment);
        final Path restored = folder.resolve("partly");
        Files.write(segment, Arrays.copyOf(intact, intact.length / 2));
        try {
            assertThat(exchange.run(1, "restore", "latest", "--postgres-to", restored, "--until=2100-01-01 00:00 UTC"))
                    .contains("has no commit after");
            assertThat(exchange.run(1, "restore", "latest", "--postgres-to", restored, "--until=end"))
                    .contains("recovery stopped early");
        } finally {
            Files.write(segment, intact);
        }
    }

    @Test
    void shouldFindThatTheFolderOfABaseBackupIsMissing() throws Exception {
        final Path base = repositoryFile(newestPoint().get("base").asText());
        final Path elsewhere = Files.move(base, folder.resolve("elsewhere"));
        try {
            assertThat(exchange.run(1, "restore", "latest", "--check")).contains("are missing");
        } finally {
            Files.move(elsewhere, base);
        }
    }

    @Test
    void shouldReportAFullDiskAndLeaveNoPartialCopy() throws Exception {
        final Optional<String> unavailable = SmallDisk.unavailableReason();
        assumeTrue(unavailable.isEmpty(), unavailable::get);
        final Path small = folder.resolve("small");
        final SmallDisk disk = SmallDisk.mount(small, 1);
        try (disk) {
            Files.write(small.resolve("other"), new byte[1024 * 1024]);

            assertThat(exchange.run(1, "backup", "--to", small)).contains(small + " is full");
            assertThat(small.toFile().list()).containsExactlyInAnyOrder("other", ".lock");
        }
    }

    /** Holds the lock that pgBackRest takes to receive a segment, until the given shell command ends. */
    private static Process holdArchiveLock(final Path site, final String command) throws IOException {
        final Path lock = lockFile(site, "archive");
        Files.createDirectories(lock.getParent());
        final Process holder = new ProcessBuilder("flock", lock.toString(), "-c", "echo held; " + command).start();
        assertThat(holder.inputReader().readLine()).isEqualTo("held");
        return holder;
    }

    private static Path lockFile(final Path site, final String type) {
        return site.resolve("server/locks-repository/exchange-" + type + ".lock");
    }

    private static Path repositoryFile(final String pattern) throws IOException {
        await().until(() -> exchange.query(WAITING_WAL).isEmpty());
        try (Stream<Path> files = Files.walk(exchange.postgres.backupFolder())) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static JsonNode newestPoint() throws IOException {
        final List<Path> backups = exchange.backups();
        return new ObjectMapper().readTree(new File(backups.get(backups.size() - 1) + ".restore-point"));
    }
}
