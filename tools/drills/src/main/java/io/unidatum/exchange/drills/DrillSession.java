package io.unidatum.exchange.drills;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.history.HistoryFile;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.judge.CancelOnDisconnectClients;
import io.unidatum.exchange.drills.judge.CustodyJudge;
import io.unidatum.exchange.drills.judge.FeedWitness;
import io.unidatum.exchange.drills.judge.HistoryJudge;
import io.unidatum.exchange.drills.judge.LiveJudge;
import io.unidatum.exchange.drills.judge.MakerJudge;
import io.unidatum.exchange.drills.load.FullLoad;
import io.unidatum.exchange.drills.load.LoadSettings;
import io.unidatum.exchange.drills.load.MakerRecord;
import io.unidatum.exchange.drills.load.Makers;
import io.unidatum.exchange.drills.load.RacingLoad;
import io.unidatum.exchange.runtime.verdict.Acknowledgements;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A running exchange under load. Faults are injected one at a time, and each is healed before the next. At the end, the
 * load stops and the results are verified. Not thread safe.
 */
public final class DrillSession implements AutoCloseable {
    /** One step of the final verification. */
    @FunctionalInterface
    private interface Step {
        void run() throws IOException, SQLException;
    }

    /** A machine-readable result. */
    record Figure(String name, long value, String unit) {}

    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    /** The maximum wait for the load to reach its full rate before a fault. */
    private static final Duration FULL_LOAD = Duration.ofSeconds(10);

    private static final int ORDERS_BETWEEN = 100;
    private static final long WARM_UP_REQUESTS = 3_000;
    private static final long MAX_WARM_UP_S = 15;

    private final RunningExchange exchange;
    private final DrillConsole console;
    private final RacingLoad load;
    private final Makers makers;
    private final FullLoad fullLoad;
    private final FeedWitness feed;
    private final LiveJudge live;
    private final CancelOnDisconnectClients guarded;
    private final Path folder;
    private final List<Round> rounds = new ArrayList<>();
    private final List<Figure> figures = new ArrayList<>();
    private final Verdict verdict = new Verdict();
    private long startNs;
    private long requestsBeforeStart;
    private long requestsPerSecond;
    private boolean judgesCustody;
    private boolean isAborted;

    /** Starts the load on the exchange. */
    DrillSession(
            final RunningExchange exchange, final LoadSettings settings, final Path folder, final DrillConsole console)
            throws IOException {
        this.exchange = exchange;
        this.folder = folder;
        this.console = console;
        load = new RacingLoad(exchange, settings, history());
        feed = new FeedWitness(exchange, TIMEOUT);
        live = new LiveJudge(exchange, TIMEOUT);
        guarded = new CancelOnDisconnectClients(exchange);
        makers = new Makers(exchange, settings);
        load.start();
        console.line(load.description());
        fullLoad = new FullLoad(load);
        requestsBeforeStart = load.counts().requests();
        startNs = System.nanoTime();
    }

    /** Starts the load on the exchange, and reports progress on standard output. */
    public static DrillSession begin(final RunningExchange exchange, final LoadSettings settings, final Path folder)
            throws IOException {
        return new DrillSession(exchange, settings, folder, new DrillConsole("session"));
    }

    /** Injects a fault, heals it after the given duration, and waits until the exchange is healthy. */
    public void inject(final Fault fault, final Duration lasts) {
        awaitOrders();
        final int inFlight = load.counts().inFlight();
        load.acknowledgements().clear();
        final long beginNs = System.nanoTime();
        final long healNs;
        try {
            fault.begin();
            rest(lasts, beginNs);
            fault.check(verdict);
        } finally {
            healNs = System.nanoTime();
            fault.heal();
        }
        awaitHealthy(fault.description());
        final long wellNs = System.nanoTime();
        awaitOrders();
        final long goneNs = fault.stopsService() ? healNs : beginNs;
        final Acknowledgements.Gap gap = load.acknowledgements().longestGap(goneNs);
        final Round round =
                new Round(fault.description(), gap.ms(), inFlight, TimeUnit.NANOSECONDS.toMillis(wellNs - healNs));
        rounds.add(round);
        console.line(rounds.size() + ". " + round.description() + ": " + inFlight
                + " requests in flight, longest gap in service "
                + gap.ms() + " ms, from " + gap.afterMs() + " ms after "
                + (fault.stopsService() ? "it was healed" : "it")
                + ", all healthy "
                + round.healedMs() + " ms after it was healed");
        feed.awaitUpdates(fault.description());
        live.awaitLive(fault.description());
        guarded.check(fault.description(), fault.endsSessions());
        fault.checkHealed(verdict);
    }

    /** Waits a limited time for the load to reach its target rate before the next fault. */
    void awaitFullLoad() {
        fullLoad.await(FULL_LOAD);
    }

    /** Includes on-chain DeCoin custody in the final verification. */
    public void withCustody() {
        judgesCustody = true;
    }

    /** Records that the faults were cut short, because the exchange did not recover. */
    void abort(final String reason) {
        isAborted = true;
        verdict.check("the exchange is healthy again after each fault", List.of(reason));
    }

    boolean isAborted() {
        return isAborted;
    }

    /** Prints a progress message. */
    void note(final String text) {
        console.line(text);
    }

    /** Adds a drill-specific figure. */
    void figure(final String figure, final long value, final String unit) {
        figures.add(new Figure(figure, value, unit));
    }

    /** Returns the drill-specific figures in insertion order. */
    List<Figure> figures() {
        return List.copyOf(figures);
    }

    /** Waits for the given time while the load continues. */
    public void quiet(final Duration time) {
        rest(time, System.nanoTime());
    }

    /** Waits until the load has sent the given total number of requests. */
    void reach(final long requests) {
        Await.until(
                "the load has sent " + requests + " requests",
                Duration.ofHours(1),
                () -> load.counts().requests() >= requests);
    }

    /**
     * Runs the load without a fault for a while. These requests do not count towards the achieved rate, because code
     * that runs for the first time is slow.
     */
    void warmUp() {
        reach(Math.min(WARM_UP_REQUESTS, MAX_WARM_UP_S * rate()));
        requestsBeforeStart = load.counts().requests();
        startNs = System.nanoTime();
    }

    /** Returns the load's target rate in requests per second, whether configured or chosen by measurement. */
    int rate() {
        return load.settings().rate();
    }

    /** Returns the achieved request rate, excluding warm-up, or 0 if the load has not stopped yet. */
    long requestsPerSecond() {
        return requestsPerSecond;
    }

    /** Returns the lowest rate measured just before a fault, in requests per second, or 0 if none was measured. */
    long requestsPerSecondBefore() {
        return fullLoad.lowest();
    }

    public RacingLoad load() {
        return load;
    }

    /** Returns one result for each fault injected so far. */
    List<Round> rounds() {
        return List.copyOf(rounds);
    }

    /** Returns the verdict, to which a drill may add its own checks. */
    public Verdict verdict() {
        return verdict;
    }

    /**
     * Stops the load, waits for outstanding responses and runs all checks. A check that cannot complete, because a
     * component is down or never converges, is recorded as unknown and does not prevent the others.
     */
    public Verdict judge() {
        load.stop();
        makers.stop();
        requestsPerSecond =
                Math.round((load.counts().requests() - requestsBeforeStart) * 1e9 / (System.nanoTime() - startNs));
        require("every request has an answer", () -> load.awaitResponses(TIMEOUT));
        console.line("the load has stopped after " + requestsPerSecond + " requests/s: " + load.counts());
        require("the exchange is healthy after the load", () -> awaitHealthy("the load"));
        final List<MakerRecord> records = makers.finish(TIMEOUT);
        step("orders of logical connections can be judged", () -> guarded.judge(verdict));
        step("the history can be judged", () -> {
            final List<Operation> operations = HistoryFile.read(history());
            final List<Integer> gateways = IntStream.range(0, exchange.copies("GATEWAYS"))
                    .mapToObj(exchange.ports()::rest)
                    .toList();
            final Journal journal = new HistoryJudge(exchange, TIMEOUT).judge(operations, gateways, verdict);
            records.forEach(maker -> MakerJudge.judge(maker, journal, verdict));
        });
        // Check custody only after the ledger has caught up; before that, settlement could falsely appear idle.
        if (judgesCustody) {
            step("custody can be judged", () -> new CustodyJudge(exchange, TIMEOUT).judge(verdict));
        }
        step("WebSocket subscribers can be judged", () -> feed.judge(verdict));
        verdict.note(load.counts().requests() + " requests, " + requestsPerSecond
                + " a second, outages and restarts included");
        verdict.note(fullLoad.describe());
        live.note(verdict);
        return verdict;
    }

    /** Waits for something that the exchange promises, so a timeout is a violation. */
    private void require(final String promise, final Step wait) {
        try {
            wait.run();
        } catch (final RuntimeException ex) {
            verdict.check(promise, List.of(String.valueOf(ex.getMessage())));
        } catch (final IOException | SQLException ex) {
            verdict.unknown(promise, String.valueOf(ex.getMessage()));
        }
    }

    private void step(final String name, final Step step) {
        try {
            step.run();
        } catch (final IOException | SQLException | RuntimeException ex) {
            verdict.unknown(name, String.valueOf(ex.getMessage()));
        }
    }

    private Path history() {
        return folder.resolve("history.jsonl");
    }

    @Override
    public void close() {
        feed.close();
        guarded.close();
        makers.close();
        load.close();
    }

    void awaitHealthy(final String after) {
        try {
            Await.until("healthy after " + after, TIMEOUT, () -> health().allMatch(
                            response -> "healthy".equals(response.path("status").asText())));
        } catch (final IllegalStateException ex) {
            throw new IllegalStateException(ex.getMessage() + "; the gateways say " + health().toList(), ex);
        }
        exchange.cluster().awaitWhole(TIMEOUT);
    }

    /** Returns the health reported by every gateway, because later checks may query any of them. */
    private Stream<JsonNode> health() {
        return IntStream.range(0, exchange.copies("GATEWAYS")).mapToObj(exchange::health);
    }

    /**
     * Waits until new orders are acknowledged. The required count exceeds the requests now in flight, so responses to
     * earlier requests cannot satisfy it.
     */
    void awaitOrders() {
        final int inFlight = load.counts().inFlight();
        final int goal = load.acknowledgements().count() + inFlight + Math.min(ORDERS_BETWEEN, rate());
        Await.until(
                "orders are acknowledged; " + load.counts(),
                TIMEOUT,
                () -> load.acknowledgements().count() >= goal);
    }

    private static void rest(final Duration time, final long sinceNs) {
        long leftNs = time.toNanos();
        while (leftNs > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(leftNs);
            leftNs = time.toNanos() - (System.nanoTime() - sinceNs);
        }
    }
}
