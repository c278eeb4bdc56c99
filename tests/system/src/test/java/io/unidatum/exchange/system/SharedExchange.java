package io.unidatum.exchange.system;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.fixtures.cluster.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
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
    /** The processes are too short-lived to benefit from the C2 compiler. */
    private static final Map<String, String> QUICK_START = Map.of("EXCHANGE_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    /** Holds the exchange, which keeps running until the last test has ended. */
    private static final class Whole implements AutoCloseable {
        private final Path folder;
        private final RunningExchange exchange;

        Whole() {
            final Map<String, String> settings = new HashMap<>(RunningExchange.copies(1, 1, 2));
            settings.putAll(QUICK_START);
            settings.put("PROOF_INTERVAL_S", "4");
            try {
                folder = TestFolders.create("system-tests");
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
            // The default is /dev/shm, which is too small in a container.
            settings.put("AERON_FOLDER", folder.toString());
            exchange = new RunningExchange(Launcher.prepared(), folder.resolve("data"), settings);
            try {
                exchange.start();
            } catch (final IllegalStateException ex) {
                close();
                throw ex;
            }
        }

        @Override
        public void close() {
            exchange.close();
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** Creates a market with the rules of another, and returns once the gateway serves its book. */
    static void createMarket(final RunningExchange exchange, final int id, final String symbol, final String like) {
        exchange.run(0, "admin", "create-instrument", Integer.toString(id), symbol, "--like", like);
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
                .getOrComputeIfAbsent(Whole.class, key -> new Whole(), Whole.class)
                .exchange;
    }
}
