package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Runs a driver in {@code tools/benchmarks/sdk}, which places orders for a few seconds. A request is the language, the
 * driver's client and the number of orders in flight. The time is that of the run divided by its orders. The SDKs must
 * have been built by {@code clients/build}.
 */
record SdkLine(String url, ApiKey key) implements Line {
    private static final String SECONDS = "3";

    @Override
    public Reply call(final String request, final Pattern last) throws IOException, InterruptedException {
        final String[] words = request.split(" ");
        final Path output = Files.createTempFile("bench-sdk", ".txt");
        final Process driver = driver(words[0].equals("python"), words[1], words[2])
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            final boolean isSuccess = driver.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) && driver.exitValue() == 0;
            final String text = Files.readString(output);
            if (!isSuccess) {
                throw new IOException("the driver has failed: " + text);
            }

            // The interpreter's warnings may precede the result.
            final JsonObject result = new JsonObject(text.substring(text.lastIndexOf('{')));

            return new Reply(Math.round(result.getDouble("seconds") * 1e9) / result.getLong("orders"), text, 0);
        } finally {
            driver.destroyForcibly();
            Files.delete(output);
        }
    }

    private ProcessBuilder driver(final boolean isPython, final String client, final String inFlight) {
        final String program = isPython ? "target/clients/venv/bin/python" : "node";
        final String script = "tools/benchmarks/sdk/orders." + (isPython ? "py" : "mjs");
        final ProcessBuilder builder = new ProcessBuilder(program, script, client, inFlight, SECONDS);
        builder.environment().put("EXCHANGE_URL", url);
        builder.environment().put("EXCHANGE_KEY", key.id());
        builder.environment().put("EXCHANGE_SECRET", key.secret());

        return builder;
    }
}
