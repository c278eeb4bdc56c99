package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Entry point of the {@code paging} benchmark, which runs in its own JVM. */
public final class PagingProgram {
    private PagingProgram() {}

    public static void main(final String[] arguments) throws IOException, SQLException {
        final Settings settings = Settings.ofEnvironment();
        final int markets = settings.count("MARKETS", 200, 1);
        final int turns = settings.count("TURNS", 15, 1);
        final ManyDays manyDays =
                new ManyDays(settings.count("DAYS", 365, 1), settings.count("DAY_TRADES", 500, 400), markets, turns);
        Machine.print();
        try (Cleanup cleanup = new Cleanup()) {
            manyDays.measure(cleanup.add(BenchmarkPostgres.start(settings)));
        }
        System.out.println("PASSED: every page has the expected rows");
    }

    private static String url(final BenchmarkPostgres postgres, final String database) {
        return "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + database + "?user=postgres";
    }

    static DataSource createDatabase(final BenchmarkPostgres postgres, final String database) throws SQLException {
        postgres.createDatabase(database);
        final PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url(postgres, database));
        return source;
    }
}
