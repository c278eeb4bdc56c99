package io.unidatum.exchange.runtime.verdict;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prints a drill's progress messages and machine-readable figures. Thread safe. */
public final class DrillConsole {
    private final String drill;
    private final Consumer<String> out;
    private final long startNs = System.nanoTime();
    private final StringBuilder transcript = new StringBuilder();

    /** Creates a console that prints to standard output. */
    public DrillConsole(final String drill) {
        this(drill, System.out::println);
    }

    public DrillConsole(final String drill, final Consumer<String> out) {
        this.drill = drill;
        this.out = out;
    }

    /** Returns a figure's digits, or "unknown" if it was not established. */
    public static String text(final OptionalLong figure) {
        return figure.isPresent() ? Long.toString(figure.getAsLong()) : "unknown";
    }

    /** Prints a line with the seconds since the drill began. */
    public void line(final String text) {
        final double seconds = (System.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1);
        plain(String.format(Locale.ROOT, "%7.1f s  %s", seconds, text));
    }

    public synchronized void plain(final String text) {
        out.accept(text);
        transcript.append(text).append('\n');
    }

    public void figure(final String name, final long value, final String unit) {
        figure(name, OptionalLong.of(value), unit);
    }

    /** Prints a figure, which is "unknown" if the value is empty. */
    public void figure(final String name, final OptionalLong value, final String unit) {
        plain("FIGURE drill." + drill + "." + name + " " + text(value) + " " + unit);
    }

    /** Prints the verdict and returns its outcome. */
    public DrillOutcome verdict(final Verdict verdict, final String ifPassed) {
        plain("\n" + verdict + "\n");
        conclude(verdict.outcome(), ifPassed);
        figure("violations", verdict.violationCount(), "violations");
        return verdict.outcome();
    }

    /** Prints the sentence that states an outcome. */
    public void conclude(final DrillOutcome outcome, final String ifPassed) {
        plain(
                switch (outcome) {
                    case PASSED -> ifPassed;
                    case UNKNOWN -> "THE RESULT IS UNKNOWN: not every check was completed.";
                    case FAILED -> "THE DRILL HAS FAILED.";
                });
    }

    /** Returns all output so far. */
    public synchronized String transcript() {
        return transcript.toString();
    }
}
