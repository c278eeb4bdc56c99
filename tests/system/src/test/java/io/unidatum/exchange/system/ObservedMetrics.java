package io.unidatum.exchange.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics that the rules and the dashboard in {@code deploy/observability} query. */
final class ObservedMetrics {
    private static final Path FOLDER = Path.of("../../deploy/observability");
    private static final Pattern GROUPING = Pattern.compile("\\b(by|without|on|ignoring)\\s*\\([^)]*\\)");
    private static final Pattern SELECTOR = Pattern.compile("(?<![\\w:.\"])([a-zA-Z_:][\\w:]*)\\s*(\\{[^}]*}|\\()?");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)=(\"[^\"]*\")");
    private static final Set<String> WORDS = Set.of("and", "or", "unless", "bool", "offset");
    /** Metrics that Prometheus generates itself. */
    private static final Set<String> OWN_METRICS = Set.of("up", "ALERTS");

    /**
     * Metrics of backups, the second site and the webhook sender. {@code exchange run} does not start these components,
     * so their own tests cover the metrics.
     */
    private static final Set<String> OF_OTHER_PROCESSES = Set.of(
            "exchange_backup_age_seconds",
            "exchange_backup_rehearsal_age_seconds",
            "exchange_backup_disk_free_bytes",
            "exchange_backup_disk_total_bytes",
            "exchange_lease_renewed",
            "exchange_lease_standbys_missing",
            "exchange_witness_enrolled",
            "exchange_standby_lag_ms",
            "exchange_standby_postgres_lag_ms",
            "exchange_standby_failing",
            "exchange_webhooks_up");

    /** Metrics of other programs and of ZGC, none of which runs in a development exchange. */
    private static final Pattern EXTERNAL = Pattern.compile(
            "(node_filesystem|probe|haproxy|patroni|etcd|prometheus|alertmanager|jvm_gc_concurrent)_.*");

    private static final Set<String> OWN_LABELS = Set.of("job", "instance");

    private ObservedMetrics() {}

    /** Returns the text of every query expression. */
    static List<String> expressions() throws IOException {
        final List<String> expressions = new ArrayList<>();
        for (final String file : List.of("alerts", "recording")) {
            rules(file).forEach(rule -> expressions.add(rule.path("expr").asText()));
        }
        final JsonNode dashboard = new ObjectMapper()
                .readTree(FOLDER.resolve("grafana/dashboards/exchange.json").toFile());
        dashboard.findValues("expr").forEach(expression -> expressions.add(expression.asText()));
        return expressions;
    }

    /** The names of the alarms. */
    static Set<String> alarms() throws IOException {
        final Set<String> names = new TreeSet<>();
        rules("alerts").forEach(rule -> names.add(rule.path("alert").asText()));
        return names;
    }

    /**
     * Finds the metrics and label values that are queried but not exported.
     *
     * @param scraped the {@code /metrics} responses of all processes.
     * @return each missing item with the expression that uses it.
     */
    static List<String> missingIn(final String scraped) throws IOException {
        final Set<String> recorded = new TreeSet<>(OWN_METRICS);
        recorded.addAll(OF_OTHER_PROCESSES);
        rules("recording").forEach(rule -> recorded.add(rule.path("record").asText()));
        final List<String> samples = scraped.lines().toList();
        final List<String> missing = new ArrayList<>();
        for (final String expression : expressions()) {
            final Matcher selector =
                    SELECTOR.matcher(GROUPING.matcher(expression).replaceAll(" "));
            while (selector.find()) {
                final String name = selector.group(1);
                final String labels = selector.group(2) == null ? "" : selector.group(2);
                if (!labels.startsWith("(")
                        && !WORDS.contains(name)
                        && !recorded.contains(name)
                        && !EXTERNAL.matcher(name).matches()) {
                    final List<String> wanted = MATCHER.matcher(labels)
                            .results()
                            .filter(label -> !OWN_LABELS.contains(label.group(1)))
                            .map(label -> label.group(1) + "=" + label.group(2))
                            .toList();
                    if (samples.stream().noneMatch(sample -> isSample(sample, name, wanted))) {
                        missing.add(selector.group() + " in: " + expression);
                    }
                }
            }
        }
        return missing;
    }

    private static boolean isSample(final String sample, final String name, final List<String> labels) {
        return sample.startsWith(name + "{") && labels.stream().allMatch(sample::contains);
    }

    static List<JsonNode> rules(final String file) throws IOException {
        final List<JsonNode> rules = new ArrayList<>();
        final JsonNode groups = new YAMLMapper()
                .readTree(FOLDER.resolve("prometheus/rules/" + file + ".yml").toFile())
                .path("groups");
        groups.forEach(group -> group.path("rules").forEach(rules::add));
        return rules;
    }
}
