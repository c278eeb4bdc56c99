package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.runtime.task.Task;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A drill that repeatedly injects one kind of fault into an exchange under load, then verifies the results. */
final class FaultDrill {
    /** A factory of faults. */
    @FunctionalInterface
    interface FaultSource {
        /** Creates the next fault without injecting it. */
        Fault next(DrillTargets targets);

        /** Returns a source that cycles through the given sources. */
        static FaultSource inTurn(final FaultSource... kinds) {
            final AtomicInteger turn = new AtomicInteger();
            return targets -> kinds[turn.getAndIncrement() % kinds.length].next(targets);
        }
    }

    private static final long MAX_MINUTES = 30;

    private final String name;
    private final String description;
    private final FaultSource faults;
    private Map<String, String> settings = Map.of();
    private int rounds = 5;
    private Duration lasts = Duration.ofSeconds(3);
    private final Set<FaultInjectors.Part> needs = EnumSet.noneOf(FaultInjectors.Part.class);
    private boolean unnoticed;

    FaultDrill(final String name, final String description, final FaultSource faults) {
        this.name = name;
        this.description = description;
        this.faults = faults;
    }

    /** Sets the default number of faults, which DRILLS overrides. */
    FaultDrill rounds(final int count) {
        rounds = count;
        return this;
    }

    /** Sets how long each fault lasts. */
    FaultDrill lasts(final Duration time) {
        lasts = time;
        return this;
    }

    /** Sets the exchange's configuration. */
    FaultDrill settings(final Map<String, String> values) {
        settings = values;
        return this;
    }

    /** Adds a required fault injector. */
    FaultDrill needs(final FaultInjectors.Part part) {
        needs.add(part);
        return this;
    }

    /** Requires that no client sees an error. */
    FaultDrill unnoticed() {
        unnoticed = true;
        return this;
    }

    Task task() {
        return FaultDrills.drill(
                name,
                description,
                this::run,
                DrillSettings.lines(
                        "DRILLS      number of faults; default: " + rounds,
                        "MINUTES     no new fault begins after this time; default: " + MAX_MINUTES));
    }

    private int run(final String drill) throws Exception {
        final long count = DrillSettings.number("DRILLS", rounds, 1);
        final long minutes = DrillSettings.number("MINUTES", MAX_MINUTES, 1);
        final DrillRun run = new DrillRun(drill, settings);
        needs.forEach(run.injectors()::need);
        return run.run((session, targets) -> {
            session.warmUp();
            final long startNs = System.nanoTime();
            for (int i = 0; i < count && System.nanoTime() - startNs < TimeUnit.MINUTES.toNanos(minutes); i++) {
                session.awaitFullLoad();
                session.inject(faults.next(targets), lasts);
            }
            if (unnoticed) {
                session.verdict()
                        .check("no client saw an error", session.load().counts().errors());
            }
        });
    }
}
