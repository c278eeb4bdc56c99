package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.history.HistoryRecorder;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Several clients on each of many accounts place, amend, cancel and read the same orders in a race, at a steady rate,
 * open loop: the next request goes out when it is due, whether or not the last one was answered. A request in doubt is
 * asked for again under its key, as a careful client does.
 */
public final class RacingLoad implements AutoCloseable {
    private static final long LOOK_MS = 150;
    private static final long HEALTH_MS = 500;

    private final LoadSettings settings;
    private final List<Client> clients = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private final Counts counts = new Counts();
    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final HistoryRecorder history;
    private final GatewayRestarts restarts;
    private final ScheduledExecutorService again = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledExecutorService looks = Executors.newScheduledThreadPool(2);
    private final Thread pacer = new Thread(this::pace, "load");
    private volatile boolean running = true;

    /** Creates it; nothing is sent yet. */
    public RacingLoad(final RunningExchange exchange, final LoadSettings settings, final Path historyFile)
            throws IOException {
        this.settings = settings;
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
            final AccountOrders orders = new AccountOrders();
            for (int j = 0; j < settings.clientsPerAccount(); j++) {
                clients.add(new Client(settings, number++, settings.firstAccount() + i, orders, attempts));
            }
        }
    }

    /** Begins to send. */
    public void start() {
        looks.scheduleWithFixedDelay(this::look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
        looks.scheduleWithFixedDelay(restarts::lookWhoLeaves, HEALTH_MS, HEALTH_MS, TimeUnit.MILLISECONDS);
        pacer.setDaemon(true);
        pacer.start();
    }

    /** Stops sending; what is in flight is still answered. */
    public void stop() {
        running = false;
        Unchecked.await(pacer::join);
    }

    /** Waits until every request has its last answer, and ends the history. */
    public void awaitAnswers(final Duration atMost) throws IOException {
        Await.until("all requests are answered", atMost, () -> counts().inFlight() == 0);
        history.close();
    }

    /** Live counts of what became of the requests. */
    public Counts counts() {
        return counts;
    }

    /** A live record of when orders were acknowledged. */
    public Acknowledgements acknowledgements() {
        return acknowledgements;
    }

    public LoadSettings settings() {
        return settings;
    }

    @Override
    public void close() {
        stop();
        again.shutdownNow();
        looks.shutdownNow();
        lines.forEach(Line::close);
    }

    private void look() {
        try {
            restarts.look();
        } catch (final RuntimeException ex) {
            // The list is being replaced: next time.
        }
    }

    private void pace() {
        final long intervalNs = TimeUnit.SECONDS.toNanos(1) / settings.rate();
        long dueNs = System.nanoTime();
        int next = 0;
        while (running) {
            final long waitNs = dueNs - System.nanoTime();
            if (waitNs > 0) {
                LockSupport.parkNanos(waitNs);
                continue;
            }
            dueNs += intervalNs;
            next = sendOne(next);
        }
    }

    /** Lets the next client that may send something do so, and returns whose turn it is then. */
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
