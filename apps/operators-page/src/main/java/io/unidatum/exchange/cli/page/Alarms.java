package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import io.unidatum.exchange.cli.running.Health;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Determines which alerts are firing. It queries Prometheus if that is available, and otherwise evaluates the rules
 * that need only current metrics. Not thread safe.
 */
final class Alarms {
    private final Map<String, AlarmRule> rules = new HashMap<>();
    private final Map<String, Condition> conditions = new HashMap<>();
    private final List<AlarmRule> summaries = new ArrayList<>();
    private final Map<String, Long> since = new HashMap<>();
    private final String prometheus;

    /** Creates an instance. {@code prometheus} is the URL of Prometheus, or null if there is none. */
    Alarms(final String prometheus) {
        this.prometheus = prometheus;
        for (final AlarmRule rule : AlarmRule.load()) {
            rules.put(rule.name(), rule);
            final Condition condition = Condition.parse(rule.expression());
            if (condition != null) {
                conditions.put(rule.name(), condition);
            } else if (!rule.summarisedAlerts().isEmpty()) {
                summaries.add(rule);
            }
        }
    }

    /** An alert that fires. */
    record Alarm(String name, String severity, String summary, String advice, String command) {}

    /** The firing alerts and a description of their source. */
    record Report(List<Alarm> alarms, String source) {}

    Report evaluate(final StatusSample status) {
        if (prometheus != null) {
            final Health.Response response = Health.get(prometheus + "/api/v1/alerts");
            if (response.ok()) {
                return new Report(fromPrometheus(response.body()), "Prometheus");
            }
        }
        final String missing = prometheus == null ? "" : "; Prometheus does not answer";
        final int evaluated = conditions.size() + summaries.size();
        return new Report(
                fromMetrics(status),
                "the processes' metrics, with " + evaluated + " of " + rules.size() + " rules" + missing);
    }

    private List<Alarm> fromPrometheus(final JsonNode response) {
        final List<Alarm> alarms = new ArrayList<>();
        for (final JsonNode alert : response.at("/data/alerts")) {
            // The watchdog always fires, and has no severity.
            if (alert.path("state").asText().equals("firing")
                    && !alert.at("/labels/severity").asText().equals("none")) {
                final String name = alert.at("/labels/alertname").asText();
                final AlarmRule rule = rules.get(name);
                alarms.add(new Alarm(
                        name,
                        alert.at("/labels/severity").asText(),
                        alert.at("/annotations/summary").asText(),
                        rule == null ? "" : rule.advice(),
                        rule == null ? "" : rule.command()));
            }
        }
        return alarms;
    }

    private List<Alarm> fromMetrics(final StatusSample status) {
        final List<Alarm> alarms = new ArrayList<>();
        final Map<String, Long> before = new HashMap<>(since);
        since.clear();
        conditions.forEach((name, condition) -> condition.holds(status).forEach((subject, value) -> {
            final AlarmRule rule = rules.get(name);
            final String key = name + " " + subject;
            since.put(key, before.getOrDefault(key, status.timeNs()));
            if (status.timeNs() - since.get(key) >= rule.holdsFor().toNanos()) {
                alarms.add(
                        new Alarm(name, rule.severity(), summary(rule, subject, value), rule.advice(), rule.command()));
            }
        }));
        for (final AlarmRule rule : summaries) {
            if (alarms.stream().map(Alarm::name).anyMatch(rule.summarisedAlerts()::contains)) {
                alarms.add(new Alarm(rule.name(), rule.severity(), rule.summary(), rule.advice(), rule.command()));
            }
        }
        return alarms;
    }

    private static String summary(final AlarmRule rule, final String subject, final double value) {
        final String number = rule.summary().contains("humanizeDuration")
                ? TimeUnit.SECONDS.toMinutes((long) value) + " min"
                : String.format(Locale.ROOT, "%,.0f", value);
        return rule.summary()
                .replace("{{ $labels.instance }}", subject)
                .replace("{{ $labels.resource }}", subject)
                .replace("{{ $value | humanizePercentage }}", Math.round(value * 100) + "%")
                .replace("{{ $labels.job }}", "process")
                .replaceAll("\\{\\{ \\$value[^}]*}}", number);
    }
}
