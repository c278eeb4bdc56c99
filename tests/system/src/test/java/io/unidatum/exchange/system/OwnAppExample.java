package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** One run of {@code docs/examples/own_app.py}. Runs in the same folder share its database. */
final class OwnAppExample implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(180);
    private static final Pattern STORED = Pattern.compile("(?m)^stored trade (\\d+)$");
    private static final String TRADES = "SELECT trade_id FROM trades ORDER BY trade_id";
    private static final String IS_ACKNOWLEDGED = """
            SELECT EXISTS (SELECT FROM journal_consumers
              WHERE consumer = 'own-app' AND sequence = (SELECT max(sequence) FROM trades))""";

    private final Path output;
    private final Process process;

    OwnAppExample(final RunningExchange exchange, final Path folder) throws IOException {
        output = Files.createTempFile(folder, "own-app", ".txt");
        final ProcessBuilder builder = new ProcessBuilder(
                        "python3",
                        Repository.file("docs/examples/own_app.py")
                                .toAbsolutePath()
                                .toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        final Path secrets = exchange.dataFolder().resolve("secrets");
        final Map<String, String> environment = builder.environment();
        environment.put(
                "PATH", Launcher.file().toAbsolutePath().getParent() + File.pathSeparator + System.getenv("PATH"));
        environment.put("DATA_DIR", exchange.dataFolder().toString());
        environment.put("EXCHANGE_URL", exchange.restUrl(0));
        environment.put(
                "LEDGER_URL",
                "http://" + exchange.host() + ":" + exchange.ports().ledgerStatus(0));
        environment.put(
                "BACK_END_SECRET_FILE", secrets.resolve("back-end.secret").toString());
        environment.put(
                "CUSTODIAN_SECRET_FILE", secrets.resolve("custodian.secret").toString());
        process = builder.start();
    }

    /** Gives an exchange that has not started yet a back end. */
    static void enable(final RunningExchange exchange) throws IOException {
        DurableFiles.replaceSecret(
                exchange.dataFolder().resolve("secrets/back-end.secret"), "the secret of the firm's back end");
    }

    /** Asks for a trade, and waits until this run has stored a total number of trades. */
    void trade(final int total) throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        await().atMost(TIMEOUT).until(this::text, text -> stored(text).size() >= total || !process.isAlive());
        assertThat(stored()).as(text()).hasSize(total);
    }

    /** Ends the input, after which the program acknowledges its trades. */
    void finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as(text())
                .isTrue();
        assertThat(process.exitValue()).as(text()).isZero();
    }

    /** Returns the ids of the trades that this run has stored. */
    List<Long> stored() throws IOException {
        return stored(text());
    }

    private static List<Long> stored(final String text) {
        return STORED.matcher(text)
                .results()
                .map(match -> Long.parseLong(match.group(1)))
                .toList();
    }

    /** Checks that the runs together have stored each of the ledger's trades once, and acknowledged the last. */
    static void assertStoredOnce(final RunningExchange exchange, final List<Long> stored) throws SQLException {
        try (Connection ledger = exchange.database()) {
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(Sql.list(ledger, TRADES, row -> row.getLong(1)))
                    .isEqualTo(stored));
            await().atMost(TIMEOUT).until(() -> Sql.is(ledger, IS_ACKNOWLEDGED));
        }
    }

    private String text() throws IOException {
        return Files.readString(output);
    }

    /** Kills the program and its feed, as a crash would. */
    @Override
    public void close() {
        final List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
