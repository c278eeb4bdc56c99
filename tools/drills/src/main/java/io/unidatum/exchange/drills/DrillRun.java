package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.LoadSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * One run of a drill, from nothing to its verdict: starts an exchange of its own, lets the drill do to it what it does,
 * and cleans up.
 */
final class DrillRun {
    /** What a drill does to a running exchange; returns whether the exchange kept its promises. */
    @FunctionalInterface
    interface Play {
        boolean run(DrillTargets targets, Path folder, Console console) throws Exception;
    }

    /** What a drill does while a load runs, which is judged afterwards. */
    @FunctionalInterface
    interface Body {
        void run(DrillSession session, DrillTargets targets) throws Exception;
    }

    /** Exit code of a drill that lacks what it needs. */
    static final int SKIPPED = 77;

    private static final int FAILED = 1;

    private final String name;
    private final Map<String, String> settings = new HashMap<>();
    private final Equipment equipment = new Equipment();
    private Consumer<RunningExchange> preparation = exchange -> {};
    private Consumer<RunningExchange> onStarted = exchange -> {};
    private Path launcher;
    private volatile RunningExchange running;

    DrillRun(final String name, final Map<String, String> settings) {
        this.name = name;
        this.settings.putAll(settings);
    }

    /** What the drill cannot do without, or does more with. */
    Equipment equipment() {
        return equipment;
    }

    /** Sets what is done to the exchange before it starts. */
    DrillRun prepare(final Consumer<RunningExchange> what) {
        preparation = what;
        return this;
    }

    /** Sets what is done once the exchange is ready, before any load. */
    DrillRun onStarted(final Consumer<RunningExchange> what) {
        onStarted = what;
        return this;
    }

    /** Has the exchange started from another distribution than the drill's own. */
    DrillRun startBy(final Path otherLauncher) {
        launcher = otherLauncher;
        return this;
    }

    /** Runs the drill and returns its exit code. */
    int play(final Play play) throws Exception {
        final Console console = new Console(name);
        final Optional<String> whyNot = equipment.whyNot(console);
        if (whyNot.isPresent()) {
            console.line("skipped: " + whyNot.get());
            return SKIPPED;
        }
        final long seed =
                DrillSettings.number("SEED", ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE), 0);
        try (DrillFolder folder = DrillFolder.create(name + "-drill");
                Equipment used = equipment) {
            // Disks first: who waits for one that stands still cannot be ended.
            final SignalCleanup cleanup = new SignalCleanup(equipment, this::endExchange, folder);
            try {
                settings.putAll(used.connect());
                return play(play, seed, folder.path(), console) ? 0 : FAILED;
            } finally {
                cleanup.cancel();
            }
        }
    }

    private boolean play(final Play play, final long seed, final Path folder, final Console console) throws Exception {
        try (RunningExchange exchange = new RunningExchange(
                launcher == null ? DrillSettings.launcher() : launcher, folder.resolve("data"), settings)) {
            running = exchange;
            equipment.place(exchange, folder, seed);
            preparation.accept(exchange);
            exchange.start();
            equipment.onStarted(exchange);
            onStarted.accept(exchange);
            console.line("the exchange runs: REST port " + exchange.ports().rest(0) + ", SEED=" + seed);
            return play.run(equipment.targets(exchange, seed), folder, console);
        }
    }

    private void endExchange() {
        if (running != null) {
            running.close();
        }
    }

    /** Runs the drill under load, judges everything, and returns its exit code. */
    int run(final Body body) throws Exception {
        // The judge reconciles at the end; before, it would only take the processor from the rest.
        settings.putIfAbsent("RECONCILE_INTERVAL_S", "0");
        return play((targets, folder, console) -> {
            final LoadSettings load = DrillSettings.load(name, targets.seed());
            try (DrillSession session = new DrillSession(targets.exchange(), load, folder, console)) {
                carryOut(body, session, targets);
                session.withCustody();
                session.judge();
                judgeTime(session);
                return Summary.print(name, session, console);
            }
        });
    }

    /** How long service may be away depends on the machine: it is a promise only where somebody says so. */
    private static void judgeTime(final DrillSession session) {
        final long limitMs = DrillSettings.number(DrillSettings.SERVICE_BACK_MS, 0, 0);
        if (limitMs > 0) {
            session.verdict()
                    .check(
                            "service was back within " + limitMs + " ms after each fault",
                            session.rounds().stream()
                                    .filter(round -> round.serviceBackMs() > limitMs)
                                    .map(round -> round.description() + ": " + round.serviceBackMs() + " ms")
                                    .toList());
        }
    }

    /** What stops a drill on its way is a violation like others, and the rest is judged all the same. */
    private static void carryOut(final Body body, final DrillSession session, final DrillTargets targets)
            throws Exception {
        try {
            body.run(session, targets);
            session.reach(DrillSettings.operations(session.rate()));
        } catch (final IllegalStateException ex) {
            session.verdict().check("the exchange is healthy again after each fault", List.of(ex.getMessage()));
        }
    }
}
