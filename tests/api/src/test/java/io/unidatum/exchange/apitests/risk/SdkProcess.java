package io.unidatum.exchange.apitests.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * A program that makes an SDK's calls, with one client per account. It reads lines of the form {@code URL ACCOUNT
 * CALL}, and prints {@code ACCOUNT CALL_STARTED yes} once the call is under way, and later {@code ACCOUNT CALL RESULT}.
 */
final class SdkProcess implements AutoCloseable {
    private static final Path ROOT = Repository.file("");
    private static final Path BUILT = ROOT.resolve("target/clients");

    private final Map<String, CompletableFuture<String>> results = new ConcurrentHashMap<>();
    private final Process process;
    private final PrintWriter calls;

    private SdkProcess(final String program, final Path script) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(program, script.toString()).redirectErrorStream(true);
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        process = builder.start();
        calls = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
        new Thread(() -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(this::onLine), "sdk-output")
                .start();
    }

    /** Builds both SDKs, unless they are up to date. */
    static void build() throws IOException, InterruptedException {
        final Process build = new ProcessBuilder(ROOT.resolve("clients/build").toString())
                .redirectErrorStream(true)
                .start();
        final String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
    }

    static SdkProcess python() throws IOException {
        return new SdkProcess(
                BUILT.resolve("venv/bin/python").toString(), ROOT.resolve("clients/python/tests/reduce_risk.py"));
    }

    static SdkProcess node() throws IOException {
        return new SdkProcess("node", BUILT.resolve("test/reduce-risk.js"));
    }

    RiskClient client(final int port, final long account) {
        // A client that did not know the exchange's time yet would hold its order back until the cancel stops it.
        call(port, account, "TIME").join();
        return new RiskClient() {
            private CompletableFuture<String> order;

            @Override
            public void sendOrders(final boolean asQuotes) {
                order = call(port, account, asQuotes ? "QUOTE" : "ORDER");
            }

            @Override
            public CompletableFuture<String> send(final Command command) {
                return call(port, account, command.name());
            }

            @Override
            public void awaitOrders() {
                order.join();
            }

            @Override
            public void close() {
                // The client ends with the process.
            }
        };
    }

    private CompletableFuture<String> call(final int port, final long account, final String name) {
        calls.println("http://127.0.0.1:" + port + " " + account + " " + name);
        result(account + " " + name + "_STARTED").join();
        return result(account + " " + name);
    }

    private CompletableFuture<String> result(final String call) {
        return results.computeIfAbsent(call, key -> new CompletableFuture<String>().orTimeout(1, TimeUnit.MINUTES));
    }

    private void onLine(final String line) {
        if (line.matches("\\d+ \\w+ \\w+")) {
            final int end = line.lastIndexOf(' ');
            result(line.substring(0, end)).complete(line.substring(end + 1));
        } else {
            LoggerFactory.getLogger(SdkProcess.class).warn("event=sdk_output line={}", line);
        }
    }

    @Override
    public void close() {
        calls.close();
        process.toHandle().destroy();
    }
}
