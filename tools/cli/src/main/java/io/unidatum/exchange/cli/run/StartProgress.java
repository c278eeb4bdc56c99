package io.unidatum.exchange.cli.run;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;

/** Reports which processes have become ready, and during a silence, what start-up is waiting for. Thread safe. */
final class StartProgress {
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final Set<String> awaited = new LinkedHashSet<>();
    private final int processes;
    private final Consumer<String> console;
    private final NanoClock clock;
    private final long beginNs;
    private long printedNs;
    private int ready;

    StartProgress(final int processes, final Consumer<String> console, final NanoClock clock) {
        this.processes = processes;
        this.console = console;
        this.clock = clock;
        beginNs = clock.nanoTime();
        printedNs = beginNs;
    }

    synchronized void onWaiting(final String what) {
        awaited.add(what);
    }

    synchronized void onReady(final String process) {
        awaited.remove(process);
        print(process, "ready", "  " + ++ready + " of " + processes);
    }

    /** Reports the end of a step that is not a process. */
    synchronized void onDone(final String what, final String state) {
        awaited.remove(what);
        print(what, state, "");
    }

    /** Prints what is awaited, unless a line was printed recently. */
    synchronized void remind() {
        if (!awaited.isEmpty() && clock.nanoTime() - printedNs >= SILENCE_NS) {
            printedNs = clock.nanoTime();
            console.accept("  waiting for " + String.join("; ", awaited));
        }
    }

    double elapsedSeconds() {
        return (clock.nanoTime() - beginNs) / 1e9;
    }

    private void print(final String what, final String state, final String count) {
        printedNs = clock.nanoTime();
        console.accept(String.format("  %-44s %-7s %5.1f s%s", what, state, elapsedSeconds(), count));
    }
}
