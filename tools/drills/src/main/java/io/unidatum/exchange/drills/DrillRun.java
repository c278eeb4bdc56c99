package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.LoadSettings;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** One run of a drill: starts a dedicated exchange, runs the scenario against it and cleans up. */
final class DrillRun {
    /** A drill's actions on a running exchange. Returns the outcome of its checks. */
    @FunctionalInterface
    interface Play {
        DrillOutcome run(DrillTargets targets, Path folder, DrillConsole console) throws Exception;
    }

    /** A drill's actions under the standard load, whose history is verified afterwards. */
    @FunctionalInterface
    interface Body {
        void run(DrillSession session, DrillTargets targets) throws Exception;
    }

    /** The exit code of a drill whose prerequisites are missing. */
    static final int SKIPPED = 77;

    private final String name;
    private final Map<String, String> settings = new HashMap<>();
    private final FaultInjectors injectors = new FaultInjectors();
    private Consumer<RunningExchange> preparation = exchange -> {};
    private Consumer<RunningExchange> onStarted = exchange -> {};
    private Path launcher;
    private volatile RunningExchange running;

    DrillRun(final String name, final Map<String, String> settings) {
        this.name = name;
        this.settings.putAll(settings);
    }

    /** Returns the drill's required and optional fault injectors. */
    FaultInjectors injectors() {
        return injectors;
    }

    /** Sets an action to run before the exchange starts. */
    DrillRun prepare(final Consumer<RunningExchange> what) {
        preparation = what;
        return this;
    }

    /** Sets an action to run once the exchange is ready, before the load starts. */
    DrillRun onStarted(final Consumer<RunningExchange> what) {
        onStarted = what;
        return this;
    }

    /** Starts the exchange with the launcher of a different distribution. */
    DrillRun startBy(final Path otherLauncher) {
        launcher = otherLauncher;
        return this;
    }

    /** Runs the drill and returns its exit code. */
    int play(final Play play) throws Exception {
        final DrillConsole console = new DrillConsole(name);
        final Optional<String> unavailableReason = injectors.unavailableReason(console);
        if (unavailableReason.isPresent()) {
            console.line("skipped: " + unavailableReason.get());
            return SKIPPED;
        }
        final long seed =
                DrillSettings.number("SEED", ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE), 0);
        try (DrillFolder folder = DrillFolder.create(name + "-drill");
                FaultInjectors used = injectors) {
            // Release the disks first: a process blocked on a frozen disk cannot be killed.
            final SignalCleanup cleanup = new SignalCleanup(injectors, this::endExchange, folder);
            try {
                settings.putAll(used.connect());
                return play(play, seed, folder.path(), console).exitCode();
            } finally {
                cleanup.cancel();
            }
        }
    }

    private DrillOutcome play(final Play play, final long seed, final Path folder, final DrillConsole console)
            throws Exception {
        try (RunningExchange exchange = new RunningExchange(
                launcher == null ? DrillSettings.launcher() : launcher, folder.resolve("data"), settings)) {
            running = exchange;
            injectors.place(exchange, folder, seed);
            preparation.accept(exchange);
            exchange.start();
            injectors.onStarted(exchange);
            onStarted.accept(exchange);
            console.line("the exchange runs: REST port " + exchange.ports().rest(0) + ", SEED=" + seed);
            return play.run(injectors.targets(exchange, seed), folder, console);
        } catch (final IOException | UncheckedIOException | SQLException | IllegalStateException ex) {
            LoggerFactory.getLogger(DrillRun.class).error("the drill was aborted", ex);
            return Summary.printUnjudged(name, ex, console);
        }
    }

    private void endExchange() {
        if (running != null) {
            running.close();
        }
    }

    /** Runs the drill under load, verifies the results and returns the exit code. */
    int run(final Body body) throws Exception {
        // Disable periodic reconciliation, which would only compete for CPU time. The final verification runs one.
        settings.putIfAbsent("RECONCILE_INTERVAL_S", "0");
        return play((targets, folder, console) -> {
            final LoadSettings load = DrillSettings.load(name, targets.seed());
            try (DrillSession session = new DrillSession(targets.exchange(), load, folder, console)) {
                execute(body, session, targets);
                session.withCustody();
                session.judge();
                judgeTime(session);
                return Summary.print(name, session, console);
            }
        });
    }

    /** Checks outage durations only if SERVICE_BACK_MS is set, because they depend on the machine. */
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

    /** Runs the drill's body. An abort is recorded as a violation, so that the remaining checks still run. */
    private static void execute(final Body body, final DrillSession session, final DrillTargets targets)
            throws Exception {
        try {
            body.run(session, targets);
            session.reach(DrillSettings.operations(session.rate()));
        } catch (final IllegalStateException ex) {
            session.abort(ex.getMessage());
        }
    }
}
