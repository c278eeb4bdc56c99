package io.unidatum.exchange.drills.load;

import com.sun.management.OperatingSystemMXBean;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.history.HistoryRecorder;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.verdict.Acknowledgements;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An open-loop load in which several clients per account concurrently place, amend, cancel and read the same orders.
 * Requests are sent at a fixed rate without waiting for responses. In-doubt requests are retried with the same
 * idempotency key.
 */
public final class RacingLoad implements AutoCloseable {
    private static final long POLL_MS = 150;
    private static final long HEALTH_MS = 500;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final LoadSettings settings;
    private final List<LoadClient> clients = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private final Counts counts = new Counts();
    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final HistoryRecorder history;
    private final GatewayRestarts restarts;
    private final ScheduledExecutorService again = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledExecutorService pollers = Executors.newScheduledThreadPool(2);
    private final Thread pacer = new Thread(this::pace, "load");
    private volatile boolean running = true;

    /** The current rate in requests per second; 0 while the load is paused. */
    private volatile int rate;

    private volatile String reasonForRate = "as requested";

    /** Creates the load without starting it. */
    public RacingLoad(final RunningExchange exchange, final LoadSettings settings, final Path historyFile)
            throws IOException {
        this.settings = settings;
        rate = settings.rate();
        history = HistoryRecorder.create(historyFile);
        restarts = new GatewayRestarts(exchange);
        for (int i = 0; i < exchange.copies("GATEWAYS"); i++) {
            lines.add(new RestLine(
                    GatewayRestarts.name(i), exchange.host(), exchange.ports().rest(i)));
        }
        if (settings.binary()) {
            lines.add(new BinaryLine(exchange, settings));
        }
        final Attempts attempts = new Attempts(lines, restarts, counts, acknowledgements, history, again);
        int number = 0;
        for (int i = 0; i < settings.accounts(); i++) {
            final SharedOrders orders = new SharedOrders();
            for (int j = 0; j < settings.clientsPerAccount(); j++) {
                clients.add(new LoadClient(settings, number++, settings.firstAccount() + i, orders, attempts));
            }
        }
    }

    /** Starts the load. If the rate has to be measured, blocks until it has been chosen. */
    public void start() {
        pollers.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
        pollers.scheduleWithFixedDelay(restarts::pollStopping, HEALTH_MS, HEALTH_MS, TimeUnit.MILLISECONDS);
        pacer.setDaemon(true);
        pacer.start();
        if (settings.rate() == LoadSettings.MEASURED_RATE) {
            final RateSearch.Choice choice = RateSearch.choose(this::sampleAt);
            rate = choice.rate();
            reasonForRate = choice.reason();
        }
    }

    /** Pauses until no request is in flight, so that no later response can be the consequence of an earlier fault. */
    public void drain(final Duration atMost) {
        final int before = rate;
        rate = 0;
        try {
            Await.until("all requests are answered", atMost, () -> counts.inFlight() == 0);
        } finally {
            rate = before;
        }
    }

    /** Stops sending; requests in flight still complete. */
    public void stop() {
        running = false;
        Unchecked.await(pacer::join);
    }

    /** Waits for all requests to complete, and closes the history. */
    public void awaitResponses(final Duration atMost) throws IOException {
        Await.until("all requests are answered", atMost, () -> counts().inFlight() == 0);
        history.close();
    }

    /** Returns the live request counts. */
    public Counts counts() {
        return counts;
    }

    /** A live record of when orders were acknowledged. */
    public Acknowledgements acknowledgements() {
        return acknowledgements;
    }

    /** The settings, with the rate in effect. */
    public LoadSettings settings() {
        return settings.at(rate);
    }

    /** Describes the running load, including the seed and rate needed to repeat it. */
    public String description() {
        return "load: " + settings() + ", SEED=" + settings.seed() + " RATE=" + rate + " (" + reasonForRate + ")";
    }

    @Override
    public void close() {
        stop();
        again.shutdownNow();
        pollers.shutdownNow();
        lines.forEach(Line::close);
    }

    private void poll() {
        try {
            restarts.poll();
        } catch (final RuntimeException ex) {
            // The pid file is being replaced; retry on the next poll.
        }
    }

    private RateSearch.Sample sampleAt(final int trialRate) {
        final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        rate = trialRate;
        // Start a new measurement interval: getCpuLoad() reports the CPU load since its previous call.
        system.getCpuLoad();
        final long startNs = System.nanoTime();
        final long before = counts.answered();
        Unchecked.run(() -> TimeUnit.SECONDS.sleep(1));
        final double seconds = (System.nanoTime() - startNs) / 1e9;
        return new RateSearch.Sample((counts.answered() - before) / seconds, system.getCpuLoad());
    }

    private void pace() {
        long dueNs = System.nanoTime();
        int next = 0;
        while (running) {
            final long waitNs = dueNs - System.nanoTime();
            if (waitNs > 0) {
                LockSupport.parkNanos(waitNs);
                continue;
            }
            final int perSecond = rate;
            if (perSecond == 0) {
                dueNs += PAUSE_NS;
                continue;
            }
            dueNs += TimeUnit.SECONDS.toNanos(1) / perSecond;
            next = sendOne(next);
        }
    }

    /** Sends a request from the next client below its in-flight limit, and returns the index to try next time. */
    private int sendOne(final int first) {
        for (int i = 0; i < clients.size(); i++) {
            final int turn = (first + i) % clients.size();
            if (clients.get(turn).sendNext()) {
                return turn + 1;
            }
        }
        counts.holdBack();
        return first;
    }
}
