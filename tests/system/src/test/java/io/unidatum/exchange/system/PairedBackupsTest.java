package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the backup commands with real pgBackRest. The tests share one history, and leave it fit for the next. */
@Needs({Tool.PGBACKREST, Tool.POSTGRESQL})
@Timeout(300)
@Slow
class PairedBackupsTest {
    private static final String NEW_BASE = "--backup-base-interval-s=1";
    private static final String WAITING_WAL =
            "SELECT name FROM pg_ls_archive_statusdir() WHERE name ~ '^\\w{24}\\.ready'";

    @TempDir(factory = InMemory.class)
    private static Path shared;

    private static BackedUpExchange exchange;

    @TempDir(factory = InMemory.class)
    private Path folder;

    @BeforeAll
    static void launch() throws Exception {
        exchange = new BackedUpExchange(shared);
        exchange.recordFirstTrade();
        exchange.backUp();
    }

    @AfterAll
    static void close() {
        exchange.close();
    }

    @Test
    void shouldRehearseAnEncryptedPairWithoutDisturbingTheExchange() throws Exception {
        exchange.trade();
        final Path vault = Files.writeString(
                Files.createDirectories(folder.resolve("live")).resolve("vault"), "paid");
        try (TestSession live = exchange.cluster.connect(exchange.cluster.gatewayKey())) {
            final long term = live.leadershipTermId();
            final FutureTask<String> report = new FutureTask<>(() -> {
                exchange.backUp();
                return rehearse(0);
            });
            Daemons.start("rehearsal", report);
            // The session stays open, so the restored node has it too.
            await().atMost(Duration.ofMinutes(4)).until(() -> {
                live.poll();
                return report.isDone();
            });

            assertThat(report.get()).contains("then WAL up to LSN", "CLEAN");
            assertThat(live.leadershipTermId()).isEqualTo(term);
        }
        assertThat(folder.resolve("scratch")).isEmptyDirectory();
        assertThat(exchange.query("SELECT 1 FROM trades")).hasSize(1);
        assertThat(exchange.run(2, "restore", "latest", "--rehearse", vault.getParent()))
                .contains("is not empty");
        assertThat(vault).hasContent("paid");
        // The file .complete holds only the time of the last complete backup.
        assertThat(unencryptedFiles())
                .allMatch(name -> name.matches("manifest\\.json|\\.complete|.*\\.(restore-point|rehearsed)"));
    }

    @Test
    void shouldRemoveTheEarlierMarkOfABackupThatNoLongerRestores() throws Exception {
        final Path backup = Files.createDirectory(folder.resolve("backup-20260101-000000-000Z"));
        Files.writeString(backup.resolve("manifest.json"), "damaged");
        final Path mark = Files.writeString(Path.of(backup + ".rehearsed"), "CLEAN");

        assertThat(exchange.run(2, "restore", backup, "--rehearse", folder)).contains("is not empty");
        assertThat(mark).exists();

        assertThat(exchange.run(2, "restore", backup, "--rehearse", folder.resolve("scratch")))
                .contains("not a complete backup");
        assertThat(mark).doesNotExist();
    }

    @Test
    void shouldKeepTheMarkOfABackupThatIsRehearsedWithoutItsKey() throws Exception {
        // The link gives the backup a mark that the other tests do not see.
        final Path backup = Files.createSymbolicLink(
                folder.resolve("backup"), exchange.backups().get(0));
        final Path mark = Files.writeString(Path.of(backup + ".rehearsed"), "CLEAN");
        final Path wrong = Files.writeString(folder.resolve("key"), "another key");
        final Path scratch = folder.resolve("scratch");

        for (final Map<String, String> settings :
                List.of(Map.of("DATA_DIR", folder.toString()), exchange.settingsWith("BACKUP_KEY_FILE", wrong))) {
            assertThat(BackedUpExchange.run(settings, 2, "restore", backup, "--rehearse", scratch))
                    .contains("BACKUP_KEY_FILE");
            assertThat(mark).exists();
            assertThat(scratch).isEmptyDirectory();
        }
    }

    @Test
    void shouldNotCallABackupCompleteThatLacksPostgres() throws Exception {
        final Path pair = exchange.backups().get(0);
        final Path nodesAlone = Files.createSymbolicLink(folder.resolve(pair.getFileName()), pair);

        assertThat(exchange.run(1, "restore", "latest", "--check", "--backup-folder", folder))
                .contains("Backup " + nodesAlone, "PostgreSQL is not part of this backup")
                .doesNotContain("The backup is complete");
        assertThat(exchange.run(1, "restore", nodesAlone, "--check", "--earlier-postgres"))
                .contains("there is no backup of PostgreSQL beside");
    }

    @Test
    void shouldCreateTheFirstKeyButNotReplaceALostOne() throws Exception {
        final Map<String, String> settings = exchange.settingsWith("DATA_DIR", folder);
        settings.remove("BACKUP_KEY_FILE");
        settings.put("BACKUP_FOLDER", folder.resolve("backups").toString());
        settings.put("BACKUP_POSTGRES", "dump");
        final Path key = folder.resolve("secrets/backup.key");

        BackedUpExchange.run(settings, 0, "backups", "--once");
        assertThat(BackedUpExchange.run(settings, 0, "restore", "latest", "--check"))
                .contains("is complete");

        Files.delete(key);
        assertThat(BackedUpExchange.run(settings, 1, "restore", "latest", "--check"))
                .contains("is encrypted");
        assertThat(BackedUpExchange.run(settings, 1, "backups", "--once")).contains("has encrypted backups");
        assertThat(BackedUpExchange.run(settings, 1, "backup", "--to", folder.resolve("other")))
                .contains("has encrypted backups");
        assertThat(key).doesNotExist();
    }

    @Test
    void shouldRefuseAMemberThatTheClusterDoesNotHave() {
        assertThat(exchange.run(1, "restore", "latest", "--member=1")).contains("members 0 to 0");
    }

    @Test
    void shouldRefuseAWrongOrMissingKey() throws Exception {
        final String wrong = "--backup-key-file=" + Files.writeString(folder.resolve("key"), "another key");

        assertThat(exchange.run(1, "restore", "latest", "--check", wrong)).contains("BACKUP_KEY_FILE is not the key");
        assertThat(exchange.run(1, "restore", "latest", "--postgres-to", folder.resolve("data"), wrong))
                .contains("BACKUP_KEY_FILE is not");
        assertThat(exchange.run(1, "backups", "--once", "--backup-key-file=" + folder.resolve("none")))
                .contains("does not exist");
    }

    @Test
    void shouldReportADifferenceInARehearsedDump() throws Exception {
        exchange.postgres.execute(
                "exchange",
                "INSERT INTO balances SELECT (jsonb_populate_record(b, '{\"account_id\": 77}')).*"
                        + " FROM balances b WHERE account_id = 1001");
        final Path backup = exchange.backUp("--backup-postgres=dump");
        exchange.postgres.execute("exchange", "DELETE FROM balances WHERE account_id = 77");
        Files.writeString(Path.of(backup + ".rehearsed"), "CLEAN");

        assertThat(rehearse(1)).contains("dump of", "account 77");

        assertThat(Path.of(backup + ".postgres")).doesNotExist();
        assertThat(Path.of(backup + ".rehearsed")).doesNotExist();
        // Another test lists the shared folder's unencrypted files, and expects only those of pgBackRest's pairs.
        Files.delete(Path.of(backup + ".postgres.sha256"));
    }

    @Test
    void shouldRecoverToTheEndToATimeAndToARestorePoint() throws Exception {
        // pgBackRest records the end of a base backup in whole seconds, and the time must be after that.
        final long second = Instant.now().getEpochSecond();
        await().until(() -> Instant.now().getEpochSecond() > second);
        exchange.queueLink("before the point");
        final Path backup = exchange.backUp();
        exchange.queueLink("before the time");
        final String time = exchange.query("SELECT clock_timestamp()::text").get(0);
        exchange.queueLink("last");
        exchange.backUp();

        exchange.replaceDatabase("latest", "--until=end");
        assertThat(exchange.links()).contains("last");
        awaitArchiver();
        exchange.replaceDatabase("latest", "--until=" + time);
        assertThat(exchange.links()).contains("before the time").doesNotContain("last");
        awaitArchiver();
        exchange.replaceDatabase(backup);
        assertThat(exchange.links()).contains("before the point").doesNotContain("before the time");
        assertThat(exchange.postgres.dataFolder().resolve("postgresql.auto.conf"))
                .content()
                .doesNotContain("recovery_target", "restore_command");

        exchange.backUp();
        assertThat(rehearse(0)).contains("timeline 4", "CLEAN").doesNotContain("then WAL");
    }

    @Test
    void shouldBoundTheWalWhileTheBackupMachineIsAwayAndThenTakeANewBase() throws Exception {
        exchange.postgres.stopRepository();
        final int before = exchange.backups().size();
        assertThat(exchange.run(1, "backups", "--once", "--backup-wal-timeout-s=1"))
                .contains("was not archived");
        assertThat(exchange.backups()).hasSize(before + 1);
        for (int i = 0; i < 2 * BackedUpExchange.QUEUED_SEGMENTS; i++) {
            exchange.queueLink("in the gap");
            exchange.query("SELECT pg_switch_wal()");
        }
        await().atMost(Duration.ofMinutes(2))
                .until(() -> exchange.query(WAITING_WAL).size() <= BackedUpExchange.QUEUED_SEGMENTS);

        exchange.postgres.startRepository();
        exchange.backUp();

        assertThat(rehearse(0)).contains("CLEAN").doesNotContain("then WAL");
    }

    @Test
    void shouldKeepTheRehearsedAndTheNewestPairRestorableWhenSpaceRunsOut() throws Exception {
        final Path rehearsed = exchange.backUp();
        rehearse(0);
        final File unneededPoint = new File(exchange.backUp() + ".restore-point");
        final String unneededWal =
                new ObjectMapper().readTree(unneededPoint).path("lastWal").asText();

        final Path newest = exchange.backUp(NEW_BASE, "--backup-max-mb=1");

        assertThat(exchange.backups()).containsExactly(rehearsed, newest);
        assertThat(files()).noneMatch(file -> file.getFileName().toString().startsWith(unneededWal));
        assertThat(exchange.run(0, "restore", rehearsed, "--rehearse", folder.resolve("scratch")))
                .contains("CLEAN");
        assertThat(exchange.run(0, "restore", newest, "--check")).contains("complete");
    }

    @Test
    void shouldPairWithAnExternalBaseBackupAndExpireThoseThatNoPairNeeds() throws Exception {
        final Path bases = exchange.postgres.backupFolder().resolve("postgres/backup/exchange");
        final Process full = new ProcessBuilder(
                        Tool.PGBACKREST.path().toString(),
                        "backup",
                        "--stanza=exchange",
                        "--type=full",
                        "--start-fast",
                        "--config=" + exchange.postgres.settings().get("BACKUP_PGBACKREST_FILE"))
                .start();
        assertThat(full.waitFor()).isZero();
        final String label = Files.readSymbolicLink(bases.resolve("latest")).toString();

        exchange.backUp("--backup-postgres=external", NEW_BASE);
        assertThat(rehearse(0)).contains(label + ", then WAL", "CLEAN");
        exchange.backUp("--backup-keep=1", "--backup-keep-daily=0", "--backup-keep-monthly=0");

        assertThat(bases.toFile().list((parent, name) -> name.matches("\\d.*"))).containsExactly(label);
    }

    @Test
    @Needs(Tool.RESTIC)
    void shouldRestoreOnANewMachineFromTheOffSiteCopyAndItsPasswordAlone() throws Exception {
        final Path password = Files.writeString(folder.resolve("password"), "a password");
        final Path offSite = folder.resolve("off-site");
        final Path restored = folder.resolve("restored");
        BackedUpExchange.run(
                exchange.settingsWith("BACKUP_REPOSITORY", offSite),
                0,
                "backups",
                "--once",
                "--backup-password-file=" + password);

        final Process restic = new ProcessBuilder(
                        Tool.RESTIC.path().toString(),
                        "restore",
                        "latest",
                        "--tag=exchange",
                        "--quiet",
                        "--repo=" + offSite,
                        "--password-file=" + password,
                        "--target=" + restored)
                .start();
        assertThat(restic.waitFor()).isZero();

        final Map<String, String> newMachine = Map.of(
                "DATA_DIR", folder.toString(),
                "BACKUP_FOLDER", restored + exchange.postgres.backupFolder().toString(),
                "BACKUP_KEY_FILE", restored + exchange.postgres.settings().get("BACKUP_KEY_FILE"));
        assertThat(BackedUpExchange.run(newMachine, 0, "restore", "latest", "--rehearse", folder.resolve("scratch")))
                .contains("CLEAN");
    }

    @Test
    void shouldKeepEnoughOfTheLedgerForAnAdoption() throws Exception {
        final Path script = folder.resolve("restore/ledger.sql");
        exchange.run(0, "restore", "latest", "--save-ledger", script);

        exchange.postgres.execute("postgres", "CREATE DATABASE before_restore OWNER exchange");
        exchange.postgres.execute("before_restore", Files.readString(script));

        try (Connection saved = exchange.postgres.connect("before_restore")) {
            assertThat(Sql.list(saved, "SELECT trade_id FROM trades", row -> row.getString(1)))
                    .isEqualTo(exchange.query("SELECT max(trade_id) FROM trades"));
            assertThat(Sql.number(saved, "SELECT account_id FROM accounts"))
                    .isEqualTo(ExchangeTestCluster.FIRST_ACCOUNT + 1);
        }
        exchange.postgres.execute("postgres", "DROP DATABASE before_restore WITH (FORCE)");
    }

    @Test
    void shouldLoadTheLedgersOfSeveralRestoresIntoOneDatabase() throws Exception {
        final Path script = folder.resolve("restore/ledger.sql");
        exchange.run(0, "restore", "latest", "--save-ledger", script);
        exchange.postgres.execute("postgres", "CREATE DATABASE two_restores OWNER exchange");

        exchange.postgres.execute("two_restores", Files.readString(script));
        exchange.postgres.execute("two_restores", Files.readString(script));

        try (Connection saved = exchange.postgres.connect("two_restores")) {
            assertThat(Sql.number(saved, "SELECT count(*) FROM trades")).isEqualTo(2);
        }
        exchange.postgres.execute("postgres", "DROP DATABASE two_restores WITH (FORCE)");
    }

    private String rehearse(final int exitCode) {
        return exchange.run(exitCode, "restore", "latest", "--rehearse", folder.resolve("scratch"));
    }

    private static void awaitArchiver() {
        await().until(() -> exchange.query("SELECT name FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'")
                .isEmpty());
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(exchange.postgres.backupFolder())) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static List<String> unencryptedFiles() throws IOException {
        final List<String> names = new ArrayList<>();
        for (final Path file : files()) {
            try (InputStream in = Files.newInputStream(file)) {
                if (!"Salted__".startsWith(new String(in.readNBytes(8), StandardCharsets.ISO_8859_1))) {
                    names.add(file.getFileName().toString());
                }
            }
        }
        return names;
    }
}
