package io.unidatum.exchange.cli.operator.drill;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.verdict.Acknowledgements;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends probes at a fixed rate, whether or not the earlier ones have been answered, and records their outcomes. It
 * stops by itself when probing becomes unsafe. Thread safe.
 */
final class Probes {
    /** The start of every probe's client order id. */
    static final String PREFIX = "drill-";

    static final int PER_SECOND = 10;

    /** A probe expires after this time. Its retries end then too, and so stay within the API's retry period. */
    static final Duration LIFETIME = Duration.ofSeconds(10);

    /** The longest that a probe can be in flight. */
    static final Duration MAX_FLIGHT = LIFETIME.plus(BoundedHttpClient.PATIENT_TIMEOUT);

    private static final long RETRY_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int TOO_MANY_REQUESTS = 429;

    /** These refusals only mean that the fault has delayed the request. */
    private static final Set<String> LATE = Set.of("STALE_TIMESTAMP", "INVALID_EXPIRE_TIME");

    private final PublicApi api;
    private final ProbeMarket market;
    private final ProbeAccount account;
    private final DrillConsole console;
    private final String prefix;
    private final Map<String, Probe> probes = new ConcurrentSkipListMap<>();
    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final AtomicLong lastSequence = new AtomicLong();
    private final AtomicLong lastServedNs = new AtomicLong(System.nanoTime());
    private final AtomicReference<String> abandonment = new AtomicReference<>();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2, Daemons.named("probe-timer"));
    private final ExecutorService senders = Daemons.pool("probe", (int) (PER_SECOND * MAX_FLIGHT.toSeconds()), 1);
    private final AtomicInteger count = new AtomicInteger();
    private volatile String lastFailure = "no response";

    Probes(final PublicApi api, final ProbeMarket market, final ProbeAccount account, final DrillConsole console) {
        this.api = api;
        this.market = market;
        this.account = account;
        this.console = console;
        prefix = PREFIX + api.nowMs() + "-";
    }

    void start() {
        // A fixed delay, unlike a fixed rate, sends no burst after a pause of this process.
        timer.scheduleWithFixedDelay(this::submit, 0, TimeUnit.SECONDS.toMillis(1) / PER_SECOND, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(this::guard, 1, 1, TimeUnit.SECONDS);
    }

    /** Sends no further probe or retry. */
    void stop() {
        timer.shutdown();
        senders.shutdown();
    }

    /** Whether the probes have been stopped, and none is in flight. */
    boolean hasEnded() {
        return senders.isTerminated();
    }

    /** Cancels the open probes, or reports that they are left to expire. */
    void cancel() {
        try {
            account.cancelProbes();
        } catch (final IOException ex) {
            console.line(
                    "the probes expire within " + LIFETIME.toSeconds() + " s; a cancel failed: " + ex.getMessage());
        }
    }

    /** Returns why probing has stopped by itself, if it has. */
    Optional<String> abandonment() {
        return Optional.ofNullable(abandonment.get());
    }

    /** Whether a probe that was sent after the given {@link System#nanoTime()} has been acknowledged. */
    boolean isServedAfter(final long timeNs) {
        return lastServedNs.get() - timeNs > 0;
    }

    Acknowledgements acknowledgements() {
        return acknowledgements;
    }

    /** Returns the highest journal sequence in an acknowledgement. */
    long lastSequence() {
        return lastSequence.get();
    }

    String lastFailure() {
        return lastFailure;
    }

    /** Returns every probe so far, in the order of sending. */
    List<Probe> all() {
        return List.copyOf(probes.values());
    }

    private void submit() {
        try {
            senders.execute(this::place);
        } catch (final RejectedExecutionException ex) {
            lastFailure = "too many probes are in flight";
        }
    }

    private void place() {
        final long sentNs = System.nanoTime();
        final long sentMs = api.nowMs();
        final String id = String.format(Locale.ROOT, "%s%06d", prefix, count.incrementAndGet());
        final Probe probe = new Probe(id, Instant.ofEpochMilli(sentMs), 0);
        final ObjectNode order = market.order(id, sentMs + LIFETIME.toMillis());
        probes.put(id, probe);
        while (!senders.isShutdown() && System.nanoTime() - sentNs < LIFETIME.toNanos()) {
            if (attempt(probe, order, sentNs)) {
                return;
            }
            LockSupport.parkNanos(RETRY_PAUSE_NS);
        }
    }

    /** Returns whether the outcome is final. */
    private boolean attempt(final Probe probe, final ObjectNode order, final long sentNs) {
        final PublicApi.Reply reply;
        try {
            reply = api.post("/orders", probe.clientOrderId(), order);
        } catch (final IOException ex) {
            lastFailure = String.valueOf(ex.getMessage());
            return false;
        }
        final long orderId = reply.body().path("order_id").asLong();
        if (reply.isOk() && orderId != 0) {
            probes.put(probe.clientOrderId(), new Probe(probe.clientOrderId(), probe.sent(), orderId));
            lastSequence.accumulateAndGet(reply.body().path("sequence").asLong(), Math::max);
            acknowledgements.add(sentNs, System.nanoTime());
            lastServedNs.accumulateAndGet(sentNs, (last, next) -> next - last > 0 ? next : last);
            return true;
        }
        lastFailure = reply.problem();
        if (reply.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR
                || reply.status() == TOO_MANY_REQUESTS
                || LATE.contains(reply.code())) {
            return false;
        }
        abandon("a probe was refused with " + reply.problem());
        return true;
    }

    private void guard() {
        try {
            account.change(0).ifPresent(this::abandon);
            market.danger(MarketPrices.read(api, market.symbol())).ifPresent(this::abandon);
        } catch (final IOException ex) {
            // Reads fail during the fault. The balances are checked again at the end.
        } catch (final RuntimeException ex) {
            abandon("the market and the account cannot be watched: " + ex);
        }
    }

    private void abandon(final String reason) {
        if (abandonment.compareAndSet(null, reason)) {
            stop();
            console.line("PROBING HAS STOPPED, so cause no further fault: " + reason);
            cancel();
        }
    }
}
