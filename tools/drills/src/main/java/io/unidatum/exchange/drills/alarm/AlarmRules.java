package io.unidatum.exchange.drills.alarm;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Loads the project's alert rules, optionally with shortened durations. */
public final class AlarmRules {
    private static final Pattern NAME = Pattern.compile("(?m)^ *- alert: (\\w+)$");
    private static final Pattern FOR = Pattern.compile("(?m)^( *for: )(\\d+)([sm])$");
    private static final Pattern INTERVAL =
            Pattern.compile("(?m)^( *# twice (\\w+): change it with the setting\\n *expr: .* > 2 \\* )3600$");

    private static final Pattern WINDOW = Pattern.compile("(\\[)(\\d+)([smh])]");

    /** The uptime of the nodes from which an election counts as one without a fault. */
    private static final Duration SETTLED = Duration.ofMinutes(10);

    /** Longer durations are cut to these before they are divided. The promtool tests cover their real lengths. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(5);

    private static final Duration MAX_WINDOW = Duration.ofMinutes(10);

    /** A window must still span several scrapes. */
    private static final Duration MIN_WINDOW = Duration.ofSeconds(20);

    private AlarmRules() {}

    /** Returns the names of all alerts in file order. */
    public static List<String> names() {
        return NAME.matcher(resource("alerts.yml"))
                .results()
                .map(rule -> rule.group(1))
                .toList();
    }

    /**
     * Returns the rule file with shorter durations. The conditions are unchanged except for thresholds that are times.
     *
     * @param factor the divisor applied to each rule's {@code for} duration and lookback windows.
     * @param intervals the interval settings, in seconds, on which some thresholds depend.
     */
    public static String accelerated(final int factor, final Map<String, Integer> intervals) {
        final String waits = FOR.matcher(resource("alerts.yml"))
                .replaceAll(wait ->
                        wait.group(1) + shortenWait(duration(wait), factor).toMillis() + "ms");
        // The age of a rehearsal is counted in seconds instead of days.
        final String rules = shortenWindows(waits, factor)
                .replace(
                        "}) > " + SETTLED.toSeconds() + "\n",
                        "}) > " + settled(factor).toSeconds() + "\n")
                .replace("rehearsal_age_seconds > 35 * 86400", "rehearsal_age_seconds > 35");
        return INTERVAL.matcher(rules).replaceAll(limit -> {
            final Integer seconds = intervals.get(limit.group(2));
            if (seconds == null) {
                throw new IllegalArgumentException("a rule depends on " + limit.group(2));
            }
            return Matcher.quoteReplacement(limit.group(1) + seconds);
        });
    }

    /** Returns the recording rules with shorter lookback windows. */
    static String recording(final int factor) {
        return shortenWindows(resource("recording.yml"), factor);
    }

    /** Returns the uptime that {@code ElectionWithoutFault} requires. It equals that rule's longer window. */
    static Duration settled(final int factor) {
        return shortenWindow(SETTLED, factor);
    }

    static Duration longestWait(final int factor) {
        return shortenWait(MAX_WAIT, factor);
    }

    static Duration longestWindow(final int factor) {
        return shortenWindow(MAX_WINDOW, factor);
    }

    private static String shortenWindows(final String rules, final int factor) {
        return WINDOW.matcher(rules)
                .replaceAll(
                        window -> "[" + shortenWindow(duration(window), factor).toSeconds() + "s]");
    }

    private static Duration shortenWait(final Duration wait, final int factor) {
        return Collections.min(List.of(wait, MAX_WAIT)).dividedBy(factor);
    }

    private static Duration shortenWindow(final Duration window, final int factor) {
        return Collections.max(
                List.of(MIN_WINDOW, Collections.min(List.of(window, MAX_WINDOW)).dividedBy(factor)));
    }

    private static Duration duration(final MatchResult match) {
        return Duration.parse("PT" + match.group(2) + match.group(3));
    }

    /** Prometheus' configuration as YAML, with shorter intervals. */
    static String configuration() {
        return resource("prometheus.yml")
                .replace("scrape_interval: 5s", "scrape_interval: 2s")
                .replace("scrape_interval: 1m", "scrape_interval: 2s")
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
