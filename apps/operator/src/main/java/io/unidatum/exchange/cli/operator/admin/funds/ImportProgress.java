package io.unidatum.exchange.cli.operator.admin.funds;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** How many payments of a running import have been sent. Both counts are 0 if no import is running. */
public record ImportProgress(int done, int total) {
    public static final ImportProgress IDLE = new ImportProgress(0, 0);

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** Returns a listener that prints a line about once a second, so that a short import prints none. */
    static Consumer<ImportProgress> printer(final PrintWriter out) {
        final AtomicLong printedNs = new AtomicLong(System.nanoTime());
        return progress -> {
            if (progress.total() > 0 && System.nanoTime() - printedNs.get() >= INTERVAL_NS) {
                printedNs.set(System.nanoTime());
                out.println("Sent " + progress.done() + " of " + progress.total() + " payments");
                out.flush();
            }
        };
    }
}
