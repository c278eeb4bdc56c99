package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.backup.PostgresDump;
import io.unidatum.exchange.cli.operator.recovery.losses.Repair;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;

/**
 * The steps of {@code run --restore}, which follow those of {@code deploy/restore/procedure.sh}. The old nodes and
 * database are kept under other names. An interrupted restore is repeated from its start.
 */
final class RunRestore {
    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("yyyyMMdd_HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String APPLICATION = "exchange-restore";
    private static final String RESTORING = "exchange_restoring";
    private static final String PREVIOUS = "exchange_before_restore";
    private static final String BACKUP_LINE = "Backup ";
    private static final Pattern BACKUP_END = Pattern.compile("journal up to sequence (\\d+)");
    private static final Pattern LEDGER_END = Pattern.compile("PostgreSQL is at sequence (\\d+)");
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final RunOptions options;
    private final LocalExchange exchange;
    private final LocalDataFolder folder;
    private final RunConsole console;
    private final String id = ID.format(Instant.now());
    private final Path record;
    private String backup;

    RunRestore(
            final String backup,
            final RunOptions options,
            final LocalExchange exchange,
            final LocalDataFolder folder,
            final RunConsole console) {
        this.backup = backup;
        this.options = options;
        this.exchange = exchange;
        this.folder = folder;
        this.console = console;
        record = folder.root().resolve("restores").resolve(id);
    }

    /** Refuses an ordinary start on data that a restore has replaced only in part, or has not repaired. */
    static void requireFinished(final LocalDataFolder folder) {
        if (Files.exists(unfinishedMark(folder))) {
            throw new UserError("a restore in DATA_DIR=" + folder.root() + " is unfinished: repeat 'run --restore'");
        }
    }

    /** Replaces the nodes' folders and the database. PostgreSQL must run, and no other process. */
    void replaceData() throws InterruptedException {
        final Path dump = record.resolve("postgres.dump");
        try {
            Files.createDirectories(
                    record, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            check();
            require("restore", backup, "--postgres-to", dump.toString());
            if (!Files.isRegularFile(dump)) {
                throw new UserError("'run' restores only backups with a dump: see 'exchange manual backup#restore'");
            }
            for (final MemberEndpoints member : exchange.members()) {
                final String number = Integer.toString(member.memberId());
                require(
                        "restore",
                        backup,
                        "--member",
                        number,
                        "--node-dir",
                        staged(member).toString());
            }
            loadDump(dump);
            saveLosses();
            Files.writeString(unfinishedMark(folder), id + "\n");
            replaceNodes();
            replaceDatabase();
        } catch (final IOException ex) {
            throw new UserError("the restore has failed: " + ex);
        } catch (final SQLException ex) {
            throw options.postgres.unusable(ex);
        } finally {
            IoUtil.delete(dump.toFile(), true);
            exchange.members().forEach(member -> IoUtil.delete(staged(member).toFile(), true));
        }
    }

    /** Halts all markets. The nodes must have a leader. */
    void haltMarkets() throws InterruptedException {
        require("admin", "halt", "all", "--reason", "restore");
    }

    /** Runs {@code settlement adopt}, and keeps its report. A ledger adapter must run, and no gateway yet. */
    void repair() throws InterruptedException {
        final Outcome adoption = run(exchange.command("settlement", "adopt"));
        adoption.output().lines().forEach(console::line);
        if (!adoption.isSuccess()) {
            if (adoption.output().lines().noneMatch(Repair.PERMISSIONS_REVOKED::equals)) {
                throw new UserError("'settlement adopt' has failed, so revoked keys could work again."
                        + " No gateway was started: remove the cause, and repeat 'run --restore'");
            }
            console.line("Warning: the restore is not fully repaired. Do as 'exchange settlement adopt' says.");
        }
        try {
            Files.writeString(record.resolve("adopt.txt"), adoption.output());
            Files.delete(unfinishedMark(folder));
        } catch (final IOException ex) {
            throw new UserError(record + " cannot be written: " + ex);
        }
        console.line("Restored from " + backup + ". What is lost is listed in " + record);
        console.line("All open orders are cancelled. Markets are halted until 'exchange admin resume all'.");
        console.line("Nothing is paid until two operators release the pause: see 'exchange admin held list'.");
    }

    private void check() throws InterruptedException {
        final String report = require("restore", backup, "--check", "--earlier-postgres");
        report.lines().forEach(console::line);
        backup = report.lines()
                .filter(line -> line.startsWith(BACKUP_LINE))
                .map(line -> line.substring(BACKUP_LINE.length()))
                .findFirst()
                .orElse(backup);
    }

    private void loadDump(final Path dump) throws IOException, SQLException, InterruptedException {
        execute("postgres", "DROP DATABASE IF EXISTS " + RESTORING + " WITH (FORCE)");
        execute("postgres", "CREATE DATABASE " + RESTORING);
        final String pgRestore = new PostgresDump(exchange.postgresSettings(), options.data).program("pg_restore");
        final List<String> words = new ArrayList<>(exchange.postgresSettings().command(pgRestore, "--exit-on-error"));
        // Only a superuser may repeat a grant on one of PostgreSQL's own functions, such as pg_switch_wal.
        words.addAll(List.of("--exclude-schema=pg_catalog", "--dbname=" + RESTORING, dump.toString()));
        final ProcessBuilder program = new ProcessBuilder(words);
        program.environment().putAll(exchange.postgresSettings().environment(options.data));
        final Outcome loaded = run(program);
        if (!loaded.isSuccess()) {
            throw new UserError("pg_restore has failed, and nothing was replaced: " + loaded.output());
        }
    }

    /** The extracts of earlier restores stay in their database, because the ledger has lost what they list. */
    private void saveLosses() throws IOException, SQLException, InterruptedException {
        final String lost = run(exchange.command("restore", backup, "--compare-with-postgres"))
                .output();
        Files.writeString(record.resolve("lost.txt"), lost);
        final Path script = record.resolve("ledger.sql");
        final List<Path> nodes = exchange.members().stream().map(this::live).toList();
        final boolean isSaved = !OldJournals.hideChanges(nodes, sequence(LEDGER_END, lost), sequence(BACKUP_END, lost))
                && run(exchange.command("restore", backup, "--save-ledger", script.toString()))
                        .isSuccess();
        if (!isSaved) {
            console.line(
                    "Warning: some lost changes cannot be read, so all customers lose their API keys and passwords.");
            Files.deleteIfExists(script);
            require("restore", backup, "--save-ledger", script.toString(), "--incomplete");
        }
        if (!exists(PREVIOUS)) {
            execute("postgres", "CREATE DATABASE " + PREVIOUS);
        }
        execute(PREVIOUS, Files.readString(script));
    }

    private void replaceNodes() throws IOException {
        for (final MemberEndpoints member : exchange.members()) {
            final Path node = live(member);
            if (Files.exists(node)) {
                Files.move(node, record.resolve(node.getFileName() + ".before-restore"));
            }
            DurableFiles.move(staged(member), node);
        }
    }

    private void replaceDatabase() throws SQLException {
        final String name = options.postgres.server.database;
        final String keep =
                exists(name) ? "ALTER DATABASE " + quoted(name) + " RENAME TO " + quoted(name + "_" + id) + "; " : "";
        execute("postgres", keep + "ALTER DATABASE " + RESTORING + " RENAME TO " + quoted(name));
    }

    private boolean exists(final String database) throws SQLException {
        try (Connection connection = connect("postgres")) {
            return Sql.is(connection, "SELECT EXISTS (SELECT FROM pg_database WHERE datname = ?)", database);
        }
    }

    private void execute(final String database, final String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Connection connect(final String database) throws SQLException {
        return exchange.postgresSettings()
                .connections(options.data, APPLICATION, database)
                .getConnection();
    }

    private static long sequence(final Pattern line, final String output) {
        final Matcher found = line.matcher(output);
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    private Path live(final MemberEndpoints member) {
        return folder.root().resolve("node-" + member.memberId());
    }

    private Path staged(final MemberEndpoints member) {
        return record.resolve("node-" + member.memberId());
    }

    /** Runs a command of the exchange that must succeed, and returns its output. */
    private String require(final String... words) throws InterruptedException {
        final Outcome outcome = run(exchange.command(words));
        if (!outcome.isSuccess()) {
            throw new UserError("the restore has failed: " + outcome.output().strip());
        }
        return outcome.output();
    }

    private Outcome run(final ProcessBuilder program) throws InterruptedException {
        final Path output = record.resolve("output.txt");
        try {
            final Process process = program.redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                final boolean hasEnded = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                return new Outcome(
                        hasEnded && process.exitValue() == 0,
                        new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
            } finally {
                process.destroy();
                Files.delete(output);
            }
        } catch (final IOException ex) {
            throw new UserError("the restore has failed: " + ex.getMessage());
        }
    }

    private static String quoted(final String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    private static Path unfinishedMark(final LocalDataFolder folder) {
        return folder.runtime().resolve("restoring");
    }

    private record Outcome(boolean isSuccess, String output) {}
}
