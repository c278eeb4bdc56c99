package io.unidatum.exchange.drills;

import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.ReportPage;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/** Reports the results of a drill as text, as machine-readable figures and as an HTML file. */
final class Summary {
    private Summary() {}

    /** Prints the results of a drill under load, and writes its report. */
    static DrillOutcome print(final String name, final DrillSession session, final DrillConsole console)
            throws IOException {
        final Verdict verdict = session.verdict();
        final List<Long> backMs =
                session.rounds().stream().map(Round::serviceBackMs).sorted().toList();
        // A fault without a recovery has no time, and the others' times would understate the worst.
        final boolean isTimed = !backMs.isEmpty() && !session.isAborted();
        final boolean hasFaults = !backMs.isEmpty() || session.isAborted();
        final OptionalLong medianMs = isTimed ? OptionalLong.of(median(backMs)) : OptionalLong.empty();
        final OptionalLong worstMs = isTimed ? OptionalLong.of(Collections.max(backMs)) : OptionalLong.empty();
        final long acknowledged = session.load().acknowledgements().total();
        console.plain("\n" + backMs.size() + " faults under " + session.requestsPerSecond() + " requests/s; "
                + acknowledged + " orders acknowledged, " + DrillConsole.text(verdict.lost()) + " lost, "
                + DrillConsole.text(verdict.doubled()) + " doubled"
                + (hasFaults
                        ? "; service back after " + DrillConsole.text(medianMs) + " ms at the median, "
                                + DrillConsole.text(worstMs) + " ms at worst"
                        : ""));
        final DrillOutcome outcome = console.verdict(verdict, "Nothing was lost, nothing was doubled.");
        console.figure("drills", backMs.size(), "faults");
        if (hasFaults) {
            console.figure("service_back_median_ms", medianMs, "ms");
            console.figure("service_back_worst_ms", worstMs, "ms");
        }
        session.figures().forEach(figure -> console.figure(figure.name(), figure.value(), figure.unit()));
        console.figure("rate", session.rate(), "requests/s");
        console.figure("requests", session.load().counts().requests(), "requests");
        console.figure("requests_per_second", session.requestsPerSecond(), "requests/s");
        if (session.requestsPerSecondBefore() > 0) {
            console.figure("requests_per_second_before_faults", session.requestsPerSecondBefore(), "requests/s");
        }
        console.figure("acknowledged", acknowledged, "orders");
        console.figure("lost", verdict.lost(), "facts");
        console.figure("doubled", verdict.doubled(), "facts");
        writeReport(name, outcome, console);
        return outcome;
    }

    /** Reports a drill that ended before its verdict. The report replaces that of an earlier run. */
    static DrillOutcome printUnjudged(final String name, final Exception cause, final DrillConsole console)
            throws IOException {
        final Verdict verdict = new Verdict();
        verdict.unknown("the drill has reached its verdict", cause.toString());
        final DrillOutcome outcome = console.verdict(verdict, "");
        console.figure("lost", verdict.lost(), "facts");
        console.figure("doubled", verdict.doubled(), "facts");
        writeReport(name, outcome, console);
        return outcome;
    }

    /** Prints the figures and the conclusion of a series of drills, and returns the worst outcome. */
    static DrillOutcome printParts(final List<PartResult.Status> statuses, final DrillConsole console) {
        final List<DrillOutcome> outcomes =
                statuses.stream().map(PartResult.Status::outcome).toList();
        console.figure("drills", outcomes.size(), "drills");
        console.figure("failed", Collections.frequency(outcomes, DrillOutcome.FAILED), "drills");
        console.figure("unknown", Collections.frequency(outcomes, DrillOutcome.UNKNOWN), "drills");
        final DrillOutcome worst = outcomes.stream().reduce(DrillOutcome.PASSED, DrillOutcome::and);
        console.conclude(worst, "Every drill in the table has passed.");
        return worst;
    }

    private static void writeReport(final String name, final DrillOutcome outcome, final DrillConsole console)
            throws IOException {
        final Path file = DrillSettings.reportFile(name);
        final ReportPage page = new ReportPage(name, outcome).section("Log", console.transcript());
        Files.writeString(file, page.html());
        console.plain("report: " + file);
    }

    private static long median(final List<Long> sorted) {
        final int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
