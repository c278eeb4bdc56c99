package io.unidatum.exchange.benchmarks.chains;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.SyntheticChain;
import io.unidatum.exchange.fixtures.chains.SyntheticChain.Content;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Addresses;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.flywaydb.core.Flyway;

/** Entry point of the {@code chains} benchmark, in its own JVM. Exits with 1 if a deposit is missing. */
public final class ChainsProgram {
    private static final int ACCOUNT = 1_001;
    private static final String DATABASE = "chains";
    private static final double SECOND_NS = 1e9;

    private final Settings settings = Settings.ofEnvironment();
    private final int rate = settings.count("BLOCK_RATE", 4, 1);
    private final int backlog = settings.count("BACKLOG", 1_000, 1);
    private final int seconds = settings.count("DURATION_S", 30, 1);
    private final Duration delay = Duration.ofMillis(settings.count("DELAY_MS", 100, 0));
    private final int budget = settings.count("BUDGET", 0, 0);
    private volatile LongSupplier height = () -> 0;

    private ChainsProgram() {}

    public static void main(final String[] arguments) throws Exception {
        Machine.print();
        System.exit(new ChainsProgram().run() ? 0 : 1);
    }

    private boolean run() throws Exception {
        System.out.println(
                "Measured: blocks with 20 transactions and 2 deposits, from two generated nodes with a round trip of "
                        + delay.toMillis() + " ms, compared and committed to PostgreSQL.");
        final String address =
                new Addresses(TestNetwork.settings(List.of(URI.create("http://127.0.0.1")), "")).deposit(ACCOUNT);
        final SyntheticChain chain = new SyntheticChain(Content.ORDINARY, address, () -> height.getAsLong());
        try (BenchmarkPostgres postgres = BenchmarkPostgres.start(settings);
                HikariDataSource pool = new HikariDataSource();
                ScriptedNode first = new ScriptedNode(chain, delay);
                ScriptedNode second = new ScriptedNode(chain, delay)) {
            postgres.createDatabase(DATABASE);
            pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + DATABASE + "?user=postgres");
            Flyway.configure().dataSource(pool).load().migrate();
            final NetworkSettings network = TestNetwork.settings(
                    List.of(first.url(), second.url()), "\"requests_per_second\": " + budget + ",");
            final ScannedNetwork reader = new ScannedNetwork(network, pool, ACCOUNT);
            catchUp(reader);
            final long blocks = keepUp(reader, first);
            final long missing =
                    2 * blocks - Long.parseLong(postgres.one(DATABASE, "SELECT count(*) FROM network_deposits"));
            Figures.print("chains.missing_deposits", missing, "deposits");
            return missing == 0;
        }
    }

    private void catchUp(final ScannedNetwork reader) throws Exception {
        height = () -> backlog;
        final long beganNs = System.nanoTime();
        long read = 0;
        while (read < backlog) {
            read = reader.step();
        }
        Figures.print("chains.catch_up", backlog / secondsSince(beganNs), "blocks/s");
    }

    /**
     * Scans a growing chain and returns the height reached. The lag is sampled just before each step's blocks are
     * counted as scanned, which is when it is highest.
     */
    private long keepUp(final ScannedNetwork reader, final ScriptedNode node) throws Exception {
        final long beganNs = System.nanoTime();
        final long callsBefore = node.calls();
        final long requestsBefore = node.requests();
        height = () -> backlog + (long) (rate * secondsSince(beganNs));
        long read = backlog;
        long maxLag = 0;
        while (secondsSince(beganNs) < seconds) {
            final long stepNs = System.nanoTime();
            final long before = read;
            read = reader.step();
            maxLag = Math.max(maxLag, height.getAsLong() - before);
            TimeUnit.NANOSECONDS.sleep(stepNs + TimeUnit.MILLISECONDS.toNanos(reader.intervalMs()) - System.nanoTime());
        }
        Figures.print("chains.max_lag", maxLag, "blocks");
        Figures.print("chains.calls_per_node", (node.calls() - callsBefore) / secondsSince(beganNs), "calls/s");
        Figures.print(
                "chains.requests_per_node", (node.requests() - requestsBefore) / secondsSince(beganNs), "requests/s");
        return read;
    }

    private static double secondsSince(final long beganNs) {
        return (System.nanoTime() - beganNs) / SECOND_NS;
    }
}
