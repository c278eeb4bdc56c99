package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.ReportPage;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Presents a live drill's result, on the console and as a page for an auditor.
 *
 * @param build the version of the drill's own command.
 * @param fault the operator's command, or null.
 */
record LiveReport(String build, String fault, Instant started, Timeline timeline, DrillConsole console) {
    private static final String UNKNOWN = "unknown";

    /** Returns the page that stands until the drill has ended, and remains if its process is killed. */
    String unfinishedPage() {
        return new ReportPage(LiveDrillCommand.NAME, DrillOutcome.UNKNOWN)
                .section("The drill has not ended", "It was started at " + started + " by " + build + ".")
                .html();
    }

    void print(final LiveResult result) {
        final Verdict verdict = result.verdict();
        console.verdict(verdict, "Nothing was lost, nothing was doubled.");
        console.figure("acknowledged", result.acknowledged(), "orders");
        console.figure("lost", verdict.lost(), "orders");
        console.figure("doubled", verdict.doubled(), "orders");
        console.figure("longest_gap_ms", result.gapMs(), "ms");
    }

    /** Returns the page, whose log is the console's output so far. */
    String page(final LiveResult result, final Instant ended) {
        return new ReportPage(LiveDrillCommand.NAME, result.verdict().outcome())
                .table(facts(result, ended))
                .section("Checks", result.verdict().toString())
                .section("Changes of state", result.faultBegan() == null ? "" : String.join("\n", timeline.changes()))
                .section("Log", console.transcript())
                .section("Probes", lines(result.probes().stream().map(LiveReport::describe)))
                .html();
    }

    private Map<String, String> facts(final LiveResult result, final Instant ended) {
        final Stream<String> builds =
                timeline.versions().entrySet().stream().map(part -> part.getKey() + ": " + part.getValue());
        final Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Build", lines(Stream.concat(builds, Stream.of("drill: " + build))));
        facts.put("Operator", System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name")));
        facts.put("Started", started.toString());
        facts.put("Fault", fault == null ? "by hand" : fault);
        facts.put("Fault requested", Objects.toString(result.faultBegan(), "never"));
        facts.put("Ended", ended.toString());
        facts.put("Leaders", lines(timeline.leaders().stream().map(LiveReport::describe)));
        facts.put("Longest gap in service", gap(result));
        facts.put(
                "Probes",
                result.market().describe() + " by account " + Long.toUnsignedString(result.account()) + ", "
                        + Probes.PER_SECOND + " a second, each valid for " + Probes.LIFETIME.toSeconds() + " s");
        facts.put("Sent", Integer.toString(result.probes().size()));
        facts.put("Acknowledged", Long.toString(result.acknowledged()));
        facts.put("Lost", DrillConsole.text(result.verdict().lost()));
        facts.put("Doubled", DrillConsole.text(result.verdict().doubled()));
        return facts;
    }

    private static String gap(final LiveResult result) {
        if (result.gap() == null) {
            return UNKNOWN;
        }
        return result.gap().ms() + " ms between two acknowledgements, from "
                + result.faultBegan().plusMillis(result.gap().afterMs());
    }

    private static String describe(final Timeline.Leadership leadership) {
        return "term " + leadership.term() + ": node " + leadership.memberId() + ", first seen at " + leadership.seen();
    }

    private static String describe(final Probe probe) {
        return probe.sent() + " " + probe.clientOrderId() + " "
                + (probe.isAcknowledged() ? "order " + probe.orderId() : "not acknowledged");
    }

    private static String lines(final Stream<String> lines) {
        return lines.collect(Collectors.joining("\n"));
    }
}
