package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.runner.BuildProgram;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * Measures the pages of an account that trades in every market. An earlier build reads a copy of the database that also
 * has the indexes of trades by account alone, so that both builds can take turns on one server.
 */
record ManyMarkets(long trades, int markets, int turns) {
    private static final String OWN = "own";
    private static final String EARLIER = "earlier";
    private static final String ACCOUNT_INDEXES = """
            SET maintenance_work_mem = '512MB';
            CREATE INDEX trades_maker_account ON trades (maker_account, trade_id);
            CREATE INDEX trades_taker_account ON trades (taker_account, trade_id)""";

    void measure(final BenchmarkPostgres postgres, final BuildRunner runner, final Settings settings)
            throws IOException, InterruptedException, SQLException {
        final long startNs = System.nanoTime();
        new PagedLedger(PagingProgram.createDatabase(postgres, OWN), markets).generateMonths(trades);
        if (runner.hasEarlierBuild()) {
            postgres.execute("postgres", "CREATE DATABASE " + EARLIER + " TEMPLATE " + OWN + " STRATEGY FILE_COPY");
            postgres.execute(EARLIER, ACCOUNT_INDEXES);
        }
        Figures.print("markets_generate", (System.nanoTime() - startNs) / 1e9, "s");
        Figures.print("markets_count", markets, "markets");
        Figures.print("markets_trades", trades, "rows");

        final TurnResults results =
                runner.compare(1, contender -> new BuildProgram(contender, MeasuredPagingProgram.class, settings)
                        .with("CLASSPATH", classPath(contender))
                        .with("TRADES", trades)
                        .with("TURNS", turns)
                        .with(
                                MeasuredPagingProgram.DATABASE_URL,
                                PagingProgram.url(postgres, contender.isEarlier() ? EARLIER : OWN))
                        .start("-Xmx512m -XX:+UseSerialGC"));
        results.printTable();
        results.printFigures("markets_");
    }

    /** This build's benchmarks come last, so they supply only the classes that an earlier build lacks. */
    private static String classPath(final Contender contender) throws IOException {
        final String benchmarks = ManyMarkets.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
        return contender.build().classPath() + File.pathSeparator + Path.of(URI.create(benchmarks));
    }
}
