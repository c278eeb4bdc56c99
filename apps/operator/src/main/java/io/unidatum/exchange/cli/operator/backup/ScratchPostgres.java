package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/**
 * A private PostgreSQL server on restored data. It ignores the original's configuration, so it neither replicates nor
 * archives. Not thread safe.
 */
final class ScratchPostgres implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final long POLL_MS = 100;
    private static final int STATUS_LINE = 7;
    private static final int LOCKS_FOR_CLIENTS = 1_024;

    /** For a folder that goes into service: it records the limit, and no standby can start on it with a lower one. */
    private static final int DEFAULT_LOCKS = 64;

    private final Path data;
    private final int port;

    /** Holds the socket and the log. Only this user can enter it, so the socket needs no password. */
    private final Path runtime = Files.createTempDirectory("exchange-postgres");

    private final Thread hook = new Thread(this::stop, "postgres-stop");
    private volatile Process server;

    /** The programs that created the data folder; null for restored files. */
    private volatile Path serverFolder;

    ScratchPostgres(final Path data, final int port) throws IOException {
        this.data = data;
        this.port = port;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Creates an empty database cluster, which will run on the server beside the given program. */
    void initialise(final String superuser, final Path initdb) throws IOException, InterruptedException {
        serverFolder = initdb.getParent();
        Program.run(
                Program.unprivileged(List.of(
                        initdb.toString(),
                        "--no-sync",
                        "--no-locale",
                        "--encoding=UTF8",
                        "--username=" + superuser,
                        data.toString())),
                Map.of(),
                TIMEOUT);
    }

    /**
     * Starts the server and waits for the end of recovery.
     *
     * @param host the address to listen on; empty for none.
     * @param environment the variables for {@code restore_command}.
     */
    void start(final String host, final Map<String, String> environment) throws IOException, InterruptedException {
        final Path empty = Files.createFile(runtime.resolve("empty.conf"));
        final Path access =
                Files.writeString(runtime.resolve("hba.conf"), "local all all trust\nhost all all all scram-sha-256\n");
        final List<String> command = List.of(
                serverProgram("postgres"),
                "-D",
                data.toString(),
                "--config_file=" + empty,
                "--ident_file=" + empty,
                "--hba_file=" + access,
                "--listen_addresses=" + host,
                "--port=" + port,
                "--unix_socket_directories=" + runtime,
                "--ssl=off",
                "--logging_collector=off",
                "--hot_standby=off",
                "--synchronous_standby_names=",
                "--default_transaction_read_only=off",
                "--shared_preload_libraries=",
                "--max_logical_replication_workers=0",
                "--max_locks_per_transaction=" + (host.isEmpty() ? DEFAULT_LOCKS : LOCKS_FOR_CLIENTS),
                "--autovacuum=off",
                // The new timeline's history waits until this folder is put into service, and is archived then.
                "--archive_mode=on",
                "--archive_command=");
        final Path log = runtime.resolve("postgres.log");
        final ProcessBuilder builder = new ProcessBuilder(Program.unprivileged(command))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        server = builder.start();
        final long deadlineNs = System.nanoTime() + DatabaseBackups.COPY_TIMEOUT.toNanos();
        while (!isReady()) {
            if (server.waitFor(POLL_MS, TimeUnit.MILLISECONDS) || System.nanoTime() - deadlineNs > 0) {
                throw new IOException("PostgreSQL did not recover: "
                        + Program.excerpt(Files.readString(log, StandardCharsets.ISO_8859_1)));
            }
        }
    }

    /** Runs one of PostgreSQL's client programs on this server. */
    void client(final String name, final String user, final String... arguments)
            throws IOException, InterruptedException {
        final List<String> command =
                new ArrayList<>(List.of(program(name), "--host=" + runtime, "--port=" + port, "--username=" + user));
        command.addAll(List.of(arguments));
        // An inherited PGHOSTADDR would take precedence over the socket.
        Program.run(command, Map.of("PGHOSTADDR", ""), DatabaseBackups.COPY_TIMEOUT);
    }

    /** Gives a user a random password, since the one in the backup may have been replaced, and returns it. */
    String resetPassword(final String user, final String database) throws IOException, InterruptedException {
        final String password = UUID.randomUUID().toString();
        final Path script = Files.writeString(
                runtime.resolve("password.sql"), "ALTER ROLE CURRENT_USER PASSWORD '" + password + "'");
        client("psql", user, "--no-psqlrc", "--set=ON_ERROR_STOP=1", "--dbname=" + database, "--file=" + script);
        return password;
    }

    /** Shuts the server down cleanly. */
    @Override
    public void close() {
        stop();
        Runtime.getRuntime().removeShutdownHook(hook);
    }

    private void stop() {
        if (server != null && server.isAlive()) {
            Unchecked.run(() -> Program.run(
                    Program.unprivileged(List.of(
                            serverProgram("pg_ctl"),
                            "stop",
                            "--mode=fast",
                            "--timeout=" + TIMEOUT.toSeconds(),
                            "--pgdata=" + data)),
                    Map.of(),
                    TIMEOUT));
        }
        IoUtil.delete(runtime.toFile(), true);
    }

    private boolean isReady() throws IOException {
        try {
            final List<String> lines = Files.readAllLines(data.resolve("postmaster.pid"));
            return lines.size() > STATUS_LINE && lines.get(STATUS_LINE).strip().equals("ready");
        } catch (final NoSuchFileException ex) {
            return false;
        }
    }

    private String serverProgram(final String name) throws IOException, InterruptedException {
        return serverFolder == null ? program(name) : serverFolder.resolve(name).toString();
    }

    /** Finds a program of the data's major version. */
    private String program(final String name) throws IOException, InterruptedException {
        final String major = Files.readString(data.resolve("PG_VERSION")).strip();
        return PostgresPrograms.INSTALLED.require(name, Integer.parseInt(major));
    }
}
