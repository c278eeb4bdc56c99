package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.FreePorts;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A dedicated Prometheus server with the project's configuration and rules. Not thread safe. */
public final class PrometheusServer implements AutoCloseable {
    private static final String PROGRAM = "prometheus";
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final RunningExchange exchange;
    private final String url;
    private final Process process;

    public PrometheusServer(
            final RunningExchange exchange, final Path folder, final String rules, final Map<String, String> targets) {
        this.exchange = exchange;
        final String address = "127.0.0.1:" + FreePorts.contiguous(1);
        url = "http://" + address;
        try {
            Files.createDirectories(folder.resolve("rules"));
            Files.createDirectories(folder.resolve("targets"));
            Files.writeString(folder.resolve("prometheus.yml"), AlarmRules.configuration());
            Files.writeString(folder.resolve("rules/recording.yml"), AlarmRules.resource("recording.yml"));
            Files.writeString(folder.resolve("rules/alerts.yml"), rules);
            final StringBuilder text = new StringBuilder();
            targets.forEach((job, addresses) -> text.append("- labels: {job: ")
                    .append(job)
                    .append("}\n  targets: [")
                    .append(addresses)
                    .append("]\n"));
            Files.writeString(folder.resolve("targets/exchange.yml"), text);
            process = new ProcessBuilder(
                            PROGRAM,
                            "--config.file=" + folder.resolve("prometheus.yml"),
                            "--storage.tsdb.path=" + folder.resolve("data"),
                            "--web.listen-address=" + address)
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("prometheus.log").toFile())
                    .start();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        Await.until("Prometheus serves, see " + folder.resolve("prometheus.log"), START_TIMEOUT, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("Prometheus has ended: see " + folder.resolve("prometheus.log"));
            }
            return rules().size() > 0;
        });
    }

    /** Returns the reason that Prometheus is unavailable, or empty if it can run. */
    public static Optional<String> unavailableReason() {
        try {
            final Process version = new ProcessBuilder(PROGRAM, "--version")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return version.waitFor() == 0 ? Optional.empty() : Optional.of("Prometheus does not run here");
        } catch (final IOException ex) {
            return Optional.of("Prometheus is not installed: Debian's package is 'prometheus'");
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    /** The state of each alert by its name: inactive, pending or firing. */
    Map<String, String> alerts() {
        final Map<String, String> states = new HashMap<>();
        rules().forEach(group -> group.path("rules").forEach(rule -> {
            if ("alerting".equals(rule.path("type").asText())) {
                states.put(rule.path("name").asText(), rule.path("state").asText());
            }
        }));
        return states;
    }

    private JsonNode rules() {
        return exchange.getJson(url + "/api/v1/rules").path("data").path("groups");
    }

    @Override
    public void close() {
        process.destroy();
        Unchecked.await(process::waitFor);
    }
}
