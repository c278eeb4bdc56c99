package io.unidatum.exchange.cli.run;

import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/** Prints the progress messages of {@code run}. Thread safe; every line is flushed. */
final class RunConsole {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final PrintWriter out;

    RunConsole(final PrintWriter out) {
        this.out = out;
    }

    synchronized void line(final String text) {
        out.println(text);
        out.flush();
    }

    /** Prints a timestamped line for an asynchronous event. */
    void event(final String text) {
        line(LocalTime.now().format(TIME) + " " + text);
    }
}
