package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Entry point of the {@code paging} benchmark, which runs in its own JVM. */
public final class PagingProgram {
    private enum Part {
        MARKETS,
        DAYS
    }

    private PagingProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final Settings settings = Settings.ofEnvironment();
        final List<Part> parts = settings.parts(List.of(Part.values()));
        final int markets = settings.count("MARKETS", 200, 1);
        final int turns = settings.count("TURNS", 15, 1);
        final ManyMarkets manyMarkets = new ManyMarkets(settings.number("TRADES", 10_000_000, 10_000), markets, turns);
        final ManyDays manyDays =
                new ManyDays(settings.count("DAYS", 365, 1), settings.count("DAY_TRADES", 500, 400), markets, turns);
        BuildRunner.runAndExit(settings, BuildRunner.Access.CLASSES, runner -> {
            for (final Part part : parts) {
                try (Cleanup cleanup = new Cleanup()) {
                    final BenchmarkPostgres postgres = cleanup.add(BenchmarkPostgres.start(settings));
                    if (part == Part.MARKETS) {
                        manyMarkets.measure(postgres, runner, settings);
                    } else {
                        manyDays.measure(postgres);
                    }
                }
            }
            System.out.println("PASSED: every page has the expected rows");
            return true;
        });
    }

    static String url(final BenchmarkPostgres postgres, final String database) {
        return "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + database + "?user=postgres";
    }

    static DataSource createDatabase(final BenchmarkPostgres postgres, final String database) throws SQLException {
        postgres.createDatabase(database);
        final PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url(postgres, database));
        return source;
    }
}
