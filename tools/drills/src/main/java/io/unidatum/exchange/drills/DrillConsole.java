package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.judge.Verdict;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Prints a drill's progress messages and machine-readable figures. Thread safe. */
final class DrillConsole {
    private final String drill;
    private final long startNs = System.nanoTime();
    private final StringBuilder transcript = new StringBuilder();

    DrillConsole(final String drill) {
        this.drill = drill;
    }

    /** Prints a line with the seconds since the drill began. */
    void line(final String text) {
        final double seconds = (System.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1);
        plain(String.format(Locale.ROOT, "%7.1f s  %s", seconds, text));
    }

    synchronized void plain(final String text) {
        System.out.println(text);
        transcript.append(text).append('\n');
    }

    void figure(final String name, final long value, final String unit) {
        plain("FIGURE drill." + drill + "." + name + " " + value + " " + unit);
    }

    /** Prints the verdict and returns true if there were no violations. */
    boolean verdict(final Verdict verdict, final String ifClean) {
        plain("\n" + verdict + "\n");
        plain(verdict.isClean() ? ifClean : "THE DRILL HAS FAILED.");
        figure("violations", verdict.violations().size(), "violations");
        return verdict.isClean();
    }

    /** Returns all output so far. */
    synchronized String transcript() {
        return transcript.toString();
    }
}
