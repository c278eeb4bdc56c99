package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.recovery.losses.PreviousLedger;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.settings.AeronPath;
import io.unidatum.exchange.cli.settings.BackupKeySettings;
import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.node.NodeStartException;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupException;
import io.unidatum.exchange.node.backup.BackupKeyException;
import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange restore}: restores, checks or rehearses a backup, or lists what PostgreSQL has beyond it. */
@Command(
        name = "restore",
        description = {
            "Restores nodes from a backup into empty folders. Use the same backup for every node.",
            "With --compare-with-postgres it changes nothing, and lists what PostgreSQL has beyond the backup.",
            "Exit code of the comparison: 0 if PostgreSQL ends with the backup, 1 if it is ahead or lags.",
            "Exit code of a rehearsal: 0 if it is clean, 1 if there are differences, 2 if it could not finish."
        },
        footer = {
            "",
            "Example: exchange restore latest --rehearse /scratch",
            "'exchange manual backup#restore' has the command that restores a whole exchange."
        })
public final class RestoreCommand extends DataCommand implements UsesRunningSettings {
    private static final Logger LOGGER = LoggerFactory.getLogger(RestoreCommand.class);
    private static final Path LATEST = Path.of("latest");
    private static final int UNFINISHED = 2;
    private static final String COMPLETE = "The backup is complete and unchanged.";
    private static final String NODES_COMPLETE = "The nodes' files are complete and unchanged.";
    private static final String NO_DATABASE = "PostgreSQL is not part of this backup";

    @Mixin
    private ClusterSettings cluster;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private BackupSettings settings;

    @Mixin
    private BackupKeySettings key;

    @Parameters(
            paramLabel = "BACKUP",
            description = "A backup's folder, or 'latest' for the newest complete one in BACKUP_FOLDER")
    private Path backup;

    @Option(
            names = "--member",
            paramLabel = "NUMBER",
            description = "Only restore this node; default: all of CLUSTER_HOSTS")
    private Integer member;

    @Option(
            names = "--node-dir",
            paramLabel = "FOLDER",
            description = "With --member: the node's folder (its CLUSTER_DIR); default: DATA_DIR/node-I")
    private Path nodeDir;

    @Option(names = "--check", description = "Only verify that the backup can be restored")
    private boolean checkOnly;

    @Option(
            names = "--earlier-postgres",
            description = "With --check: if the backup has only the nodes, verify the nearest earlier backup of "
                    + "PostgreSQL instead of failing")
    private boolean acceptsEarlierDatabase;

    @Option(names = "--compare-with-postgres", description = "Only list what PostgreSQL has beyond the backup")
    private boolean compare;

    @Option(
            names = "--after-sequence",
            paramLabel = "SEQUENCE",
            description = "Compare from this sequence on: the last one of the restored exchange, which may be a "
                    + "little beyond the backup")
    private Long afterSequence;

    @Option(
            names = "--rehearse",
            paramLabel = "FOLDER",
            description =
                    "Only restore a node and PostgreSQL into this empty folder and reconcile them. Nothing is paid "
                            + "or sent")
    private Path scratch;

    @Option(
            names = "--postgres-to",
            paramLabel = "PATH",
            description = "Only restore PostgreSQL: as a recovered data folder, or as a file if the backup has a dump")
    private Path postgresTarget;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description =
                    "With --postgres-to: recover to this time, or to the 'end' of the archived WAL, instead of the "
                            + "backup's restore point")
    private String until;

    @Option(
            names = "--save-ledger",
            paramLabel = "FILE",
            description =
                    "Only write, as SQL, what 'settlement adopt' will need of the database that is to be replaced")
    private Path ledgerScript;

    @Option(
            names = "--incomplete",
            description = "With --save-ledger: the database cannot be read, or lacks changes that only the old nodes "
                    + "have. 'settlement adopt' will then lock all customers out")
    private boolean isIncomplete;

    @Override
    public Integer call() throws InterruptedException {
        LogConfigurator.level(data.logLevel);
        checkOptions();
        try {
            return run();
        } catch (final BackupException
                | IOException
                | SQLException
                | NodeStartException
                | UserError
                | IllegalStateException ex) {
            if (scratch == null) {
                throw new UserError(Backups.reason(ex));
            }
            return unfinished(ex);
        } catch (final RuntimeException | InternalError ex) {
            // A write to a mapped file on a full disk raises InternalError. The usual exit code would mean differences.
            if (scratch == null) {
                throw ex;
            }
            LOGGER.error("the rehearsal failed", ex);
            return unfinished(ex);
        } finally {
            out().flush();
        }
    }

    private int unfinished(final Throwable ex) {
        out().println("NOT FINISHED: " + Backups.reason(ex));
        return UNFINISHED;
    }

    private void checkOptions() {
        final boolean hasNodeOption = checkOnly || compare || member != null || nodeDir != null;
        if (Stream.of(hasNodeOption, scratch != null, postgresTarget != null, ledgerScript != null)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new UserError("--rehearse, --postgres-to and --save-ledger cannot be combined with another action");
        }
        if (scratch != null) {
            AeronPath.check("--rehearse", scratch.toAbsolutePath().normalize().toString());
        }
        if (acceptsEarlierDatabase && !checkOnly) {
            throw new UserError("--earlier-postgres needs --check");
        }
        if (isIncomplete && ledgerScript == null) {
            throw new UserError("--incomplete needs --save-ledger");
        }
        if (until != null && postgresTarget == null) {
            throw new UserError("--until needs --postgres-to");
        }
    }

    private int run() throws IOException, InterruptedException, SQLException {
        if (ledgerScript != null) {
            return saveLedger();
        }
        if (backup.equals(LATEST) && !Files.exists(backup)) {
            backup = latest().nodes();
        }
        final StoredBackup stored = new StoredBackup(backup.toAbsolutePath().normalize());
        if (postgresTarget != null) {
            final DatabaseRestore database = database(stored);
            database.writeTo(postgresTarget.toAbsolutePath().normalize(), until);
            out().println((database.isDump() ? "pg_restore can read " : "PostgreSQL can start on ") + postgresTarget);
            return 0;
        }
        if (scratch != null) {
            return rehearse(stored);
        }
        final BackupRestore restore = new BackupRestore(backup, key.cipherIfPresent(data));
        BackupCommand.print(out(), backup, restore.manifest());
        if (compare) {
            return compare(afterSequence == null ? restore.manifest().sequence() : afterSequence);
        }
        restore.verify();
        if (checkOnly) {
            checkDatabase(stored);
            return 0;
        }
        out().println(NODES_COMPLETE);
        if (!stored.hasDatabase()) {
            out().println("Warning: " + NO_DATABASE + ". You also need a backup of the database that is no newer.");
        }
        restore(restore);
        return 0;
    }

    private void checkDatabase(final StoredBackup stored) throws IOException, InterruptedException {
        if (!stored.hasDatabase() && !acceptsEarlierDatabase) {
            out().println(NODES_COMPLETE);
            throw new UserError(NO_DATABASE + ", so it cannot restore the exchange: 'exchange backups' takes both");
        }
        final DatabaseRestore database = database(stored);
        final Optional<String> unverified = database.check();
        requireRestorable(database);
        out().println(unverified.isEmpty() && stored.hasDatabase() ? COMPLETE : NODES_COMPLETE);
        unverified.ifPresent(doubt -> out().println("Warning: " + doubt + "."));
        out().println("Only --rehearse shows whether the contents of PostgreSQL's files are intact.");
    }

    /** A server that is lost cannot be asked, and is expected to come back in the version that was dumped. */
    private void requireRestorable(final DatabaseRestore database) throws IOException {
        if (!database.isDump()) {
            return;
        }
        final DumpHeader header = database.dumpHeader();
        int server;
        try {
            server = new PostgresDump(postgres, data).serverVersion();
        } catch (final IOException unreachable) {
            server = header.server().major();
            out().println("  The server does not answer, so the dump is checked for PostgreSQL " + server);
        }
        header.requireRestorableTo(server);
    }

    private int saveLedger() throws IOException, SQLException {
        if (!Files.exists(ledgerScript)) {
            PrivateFolder.createFile(ledgerScript);
        } else if (Files.size(ledgerScript) > 0) {
            throw new UserError(ledgerScript + " exists, and may be all that is left of a ledger: name a new file");
        }
        final PreviousLedger old = new PreviousLedger(postgres.connections(data, "exchange-restore"));
        if (isIncomplete) {
            old.saveIncomplete(ledgerScript, backupSequence())
                    .ifPresent(ex -> out().println("Warning: the old database cannot be read: " + ex.getMessage()));
        } else {
            old.save(ledgerScript, backupSequence());
        }
        return 0;
    }

    /** Returns 0 if the backup cannot be read here, because the ledger must be saved all the same. */
    private long backupSequence() {
        try {
            final boolean isLatest = backup.equals(LATEST) && !Files.exists(backup);
            return BackupManifest.read(isLatest ? latest().nodes() : backup).sequence();
        } catch (final IOException | BackupException | UserError ex) {
            return 0;
        }
    }

    private StoredBackup latest() throws IOException {
        final BackupFolder folder = new BackupFolder(settings.folder(data));
        final StoredBackup nodes = folder.newest(StoredBackup::hasNodes)
                .orElseThrow(() -> new UserError("BACKUP_FOLDER=" + folder.path() + " has no backup"));
        final StoredBackup pair = folder.newest(StoredBackup::isPair).orElse(nodes);
        if (!pair.equals(nodes)) {
            out().println("There is a newer backup of the nodes alone: " + nodes.nodes());
        }
        return pair;
    }

    /** Opens the backup's own part of PostgreSQL or, if that failed, the nearest earlier one. */
    private DatabaseRestore database(final StoredBackup stored) throws IOException {
        StoredBackup source = stored;
        if (!stored.hasDatabase()) {
            final Instant made =
                    Instant.parse(BackupManifest.read(stored.nodes()).createdAt());
            source = new BackupFolder(stored.nodes().getParent())
                    .newest(other -> other.hasDatabase() && other.time().isBefore(made))
                    .orElseThrow(() -> new UserError("there is no backup of PostgreSQL beside " + backup));
        }
        final DatabaseRestore database =
                new DatabaseRestore(source, () -> key.required(data), settings.pgBackRestConfig(data));
        report("  PostgreSQL: " + (until == null ? database.describe() : "until " + until));
        return database;
    }

    private int rehearse(final StoredBackup stored) throws IOException, InterruptedException, SQLException {
        // A mistake in the key or the folder says nothing about the backup, so an earlier mark stays.
        final BackupCipher cipher = key.cipherIfPresent(data);
        PrivateFolder.create(scratch);
        Report report = null;
        boolean hasRightKey = true;
        try {
            final BackupRestore nodes = new BackupRestore(backup, cipher);
            BackupCommand.print(out(), backup, nodes.manifest());
            nodes.requireKey();
            final DatabaseRestore database = database(stored);
            requireRestorable(database);
            final Path embedded = new LocalDataFolder(data.dataDir()).binaries();
            report = new Rehearsal(scratch.toAbsolutePath().normalize(), postgres.server, out())
                    .run(nodes, database, embedded);
            out().print(report.text());
        } catch (final BackupKeyException ex) {
            hasRightKey = false;
            throw ex;
        } finally {
            // An earlier mark stays until now, because it protects the backup from pruning.
            if (hasRightKey) {
                updateMark(stored, report);
            }
            if (!PrivateFolder.entries(scratch).isEmpty()) {
                out().println("The restored data is in " + scratch + ", unencrypted: delete it when you are done.");
            }
        }
        return report.exitCode();
    }

    /** Records whether the backup's last rehearsal was clean. {@code report} is null if it did not finish. */
    private static void updateMark(final StoredBackup stored, final Report report) throws IOException {
        if (!Files.isWritable(stored.nodes().getParent())) {
            return;
        }
        if (report != null && report.exitCode() == 0) {
            DurableFiles.replace(stored.rehearsalFile(), report.text().getBytes(StandardCharsets.UTF_8));
        } else {
            Files.deleteIfExists(stored.rehearsalFile());
        }
    }

    private void restore(final BackupRestore restore) {
        if (member == null && nodeDir != null) {
            throw new UserError("--node-dir needs --member");
        }
        final int members = cluster.members().size();
        if (member != null && (member < 0 || member >= members)) {
            throw new UserError("--member " + member + ": CLUSTER_HOSTS has the members 0 to " + (members - 1));
        }
        for (int i = 0; i < members; i++) {
            if (member == null || member == i) {
                final Path folder = nodeDir == null ? data.dataDir().resolve("node-" + i) : nodeDir;
                restore.restore(folder.toAbsolutePath());
                out().println("Node " + i + " can start on " + folder);
            }
        }
        out().println("Start all " + members + " nodes, each on a folder from this backup.");
        out().println("Then 'exchange restore " + backup + " --compare-with-postgres' lists what PostgreSQL has "
                + "beyond it: see 'exchange manual backup#restore'");
        out().flush();
    }

    private int compare(final long sequence) {
        try {
            final long lost = new LostRecords(postgres.connections(data, "exchange-restore"), out()).print(sequence);
            out().flush();
            return lost == 0 ? 0 : 1;
        } catch (final SQLException ex) {
            throw new UserError("PostgreSQL at " + postgres.server.host + ":" + postgres.server.port
                    + " cannot be read: " + ex.getMessage());
        }
    }
}
