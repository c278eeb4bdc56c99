package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Measures the clients' outages, one window for each fault, and finally audits their accounts. Not thread safe. */
final class Probe {
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);
    /** The ledger, FIX reports and webhooks follow the last operations with a delay. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(1);

    private static final long AUDIT_PAUSE_MS = 3_000;

    private final Clients clients;
    private String window;
    private int logonsBefore;

    Probe(final Clients clients) {
        this.clients = clients;
    }

    /** Starts the clients, and waits until every function has succeeded. */
    void start() {
        clients.loops().forEach(ActivityLoop::start);
        awaitSuccess(clients.loops());
    }

    void begin(final String name) throws IOException {
        window = name;
        logonsBefore = clients.logons();
        clients.loops().forEach(loop -> loop.meter().beginWindow());
    }

    /** Waits until all functions but the given ones work, and returns the window's figures. */
    String end(final List<String> excepted) throws IOException {
        if (window == null) {
            throw new IllegalStateException("no window has begun");
        }
        final List<ActivityLoop> required = clients.loops().stream()
                .filter(loop -> !excepted.contains(loop.name()))
                .toList();
        awaitSuccess(required);
        final StringBuilder figures = new StringBuilder();
        for (final ActivityLoop loop : required) {
            figures.append(
                    figure(window + "." + loop.name(), loop.meter().outage().toMillis(), "ms"));
        }
        return figures + figure(window + ".dropped_sessions", clients.logons() - logonsBefore, "sessions");
    }

    /**
     * Stops the clients and returns the audit's report.
     *
     * @throws IllegalStateException with that report if a check has failed.
     */
    String finish() throws Exception {
        clients.loops().forEach(ActivityLoop::stop);
        awaitAll(clients.loops(), ActivityLoop::hasStopped);
        final long deadlineNs = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        Verdict verdict = clients.audit();
        while (!verdict.isClean() && System.nanoTime() - deadlineNs < 0) {
            Thread.sleep(AUDIT_PAUSE_MS);
            verdict = clients.audit();
        }
        final StringBuilder report = new StringBuilder(verdict + "\n");
        for (final ActivityLoop loop : clients.loops()) {
            report.append(figure("completed." + loop.name(), loop.meter().successes(), "operations"));
        }
        report.append(figure("violations", DrillConsole.text(verdict.violationCount()), "violations"));
        if (!verdict.isClean()) {
            throw new IllegalStateException("the audit has failed:\n" + report);
        }
        return report.toString();
    }

    /** Waits for operations that begin after this call, since an earlier one may have preceded the fault. */
    private static void awaitSuccess(final List<ActivityLoop> loops) {
        final Map<ActivityLoop, Long> earlier = new HashMap<>();
        loops.forEach(loop -> earlier.put(loop, loop.meter().attempts()));
        awaitAll(loops, loop -> loop.meter().hasSucceededAfter(earlier.get(loop)));
    }

    private static void awaitAll(final List<ActivityLoop> loops, final Predicate<ActivityLoop> condition) {
        try {
            Await.until("every function completes an operation", RECOVERY_TIMEOUT, () -> loops.stream()
                    .allMatch(condition));
        } catch (final IllegalStateException ex) {
            final String failures = loops.stream()
                    .filter(condition.negate())
                    .map(loop -> "\n" + loop.name() + " is down; last failure: " + loop.lastFailure())
                    .collect(Collectors.joining());
            throw new IllegalStateException(ex.getMessage() + failures, ex);
        }
    }

    private static String figure(final String name, final Object value, final String unit) {
        return "FIGURE probe." + name + " " + value + " " + unit + "\n";
    }
}
