package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * The machine's installed PostgreSQL on loopback, connected to a pgBackRest repository by the same configuration as on
 * hosts. The embedded server will not do, because it is newer than a distribution's pgBackRest. Not thread safe.
 */
public final class ArchivingPostgres implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final String SUPERUSER = "postgres";
    private static final int PORT_DISTANCE = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path programs;
    private final Path folder;
    private final int port;
    private final int firstTlsPort;

    /** A socket's path is limited to about 100 characters, which the folder's may exceed. */
    private final Path sockets = Files.createTempDirectory(Path.of("/tmp"), "postgres");

    private Process databaseServer;
    private Process repositoryServer;

    /** Prepares a server. {@code programs} is the folder of PostgreSQL's programs. */
    public ArchivingPostgres(final Path programs, final Path folder, final int port) throws IOException {
        this.programs = programs;
        this.folder = folder;
        this.port = port;
        // The server's port, and an exchange's beside it, are not bound yet and would look free.
        firstTlsPort = IntStream.generate(() -> FreePorts.contiguous(2))
                .filter(first -> Math.abs(first - port) > PORT_DISTANCE)
                .findFirst()
                .orElseThrow();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Returns the folder of PostgreSQL's programs, if Debian's packages of it and of pgBackRest are installed. */
    public static Optional<Path> installedPrograms() {
        return Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                .flatMap(Stream::of)
                .map(version -> version.toPath().resolve("bin"))
                .filter(bin -> Files.exists(bin.resolve("postgres")) && Files.exists(Path.of("/usr/bin/pgbackrest")))
                .max(Comparator.naturalOrder());
    }

    /**
     * Starts everything, and creates the exchange's database with an owner that is not a superuser.
     *
     * @param configure the script {@code deploy/pgbackrest/configure}.
     * @param walQueueMax the amount of unarchived WAL above which it is dropped.
     */
    public void create(final Path configure, final String walQueueMax) throws IOException, SQLException {
        Files.createDirectories(backupFolder().resolve("postgres"));
        final Path key = Files.writeString(folder.resolve("backup.key"), UUID.randomUUID() + "\n");
        run(
                "env",
                "WAL_QUEUE_MAX=" + walQueueMax,
                "LOCKS=" + folder.resolve("locks"),
                "DATABASE_PORT=" + port,
                "DATABASE_SOCKETS=" + sockets,
                "DATABASE_LISTEN=" + HOST,
                "DATABASE_CONFIG=" + folder.resolve("database"),
                "DATABASE_TLS_PORT=" + firstTlsPort,
                "REPOSITORY_CONFIG=" + folder.resolve("repository"),
                "REPOSITORY_TLS_PORT=" + (firstTlsPort + 1),
                configure,
                folder,
                key,
                backupFolder(),
                dataFolder(),
                HOST,
                HOST);
        databaseServer = startPgBackRest("database");
        startRepository();
        initialise();
    }

    /** Replaces the server with an empty one. It has a new system identifier, as after a major upgrade. */
    public void recreate() throws IOException, SQLException {
        stop();
        IoUtil.delete(dataFolder().toFile(), false);
        initialise();
    }

    private void initialise() throws IOException, SQLException {
        runServerProgram(
                "initdb",
                "--no-sync",
                "--no-locale",
                "--data-checksums",
                "--encoding=UTF8",
                "--auth=trust",
                "--username=" + SUPERUSER);
        Files.write(
                dataFolder().resolve("postgresql.conf"),
                List.of(
                        "include '" + folder.resolve("database/postgresql.conf") + "'",
                        "listen_addresses = '" + HOST + "'",
                        "port = " + port,
                        "unix_socket_directories = '" + sockets + "'",
                        "archive_timeout = 0",
                        "fsync = off"));
        start();
        execute(SUPERUSER, "CREATE ROLE exchange LOGIN CREATEDB");
        execute(SUPERUSER, "CREATE DATABASE exchange OWNER exchange");
        execute("exchange", "GRANT EXECUTE ON FUNCTION pg_switch_wal TO exchange");
    }

    /** The settings with which the exchange uses this server and backs it up. */
    public Map<String, String> settings() {
        return Map.of(
                "POSTGRES_HOST", HOST,
                "POSTGRES_PORT", Integer.toString(port),
                "BACKUP_POSTGRES", "pgbackrest",
                "BACKUP_FOLDER", backupFolder().toString(),
                "BACKUP_KEY_FILE", folder.resolve("backup.key").toString(),
                "BACKUP_PGBACKREST_FILE",
                        folder.resolve("repository/pgbackrest.conf").toString(),
                "BACKUP_MIN_FREE_PERCENT", "0");
    }

    /** Makes an exchange that has not started yet use this server. */
    public void attach(final RunningExchange exchange) throws IOException {
        settings().forEach(exchange::set);
        DurableFiles.replaceSecret(
                exchange.dataFolder().resolve("secrets/postgres.password"), UUID.randomUUID() + "\n");
    }

    public Path dataFolder() {
        return folder.resolve("data");
    }

    public Path backupFolder() {
        return folder.resolve("backups");
    }

    public void start() {
        runServerProgram("pg_ctl", "start", "--log=" + folder.resolve("postgres.log"));
    }

    /** Stops the server as a crash would. */
    public void stop() {
        if (Files.exists(dataFolder().resolve("postmaster.pid"))) {
            runServerProgram("pg_ctl", "stop", "--mode=immediate");
        }
    }

    /** Replaces the exchange's database with a dump. */
    public void restoreDump(final Path dump) throws SQLException {
        execute(SUPERUSER, "DROP DATABASE exchange WITH (FORCE)");
        execute(SUPERUSER, "CREATE DATABASE exchange OWNER exchange");
        run(
                programs.resolve("pg_restore"),
                "--host=" + HOST,
                "--port=" + port,
                "--username=" + SUPERUSER,
                "--dbname=exchange",
                dump);
    }

    public void startRepository() throws IOException {
        repositoryServer = startPgBackRest("repository");
    }

    /** Makes the repository unreachable for PostgreSQL, as the loss of the backup machine does. */
    public void stopRepository() {
        end(repositoryServer);
    }

    /** Connects to a database as the superuser. */
    public Connection connect(final String database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://" + HOST + ":" + port + "/" + database, SUPERUSER, "");
    }

    public void execute(final String database, final String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() {
        end(databaseServer);
        end(repositoryServer);
        stop();
        IoUtil.delete(sockets.toFile(), true);
    }

    private Process startPgBackRest(final String side) throws IOException {
        return new ProcessBuilder("pgbackrest", "server", "--config=" + folder.resolve(side + "/pgbackrest.conf"))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(side + ".log").toFile())
                .start();
    }

    private static void end(final Process process) {
        if (process != null) {
            Processes.awaitEnd(process.destroyForcibly().toHandle());
        }
    }

    private void runServerProgram(final String name, final String... arguments) {
        final List<Object> command = new ArrayList<>();
        if ("root".equals(System.getProperty("user.name"))) {
            // PostgreSQL refuses to run as root.
            command.addAll(List.of("unshare", "-U"));
        }
        command.addAll(List.of(programs.resolve(name), "--pgdata=" + dataFolder()));
        command.addAll(List.of(arguments));
        run(command.toArray());
    }

    private void run(final Object... command) {
        final List<String> words = Stream.of(command).map(String::valueOf).toList();
        final Path output = folder.resolve("command.log");
        Unchecked.run(() -> {
            final Process process = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new IllegalStateException(String.join(" ", words) + " failed: " + Files.readString(output));
            }
        });
    }
}
