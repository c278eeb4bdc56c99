package io.unidatum.exchange.benchmarks.retention;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.RunningPostgres;
import io.unidatum.exchange.benchmarks.Settings;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/** Entry point of the {@code retention} benchmark, which runs in its own JVM. */
public final class RetentionProgram {
    /** An upper estimate that includes orders, entries, indexes, the archive and the WAL. */
    private static final long BYTES_PER_TRADE = 2_600;

    /** The data is disposable. With minimal WAL, a table that is filled as it is created is written only once. */
    private static final Map<String, String> SERVER = Map.of(
            "fsync", "off",
            "full_page_writes", "off",
            "wal_level", "minimal",
            "max_wal_senders", "0",
            "autovacuum", "off",
            "jit", "off",
            "shared_buffers", "2GB",
            "maintenance_work_mem", "512MB");

    private final Settings settings = Settings.ofEnvironment();
    private final long trades = settings.number("TRADES", 10_000_000, 100_000);
    private final long accounts = settings.number("ACCOUNTS", 2_000, 2) / 2 * 2;
    private final long switchMonth = settings.number("SWITCH_MONTH", 1, 0);

    private RetentionProgram() {}

    public static void main(final String[] arguments) throws Exception {
        Machine.print();
        final List<String> excess = new RetentionProgram().run();
        excess.forEach(line -> System.out.println("FAILED: " + line));
        if (excess.isEmpty()) {
            System.out.println(
                    "PASSED: reconciliation is clean, the restore is exact, and nothing grows faster than its job");
        }
        System.exit(excess.isEmpty() ? 0 : 1);
    }

    private List<String> run() throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            DiskWatch.require(cleanup.folder(settings, "bench-retention"), trades * BYTES_PER_TRADE);
        }
        final Measurements tenth = measure("tenth", trades / 10);
        return measure("full", trades).excessOver(tenth);
    }

    private Measurements measure(final String size, final long count) throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            final Path folder = cleanup.folder(settings, "bench-retention");
            final DiskWatch disk = cleanup.add(new DiskWatch(folder));
            final EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder();
            builder.setDataDirectory(folder.resolve("data")).setCleanDataDirectory(false);
            SERVER.forEach(builder::setServerConfig);
            final EmbeddedPostgres server = cleanup.add(builder.start());
            RunningPostgres.confirmBelow(folder, settings);
            final DataSource source = server.getPostgresDatabase();
            Flyway.configure()
                    .dataSource(source)
                    .outputQueryResults(false)
                    .load()
                    .migrate();
            final HikariDataSource pool = cleanup.add(new HikariDataSource());
            pool.setDataSource(source);
            pool.setMaximumPoolSize(4);

            final Measurements measurements = new Measurements(size);
            new RetentionRun(source, pool, Files.createDirectory(folder.resolve("archive")), measurements)
                    .run(count, accounts, switchMonth, count < trades);
            measurements.print("disk_peak", disk.peakBytes() / DiskWatch.GB, "GB");
            return measurements;
        }
    }
}
