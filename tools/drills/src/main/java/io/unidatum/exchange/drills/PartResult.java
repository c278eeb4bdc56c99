package io.unidatum.exchange.drills;

import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The result of one part of the release drill, and its row in the table.
 *
 * @param output everything that the part printed.
 */
record PartResult(String name, Status status, Duration time, String output) {
    private static final String ROW = "%-16s %-9s %6s %7s %7s %7s %7s %8s %10s %9s";

    static final String HEADER = ROW.formatted(
            "drill", "result", "time", "rate", "faults", "orders", "lost", "doubled", "median ms", "worst ms");

    enum Status {
        PASSED,
        FAILED,
        UNKNOWN,
        TIMED_OUT,
        NOT_RUN;

        static Status ofExitCode(final int code) {
            if (code == DrillOutcome.UNKNOWN.exitCode()) {
                return UNKNOWN;
            }
            return switch (code) {
                case 0 -> PASSED;
                case DrillRun.SKIPPED -> NOT_RUN;
                default -> FAILED;
            };
        }

        /** A drill that did not run to its verdict has shown nothing. */
        DrillOutcome outcome() {
            return switch (this) {
                case PASSED -> DrillOutcome.PASSED;
                case FAILED -> DrillOutcome.FAILED;
                case UNKNOWN, TIMED_OUT, NOT_RUN -> DrillOutcome.UNKNOWN;
            };
        }

        String label() {
            return this == PASSED ? "ok" : name().replace('_', ' ');
        }
    }

    boolean hasPassed() {
        return status == Status.PASSED;
    }

    String row() {
        return ROW.formatted(
                name,
                status.label(),
                String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart()),
                figure("rate"),
                figure("drills"),
                figure("acknowledged"),
                figure("lost"),
                figure("doubled"),
                figure("service_back_median_ms"),
                figure("service_back_worst_ms"));
    }

    /** The first check that failed or is unknown, or else the last line that is not part of a stack trace. */
    String reason() {
        final List<String> lines = output.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .map(String::strip)
                .toList();
        return lines.stream()
                .filter(line -> line.contains(status == Status.UNKNOWN ? "UNKNOWN " : "FAILED"))
                .findFirst()
                .orElse(lines.isEmpty() ? "no output" : lines.get(lines.size() - 1));
    }

    private String figure(final String figure) {
        final String prefix = "FIGURE drill." + name + "." + figure + " ";
        return output.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).split(" ")[0])
                .findFirst()
                .orElse(status.outcome() == DrillOutcome.UNKNOWN ? "unknown" : "-");
    }
}
