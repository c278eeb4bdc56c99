package io.unidatum.exchange.drills;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.judge.ReconciliationJudge;
import io.unidatum.exchange.drills.mishap.MishapRun;
import io.unidatum.exchange.drills.mishap.Mishaps;
import io.unidatum.exchange.drills.mishap.Reconciliations;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The first part of {@code chains}. All mishaps strike at once, while requests fail at random and custody's processes
 * are killed and take over from each other. Once those faults end, the customers must be served without an operator.
 */
final class MishapsDrill implements AutoCloseable {
    private static final long TICK_S = 2;
    private static final Duration SETTLED = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofSeconds(2);

    /** A pause takes two runs, and the one under way may have begun too early. */
    private static final int RUNS_FOR_A_PAUSE = 3;

    private final RunningExchange exchange;
    private final DrillConsole console;
    private final Random random;
    private final CustodyFaults faults;
    private final Mishaps mishaps = new Mishaps();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();
    private final Verdict verdict = new Verdict();
    private List<MishapRun> runs = List.of();

    MishapsDrill(final DrillTargets targets, final DrillConsole console) {
        exchange = targets.exchange();
        this.console = console;
        random = targets.random();
        faults = new CustodyFaults(exchange, console);
    }

    /** Runs the named mishaps, and returns true if all checks passed. */
    DrillOutcome run(final List<String> names, final int errorPercent)
            throws IOException, InterruptedException, SQLException {
        runs = mishaps.start(exchange, names);
        install();
        each("is prepared", MishapRun::prepare).join();
        final long seed = random.nextLong();
        final CompletableFuture<Void> struck =
                each("has struck", run -> run.strike(errorPercent, seed + runs.indexOf(run)));
        failProcesses();
        struck.join();
        for (final MishapRun run : runs) {
            run.end();
        }
        console.line("the faults have ended");
        return judge();
    }

    @Override
    public void close() {
        miner.shutdownNow();
        threads.shutdownNow();
        mishaps.close();
    }

    private void install() throws IOException {
        final ObjectMapper mapper = new ObjectMapper();
        final ArrayNode networks =
                (ArrayNode) mapper.readTree(exchange.networksFile().toFile());
        runs.forEach(run -> run.install(networks));
        mapper.writeValue(exchange.networksFile().toFile(), networks);
        miner.scheduleWithFixedDelay(this::tick, 0, TICK_S, TimeUnit.SECONDS);
        faults.killAll();
    }

    private void tick() {
        for (final MishapRun run : runs) {
            try {
                run.tick();
            } catch (final IOException | RuntimeException ex) {
                console.line(run.name() + " has made no block: " + ex);
            }
        }
    }

    /** Starts a step of every mishap, each on a thread of its own. */
    private CompletableFuture<Void> each(final String outcome, final Consumer<MishapRun> step) {
        return CompletableFuture.allOf(runs.stream()
                .map(run -> CompletableFuture.runAsync(() -> step.accept(run), threads)
                        .thenRun(() -> console.line(run.name() + " " + outcome)))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void failProcesses() throws InterruptedException {
        final List<Runnable> all = new ArrayList<>(List.<Runnable>of(
                faults::takeOver, faults::takeOver, faults::killActiveAdapter, faults::killVault, faults::killAll));
        Collections.shuffle(all, random);
        final List<String> wrong = new ArrayList<>();
        for (final Runnable fault : all) {
            TimeUnit.SECONDS.sleep(10 + random.nextInt(15));
            wrong.addAll(failure(fault));
        }
        verdict.check("the adapters and the vault come back after each fault", wrong);
    }

    private DrillOutcome judge() throws IOException, InterruptedException, SQLException {
        final long beganNs = System.nanoTime();
        // After a timeout, each mishap's own check says what is missing.
        final List<String> unsettled = awaitSettled();
        unsettled.forEach(console::line);
        final OptionalLong settledS = unsettled.isEmpty()
                ? OptionalLong.of(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs))
                : OptionalLong.empty();
        final List<String> unreconciled = new ArrayList<>(failure(this::awaitReconciliations));
        final List<String> failed = new ArrayList<>();
        for (final MishapRun run : runs) {
            if (!run.judge(verdict)) {
                failed.add(run.name());
            }
        }
        if (failed.isEmpty()) {
            verdict.check("refused payments that are mined at the end are booked", awaitSettled());
        }
        // Let the exchange read the blocks that thawed its wallets, and then Bitcoin's last one.
        unreconciled.addAll(failure(this::awaitReconciliations));
        miner.shutdown();
        miner.awaitTermination(SETTLED.toSeconds(), TimeUnit.SECONDS);
        verdict.check("the periodic reconciliations continue", unreconciled);
        new ReconciliationJudge(exchange).judge("wallets = ledger + reserve - costs", verdict);
        verdict.note(failed.isEmpty() ? "" : "to repeat those that failed: MISHAPS=" + String.join(",", failed));
        console.figure("mishaps", runs.size(), "mishaps");
        console.figure("mishaps_failed", failed.size(), "mishaps");
        console.figure("settled_after", settledS, "s");
        return console.verdict(verdict, "No mishap stopped an honest customer.");
    }

    private List<String> awaitSettled() {
        return failure(() -> Await.until("all customers are served", SETTLED, POLL, this::isSettled));
    }

    private boolean isSettled() throws IOException, SQLException {
        for (final MishapRun run : runs) {
            if (!run.isSettled()) {
                return false;
            }
        }
        return true;
    }

    private void awaitReconciliations() {
        new Reconciliations(exchange).await(RUNS_FOR_A_PAUSE, SETTLED);
    }

    /** Runs a step, and returns the message with which it fails, if it does. */
    private static List<String> failure(final Runnable step) {
        try {
            step.run();
            return List.of();
        } catch (final IllegalStateException ex) {
            return List.of(ex.getMessage());
        }
    }
}
