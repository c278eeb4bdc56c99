package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.drills.exchange.ApiKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Prepares the exchange for the probe through {@code exchange admin}. */
record Operator(Path exchange, RestApi api) {
    private static final long TIMEOUT_S = 120;

    /** Opens and funds an account. Its number is random, so that the probe can run again on the same exchange. */
    Customer openAccount(final String asset, final String amount) throws IOException, InterruptedException {
        final String account = Integer.toString(ThreadLocalRandom.current().nextInt(100_000, 100_000_000));
        admin("create-account", account);
        final ApiKey key = ApiKey.parse(admin("api-key", account, "--withdraw"));
        admin("deposit", account, asset, amount, "--id", "probe-" + account);
        return new Customer(api, key);
    }

    void enableWithdrawals(final String asset) throws IOException, InterruptedException {
        admin(
                "withdrawal-rules",
                asset,
                "--fee",
                "0",
                "--minimum",
                "0.001",
                "--daily-limit",
                "0",
                "--enable",
                "--reason",
                "probe");
    }

    private String admin(final String... arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(exchange.toString(), "admin"));
        command.addAll(List.of(arguments));
        final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(command + " timed out");
        }
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.exitValue() != 0) {
            throw new IOException(command + " failed: " + output);
        }
        return output;
    }
}
