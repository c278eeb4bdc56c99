package io.unidatum.exchange.system;

import io.unidatum.exchange.cli.running.RunningSettings;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.fixtures.cluster.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Injects one shared exchange into all test classes, because its dozen processes take half a minute to start. The
 * exchange includes a standby ledger adapter. Each test must use its own accounts and leave the exchange running and
 * healthy. Classes run in any order, so a test that asserts on a whole book creates its own market.
 */
final class SharedExchange implements ParameterResolver {
    /** Holds the exchange, which keeps running until the last test has ended. */
    private static final class Whole implements AutoCloseable {
        private final Path folder;
        private final RunningExchange exchange;

        Whole() {
            final Map<String, String> settings = new HashMap<>(RunningExchange.copies(1, 1, 2));
            settings.putAll(Launcher.QUICK_START);
            settings.put("PROOF_INTERVAL_S", "4");
            settings.put("RESTART_MAX_BACKOFF_S", "1");
            try {
                folder = TestFolders.create("system-tests");
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
            // The default is /dev/shm, which is too small in a container.
            settings.put("AERON_FOLDER", folder.toString());
            exchange = new RunningExchange(Launcher.prepared(), folder.resolve("data"), settings);
            try {
                CustodianClient.enable(exchange);
                exchange.start();
            } catch (final IOException | IllegalStateException ex) {
                close();
                throw new IllegalStateException("the shared exchange did not start", ex);
            }
        }

        @Override
        public void close() {
            exchange.close();
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** Runs {@code exchange admin} in this JVM, because a new one takes seconds, and returns its output. */
    static String admin(final RunningExchange exchange, final String... words) {
        return admin(exchange, 0, words);
    }

    /** Likewise, for a command that must end with the given exit code. */
    static String admin(final RunningExchange exchange, final int exitCode, final String... words) {
        final String[] arguments = ofAdmin(words);
        return InProcessCommand.run(settings(exchange, arguments), exitCode, arguments);
    }

    /** Likewise, for a command that may fail. */
    static String attempt(final RunningExchange exchange, final String... words) {
        final String[] arguments = ofAdmin(words);
        return InProcessCommand.attempt(settings(exchange, arguments), arguments)
                .output();
    }

    private static String[] ofAdmin(final String... words) {
        return Stream.concat(Stream.of("admin"), Stream.of(words)).toArray(String[]::new);
    }

    static SettingSource settings(final RunningExchange exchange, final String... arguments) {
        final Map<String, String> settings =
                Map.of("DATA_DIR", exchange.dataFolder().toString());
        return RunningSettings.add(SettingSource.load(settings, arguments));
    }

    /** Creates a market with the rules of another, and returns once the gateway serves its book. */
    static void createMarket(final RunningExchange exchange, final int id, final String symbol, final String like) {
        admin(exchange, "create-instrument", Integer.toString(id), symbol, "--like", like);
        final String book = "/api/v1/market/" + symbol.replace('/', '-') + "/orderbook";
        Awaitility.await().until(() -> exchange.trader(1001).get(book).status() == 200);
    }

    @Override
    public boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context) {
        return parameter.getParameter().getType() == RunningExchange.class;
    }

    @Override
    public Object resolveParameter(final ParameterContext parameter, final ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(SharedExchange.class))
                .computeIfAbsent(Whole.class, key -> new Whole(), Whole.class)
                .exchange;
    }
}
