package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.judge.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reports the results of a drill under load as text, as machine-readable figures and as an HTML file. */
final class Summary {
    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8"><title>Drill %1$s</title></head>
            <body><h1>Drill %1$s: %2$s</h1><pre>%3$s</pre></body></html>
            """;

    private Summary() {}

    /** Prints the results, writes the report and returns true if there were no violations. */
    static boolean print(final String name, final DrillSession session, final DrillConsole console) throws IOException {
        final Verdict verdict = session.verdict();
        final List<Long> backMs =
                session.rounds().stream().map(Round::serviceBackMs).sorted().toList();
        final long acknowledged = session.load().acknowledgements().total();
        console.plain("\n" + backMs.size() + " faults under " + session.requestsPerSecond() + " requests/s; "
                + acknowledged + " orders acknowledged, " + verdict.lost() + " lost, " + verdict.doubled()
                + " doubled"
                + (backMs.isEmpty()
                        ? ""
                        : "; service back after " + median(backMs) + " ms at the median, " + worst(backMs)
                                + " ms at worst"));
        final boolean isClean = console.verdict(verdict, "Nothing was lost, nothing was doubled.");
        console.figure("drills", backMs.size(), "faults");
        if (!backMs.isEmpty()) {
            console.figure("service_back_median_ms", median(backMs), "ms");
            console.figure("service_back_worst_ms", worst(backMs), "ms");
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
        final Path file = DrillSettings.reportFile(name);
        Files.writeString(file, page(name, isClean, console.transcript()));
        console.plain("report: " + file);
        return isClean;
    }

    static String page(final String name, final boolean isClean, final String text) {
        return PAGE.formatted(
                name,
                isClean ? "nothing is wrong" : "FAILED",
                text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
    }

    private static long median(final List<Long> sorted) {
        final int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    private static long worst(final List<Long> sorted) {
        return sorted.get(sorted.size() - 1);
    }
}
