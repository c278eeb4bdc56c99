package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.runtime.RedisAddress;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import picocli.CommandLine;

/** Runs a node, a market data publisher and a gateway in the test's JVM, and executes CLI commands against them. */
public final class ExchangeRig implements AutoCloseable {
    private static final int TEST_ACCOUNTS = 100;

    private final InProcessExchange exchange;
    private final EdgeGateway gateway;
    private final Path folder;

    /** A command's exit code and its output, including errors. */
    public record Run(int exitCode, String out) {
        /** Returns the value of a FIGURE line in the output. */
        public double figure(final String name) {
            return out.lines()
                    .filter(line -> line.startsWith("FIGURE " + name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.split(" ")[2]))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no figure " + name + " in:\n" + out));
        }
    }

    public ExchangeRig(final Path folder) {
        this.folder = folder;
        exchange = new ExchangeBuilder()
                .fundedAccounts(TEST_ACCOUNTS)
                .marketData(ctx -> {
                    ctx.statusPort = 0;
                    ctx.redis = RedisAddress.of("127.0.0.1", FreePorts.basePort(1));
                })
                .then(ExchangeRig::startGateway)
                .launch();
        gateway = exchange.gateway();
    }

    private static void startGateway(final InProcessExchange exchange) {
        final String publisherUrl = "http://127.0.0.1:" + exchange.publisher().statusPort();
        exchange.startGateway(ctx -> {
            ctx.testAccounts = true;
            ctx.apiMasterSecret = "a secret of this test alone".getBytes(StandardCharsets.US_ASCII);
            ctx.neighbours.marketDataStatusUrls = List.of(publisherUrl);
        });
    }

    /** Runs {@code exchange ARGS} against this exchange. */
    public Run run(final String... args) {
        final Map<String, String> environment = new HashMap<>();
        environment.put("REST_PORT", Integer.toString(gateway.restPort()));
        environment.put("WS_PORT", Integer.toString(gateway.webSocketPort()));
        environment.put("DATA_DIR", folder.toString());
        final CommandLine commandLine = ExchangeCommand.commandLineFor(args, SettingSource.load(environment));
        final StringWriter out = new StringWriter();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(out, true));
        final int exitCode = commandLine.execute(args);
        return new Run(exitCode, out.toString());
    }

    public int restPort() {
        return gateway.restPort();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(exchange);
    }
}
