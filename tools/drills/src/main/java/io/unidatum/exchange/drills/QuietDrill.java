package io.unidatum.exchange.drills;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Runs the exchange under load without faults and counts spurious elections. */
final class QuietDrill {
    static final long MINUTES = 30;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private QuietDrill() {}

    static int run(final String name) throws Exception {
        final long minutes = DrillSettings.number("MINUTES", MINUTES, 1);
        // Take the baseline before the load starts, so that elections during the initial rate search are counted too.
        final AtomicLong atStart = new AtomicLong();
        final DrillRun run = new DrillRun(name, Map.of());
        run.onStarted(exchange -> atStart.set(exchange.cluster().elections()));
        return run.run((session, targets) -> {
            final long before = atStart.get();
            final long startNs = System.nanoTime();
            long elections = before;
            while (System.nanoTime() - startNs < Duration.ofMinutes(minutes).toNanos()) {
                session.quiet(POLL_INTERVAL);
                final long now = targets.exchange().cluster().elections();
                if (now > elections) {
                    session.note("a spurious election, counted by " + (now - elections) + " nodes");
                    elections = now;
                }
            }
            session.figure("elections", elections - before, "elections");
            session.verdict()
                    .check(
                            "no election in " + minutes + " minutes without a fault",
                            elections == before,
                            (elections - before) + " times a node took part in one");
        });
    }
}
