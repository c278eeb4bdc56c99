package io.unidatum.exchange.cli.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Prometheus alerting rule together with its runbook entry.
 *
 * @param holdsFor the time for which the condition must hold before the alert fires.
 * @param severity {@code page} or {@code ticket}.
 * @param command the command that fixes the problem; empty if there is none.
 */
record AlarmRule(
        String name,
        String expression,
        Duration holdsFor,
        String severity,
        String summary,
        String advice,
        String command) {
    /**
     * Matches one alerting rule. The pattern relies on the fixed layout of the rules file, so a test compares the
     * result with that of a YAML parser.
     */
    private static final Pattern RULE = Pattern.compile("- alert: (\\w+)\n(.*?)(?=\n +- |\\z)", Pattern.DOTALL);

    private static final Pattern TIME = Pattern.compile("(\\d+)([sm])");
    private static final Pattern RUNBOOK = Pattern.compile("(?m)^\\| `(\\w+)`(?: \\*)? \\|.*\\| (.*) \\|([^|]*)\\|$");
    private static final Pattern LINK = Pattern.compile("\\[([^]]*)]\\([^)]*\\)");
    private static final Pattern OTHER_ALERTS = Pattern.compile("ALERTS\\{alertname=~\"([\\w|]+)\"");

    /** Loads the rules that are bundled with this build. */
    static List<AlarmRule> load() {
        final Map<String, String> advice = new HashMap<>();
        final Map<String, String> commands = new HashMap<>();
        final Matcher lines = RUNBOOK.matcher(resource("runbook.md"));
        while (lines.find()) {
            advice.put(
                    lines.group(1),
                    LINK.matcher(lines.group(2)).replaceAll("$1").replace("`", ""));
            commands.put(lines.group(1), lines.group(3).replace("`", "").strip());
        }
        final List<AlarmRule> rules = new ArrayList<>();
        final Matcher matcher = RULE.matcher(resource("alerts.yml").replaceAll("(?m)^ *#.*\n", ""));
        while (matcher.find()) {
            final String body = matcher.group(2);
            rules.add(new AlarmRule(
                    matcher.group(1),
                    find(body, "(?s)expr: (?:>-\n)?(.*?)\n +(?:for|labels):").replaceAll("\\s+", " "),
                    time(find(body, "for: (\\w+)")),
                    find(body, "severity: (\\w+)"),
                    find(body, "summary: '(.*)'").replace("''", "'"),
                    advice.getOrDefault(matcher.group(1), ""),
                    commands.getOrDefault(matcher.group(1), "")));
        }
        return rules;
    }

    /** Returns the names of the alerts for which this rule sends one page; empty if it has a condition of its own. */
    List<String> summarisedAlerts() {
        final Matcher matcher = OTHER_ALERTS.matcher(expression);
        return matcher.find() ? List.of(matcher.group(1).split("\\|")) : List.of();
    }

    private static String find(final String text, final String pattern) {
        final Matcher matcher = Pattern.compile(pattern).matcher(text);
        return matcher.find() ? matcher.group(1).strip() : "";
    }

    private static Duration time(final String text) {
        final Matcher matcher = TIME.matcher(text);
        if (!matcher.matches()) {
            return Duration.ZERO;
        }
        final long number = Long.parseLong(matcher.group(1));
        return matcher.group(2).equals("s") ? Duration.ofSeconds(number) : Duration.ofMinutes(number);
    }

    static String resource(final String name) {
        try (InputStream in = AlarmRule.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
