package io.unidatum.exchange.drills.alarm;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Loads the project's alert rules, optionally with shortened durations. */
public final class AlarmRules {
    private static final Pattern NAME = Pattern.compile("(?m)^ *- alert: (\\w+)$");
    private static final Pattern FOR = Pattern.compile("(?m)^( *for: )(\\d+)([sm])$");
    private static final Pattern INTERVAL =
            Pattern.compile("(?m)^( *# twice (\\w+): change it with the setting\\n *expr: .* > 2 \\* )3600$");

    private AlarmRules() {}

    /** Returns the names of all alerts in file order. */
    public static List<String> names() {
        return NAME.matcher(resource("alerts.yml"))
                .results()
                .map(rule -> rule.group(1))
                .toList();
    }

    /**
     * Returns the rule file with shorter durations. The conditions are unchanged except for interval thresholds.
     *
     * @param factor the divisor applied to each rule's {@code for} duration.
     * @param intervals the interval settings, in seconds, on which some thresholds depend.
     */
    public static String accelerated(final int factor, final Map<String, Integer> intervals) {
        final String rules = FOR.matcher(resource("alerts.yml")).replaceAll(wait -> {
            final long amount = Long.parseLong(wait.group(2));
            final Duration whole = wait.group(3).equals("m") ? Duration.ofMinutes(amount) : Duration.ofSeconds(amount);
            return wait.group(1) + whole.toMillis() / factor + "ms";
        });
        return INTERVAL.matcher(rules).replaceAll(limit -> {
            final Integer seconds = intervals.get(limit.group(2));
            if (seconds == null) {
                throw new IllegalArgumentException("a rule depends on " + limit.group(2));
            }
            return Matcher.quoteReplacement(limit.group(1) + seconds);
        });
    }

    /** Prometheus' configuration as YAML, with shorter intervals. */
    static String configuration() {
        return resource("prometheus.yml")
                .replace("scrape_interval: 5s", "scrape_interval: 2s")
                .replace("scrape_timeout: 4s", "scrape_timeout: 2s")
                .replace("evaluation_interval: 5s", "evaluation_interval: 1s");
    }

    static String resource(final String name) {
        try (InputStream in = AlarmRules.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
