package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A dedicated Prometheus server with the project's configuration and rules. Thread safe. */
public final class PrometheusServer implements AutoCloseable {
    private static final String PROGRAM = "prometheus";
    /** Matches the names of metrics in a rule, with their label selectors. */
    private static final Pattern SELECTOR = Pattern.compile("\\b(up|[a-z]+[_:][\\w:]+)\\b(?!\\()(\\{[^}]*})?");

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final RunningExchange exchange;
    private final Path folder;
    private final int factor;
    private final String url;
    private final Process process;

    public PrometheusServer(
            final RunningExchange exchange,
            final Path folder,
            final int factor,
            final Map<String, Integer> intervals,
            final Map<String, String> targets) {
        this.exchange = exchange;
        this.folder = folder;
        this.factor = factor;
        final String address = "127.0.0.1:" + FreePorts.contiguous(1);
        url = "http://" + address;
        try {
            Files.createDirectories(folder.resolve("rules"));
            Files.createDirectories(folder.resolve("targets"));
            Files.writeString(folder.resolve("prometheus.yml"), AlarmRules.configuration());
            Files.writeString(folder.resolve("rules/recording.yml"), AlarmRules.recording(factor));
            Files.writeString(folder.resolve("rules/alerts.yml"), AlarmRules.accelerated(factor, intervals));
            final StringBuilder text =
                    new StringBuilder("- labels: {job: prometheus}\n  targets: ['" + address + "']\n");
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

    /** Returns the factor by which the rules' durations are shortened. */
    int factor() {
        return factor;
    }

    /** Sets a job's only target, and waits for a successful scrape. Labels have the form {@code name: value}. */
    void watch(final String job, final String address, final String... labels) throws IOException {
        final String target =
                "- labels: {job: %s, %s}%n  targets: ['%s']%n".formatted(job, String.join(", ", labels), address);
        Files.writeString(targetFile(job), target);
        awaitResult("up{job='" + job + "', instance='" + address + "'} == 1");
    }

    void forget(final String job) {
        Unchecked.run(() -> Files.deleteIfExists(targetFile(job)));
    }

    /** Waits until a query returns at least one series. */
    void awaitResult(final String query) {
        Await.until(query, START_TIMEOUT, () -> !query(query).isEmpty());
    }

    /** Returns an alert's expression, followed by the current values of the metrics in it. */
    List<String> explain(final String alarm) {
        final List<String> lines = new ArrayList<>();
        for (final JsonNode rule : rules().findParents("query")) {
            if (rule.path("name").asText().equals(alarm)) {
                final String expression = rule.path("query").asText();
                lines.add("rule: " + expression);
                SELECTOR.matcher(expression)
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .forEach(selector -> lines.add(selector + ": " + describe(selector)));
            }
        }
        return lines;
    }

    /** Returns the labels and values of a query's series, for messages. */
    String describe(final String query) {
        final StringJoiner text = new StringJoiner(", ").setEmptyValue("no series");
        query(query)
                .forEach(series -> text.add(
                        series.path("metric") + " = " + series.at("/value/1").asText()));
        return text.toString();
    }

    private JsonNode query(final String query) {
        return exchange.getJson(url + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .at("/data/result");
    }

    private Path targetFile(final String job) {
        return folder.resolve("targets/exchange-" + job + ".yml");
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
