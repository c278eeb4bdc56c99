package io.unidatum.exchange.ledger;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.node.TestFolders;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.flywaydb.core.Flyway;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Runs a real PostgreSQL server. Most tests create a private database on the {@link #shared()} server. Tests that kill
 * the server or change its settings start a separate one with {@link #own()}.
 */
public final class TestPostgres implements AutoCloseable {
    public static final String USER = "postgres";

    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static final String TEMPLATE = "ledger_template";
    private static volatile TestPostgres shared;

    private final Path folder;
    private final EmbeddedPostgres server;
    private final int port;
    private List<String> commandLine;
    private boolean isTemplateThere;
    private String partitioned;

    private TestPostgres(final boolean isDurable) {
        try {
            folder = TestFolders.create("ledger-postgres");
            server = start(isDurable);
            port = server.getPort();
            if (isDurable && !List.of("on").equals(query("postgres", "SHOW fsync"))) {
                throw new IllegalStateException("these tests need fsync");
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private TestPostgres(final Path folder, final int port, final List<String> commandLine) {
        this.folder = folder;
        this.port = port;
        this.commandLine = commandLine;
        server = null;
    }

    /** Starts a streaming replica and makes this server's commits wait for it. */
    public TestPostgres synchronousReplica() throws SQLException, IOException {
        final Path replica = TestFolders.create("ledger-replica");
        final Path data = replica.resolve("data");
        final int replicaPort = FreePorts.basePort(1);
        try (Connection connection = connect("postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER SYSTEM SET wal_keep_size = '256MB'");
            statement.execute("SELECT pg_reload_conf(), pg_backup_start('replica', true)");
            copyData(folder.resolve("data"), data);
            try (ResultSet stop = statement.executeQuery("SELECT labelfile FROM pg_backup_stop(false)")) {
                stop.next();
                Files.writeString(data.resolve("backup_label"), stop.getString(1));
            }
        }
        Files.createFile(data.resolve("standby.signal"));
        final List<String> command = List.of(
                postgresProgram(),
                "-D",
                data.toString(),
                "-c",
                "port=" + replicaPort,
                "-c",
                "listen_addresses=127.0.0.1",
                "-c",
                "unix_socket_directories=",
                "-c",
                "fsync=on",
                "-c",
                "synchronous_commit=on",
                "-c",
                "max_connections=300",
                "-c",
                "shared_buffers=32MB",
                "-c",
                "wal_receiver_status_interval=1s",
                "-c",
                "primary_conninfo=host=127.0.0.1 port=" + port() + " user=postgres application_name=replica");
        final TestPostgres result = new TestPostgres(replica, replicaPort, command);
        result.restart();
        execute("postgres", "ALTER SYSTEM SET synchronous_standby_names = 'replica'");
        execute("postgres", "SELECT pg_reload_conf()");
        Awaitility.await()
                .until(() -> List.of("sync").equals(query("postgres", "SELECT sync_state FROM pg_stat_replication")));
        return result;
    }

    /** Makes commits wait for a standby that does not exist. */
    public void loseStandby() throws SQLException {
        execute("postgres", "ALTER SYSTEM SET synchronous_standby_names = 'absent'");
        execute("postgres", "SELECT pg_reload_conf()");
        // The checkpointer publishes this setting, and reloads its configuration before it begins a checkpoint.
        Awaitility.await()
                .until(() -> query("postgres", "SHOW synchronous_standby_names").contains("absent"));
        execute("postgres", "CHECKPOINT");
    }

    /** Cancels the commits that are waiting for a standby, and returns whether there were any. */
    public boolean cancelWaitsForStandby() throws SQLException {
        return !query("postgres", "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                .isEmpty();
    }

    /** Makes a replica the primary. */
    public void promote() throws SQLException {
        query("postgres", "SELECT pg_promote(true, 30)");
    }

    private static void copyData(final Path from, final Path to) throws IOException {
        final List<Path> files;
        try (Stream<Path> walk = Files.walk(from)) {
            files = walk.toList();
        }
        for (final Path file : files) {
            final String name = from.relativize(file).toString();
            final boolean isOfNoUse = name.startsWith("pg_wal/") && Files.isRegularFile(file)
                    || name.startsWith("postmaster.")
                    || name.startsWith("pg_replslot/")
                    || name.endsWith(".log");
            if (!isOfNoUse) {
                try {
                    Files.copy(file, to.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
                } catch (final NoSuchFileException ex) {
                    // The file was deleted during the copy. The WAL records that deletion too.
                }
            }
        }
    }

    private String postgresProgram() throws IOException {
        final long pid = Long.parseLong(
                Files.readAllLines(folder.resolve("data/postmaster.pid")).get(0));
        return ProcessHandle.of(pid).orElseThrow().info().command().orElseThrow();
    }

    /** Returns the server that the tests of this process share. It is never killed, so it runs with fsync off. */
    public static synchronized TestPostgres shared() {
        if (shared == null) {
            shared = new TestPostgres(false);
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
        }
        return shared;
    }

    /** Starts a server with fsync on, which can be killed and restarted. The caller closes it. */
    public static TestPostgres own() {
        return new TestPostgres(true);
    }

    public int port() {
        return port;
    }

    /** Creates a database with the ledger's tables and returns its name. It is dropped after the test class. */
    public String createDatabase() {
        return dropLater(createLastingDatabase());
    }

    /** Creates a database with the ledger's tables for a fixture that several classes share. It is never dropped. */
    public synchronized String createLastingDatabase() {
        if (!isTemplateThere) {
            administer("postgres", "CREATE DATABASE " + TEMPLATE);
            migrate(TEMPLATE, "latest");
            isTemplateThere = true;
        }
        return copyOf(TEMPLATE);
    }

    /** Works like {@link #createDatabase()}, and adds the partitions for today's rows. */
    public synchronized String createPartitionedDatabase() {
        if (partitioned == null) {
            partitioned = createLastingDatabase();
            administer(partitioned, "SELECT ensure_partitions(now())");
        }
        return dropLater(copyOf(partitioned));
    }

    /** Creates a database without tables and returns its name. It is dropped after the test class. */
    public String createEmptyDatabase() {
        return dropLater(copyOf("template1"));
    }

    private String copyOf(final String template) {
        final String name = "ledger_" + DATABASES.incrementAndGet();
        // Copying files writes no WAL, but needs checkpoints, which are cheap only without fsync.
        final String strategy = this == shared ? "FILE_COPY" : "WAL_LOG";
        administer("postgres", "CREATE DATABASE " + name + " TEMPLATE " + template + " STRATEGY " + strategy);
        return name;
    }

    private String dropLater(final String database) {
        if (this == shared) {
            DatabaseCleanup.register(() -> dropIfUnused(database));
        }
        return database;
    }

    private boolean dropIfUnused(final String database) {
        try {
            if (!query("postgres", "SELECT 1 FROM pg_stat_activity WHERE datname = '" + database + "'")
                    .isEmpty()) {
                return false;
            }
            execute("postgres", "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
            return true;
        } catch (final SQLException ex) {
            throw new IllegalStateException("cannot drop " + database, ex);
        }
    }

    private void administer(final String database, final String sql) {
        try {
            execute(database, sql);
        } catch (final SQLException ex) {
            throw new IllegalStateException(sql, ex);
        }
    }

    /** Brings a database's tables up to a version of the migrations. */
    public void migrate(final String database, final String target) {
        Flyway.configure()
                .dataSource(url(database), USER, "")
                .target(target)
                .load()
                .migrate();
    }

    /** Creates a connection pool with the given maximum size. The caller must close it. */
    public HikariDataSource dataSource(final String database, final int size) {
        final HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url(database));
        config.setUsername(USER);
        config.setMaximumPoolSize(size);
        config.setMinimumIdle(0);
        config.setConnectionTimeout(30_000);
        return new HikariDataSource(config);
    }

    /** Returns a source of unpooled connections, which needs no closing. */
    public DataSource connections(final String database) {
        final PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url(database));
        return source;
    }

    public String url(final String database) {
        return "jdbc:postgresql://127.0.0.1:" + port() + "/" + database + "?user=" + USER;
    }

    public Connection connect(final String database) throws SQLException {
        return DriverManager.getConnection(url(database), USER, "");
    }

    /** Runs a query and returns one string per row, with columns separated by '|' and nulls shown as '-'. */
    public List<String> query(final String database, final String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute("SET timezone = 'UTC'");
            final List<String> lines = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(sql)) {
                final ResultSetMetaData columns = rows.getMetaData();
                while (rows.next()) {
                    final StringJoiner line = new StringJoiner("|");
                    for (int i = 1; i <= columns.getColumnCount(); i++) {
                        final String value = rows.getString(i);
                        line.add(value == null ? "-" : value);
                    }
                    lines.add(line.toString());
                }
            }
            return lines;
        }
    }

    public void execute(final String database, final String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Kills the server at once, with all its processes. */
    public void kill() throws IOException {
        final long pid = Long.parseLong(
                Files.readAllLines(folder.resolve("data/postmaster.pid")).get(0));
        final ProcessHandle postmaster = ProcessHandle.of(pid).orElseThrow();
        commandLine = new ArrayList<>();
        commandLine.add(postmaster.info().command().orElseThrow());
        commandLine.addAll(List.of(postmaster.info().arguments().orElseThrow()));
        final List<ProcessHandle> processes =
                new ArrayList<>(postmaster.descendants().toList());
        processes.add(postmaster);
        postmaster.destroyForcibly();
        processes.forEach(ProcessHandle::destroyForcibly);
        Awaitility.await().until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
    }

    /** Restarts a killed server with the same command line, data and port. */
    public void restart() throws IOException {
        final List<String> command = new ArrayList<>();
        if ("root".equals(System.getProperty("user.name"))) {
            // PostgreSQL refuses to run as root, so run it as an unprivileged user in a user namespace.
            command.addAll(List.of("unshare", "-U"));
        }
        command.addAll(commandLine);
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("restarted.log").toFile())
                .start();
        Awaitility.await().ignoreExceptions().until(() -> !query("postgres", "SELECT 1")
                .isEmpty());
    }

    @Override
    public void close() {
        try {
            if (server != null) {
                server.close();
            } else if (Files.exists(folder.resolve("data/postmaster.pid"))) {
                kill();
            }
            try (Stream<Path> files = Files.walk(folder)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private EmbeddedPostgres start(final boolean isDurable) throws IOException {
        final String durability = isDurable ? "on" : "off";
        return PostgresBinaries.start(builder -> builder.setDataDirectory(folder.resolve("data"))
                .setCleanDataDirectory(false)
                .setServerConfig("fsync", durability)
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("full_page_writes", durability)
                .setServerConfig("shared_buffers", "64MB")
                // Autovacuum would change query plans at unpredictable moments.
                .setServerConfig("autovacuum", "off"));
    }
}
