package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A cluster session that sends large numbers of commands, with the key of one of the exchange's own roles. */
public final class BulkSender implements AutoCloseable {
    /** Encodes one command of a series. */
    @FunctionalInterface
    public interface Series {
        void encode(CommandEncoder command, long index);
    }

    private record Sent(long index, CompletableFuture<CommandResult> result) {}

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration VALIDITY = Duration.ofSeconds(8);
    private static final long BACK_OFF_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int WINDOW = 1024;

    /**
     * The maximum number of signed commands in flight. A node takes about 0.5 ms to verify a signature, so commands in
     * a longer queue could expire.
     */
    private static final int SIGNED_WINDOW = 64;

    private final CommandEncoder encoder = new CommandEncoder();
    private final ClusterClient client;
    private boolean requiresProofs;

    /** Opens a session as {@code operator} or {@code gateway}. */
    public BulkSender(final RunningExchange exchange, final ClientDriver driver, final String role) throws IOException {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = exchange.members();
        ctx.key = Ed25519Key.load(exchange.dataFolder().resolve("secrets").resolve(role + ".key"));
        ctx.driver = driver;
        client = ClusterClient.launch(ctx);
        Await.until("a session as " + role, TIMEOUT, () -> client.status().connected());
    }

    /**
     * Limits the signed commands in flight to {@code SIGNED_WINDOW}. Call this once the exchange verifies signatures.
     */
    public void expectProofs() {
        requiresProofs = true;
    }

    public long sessionId() {
        return client.clusterSessionId();
    }

    /**
     * Sends commands that must all be accepted.
     *
     * @throws IllegalStateException if any is rejected.
     */
    public void apply(final long count, final Series series) {
        final Map<RejectReason, Long> outcomes = send(count, series);
        if (outcomes.keySet().stream().anyMatch(reason -> reason != RejectReason.NONE)) {
            throw new IllegalStateException("commands were rejected: " + outcomes);
        }
    }

    /** Sends commands and counts their outcomes. Commands that are rejected as {@code OVERLOADED} are retried. */
    public Map<RejectReason, Long> send(final long count, final Series series) {
        return send(count, series, VALIDITY, true);
    }

    /**
     * Sends commands without retrying, and counts their outcomes. Each occupies the exchange's request table for the
     * {@code validity} period.
     */
    public Map<RejectReason, Long> flood(final long count, final Series series, final Duration validity) {
        return send(count, series, validity, false);
    }

    @Override
    public void close() {
        client.close();
    }

    private Map<RejectReason, Long> send(
            final long count, final Series series, final Duration validity, final boolean retries) {
        final Map<RejectReason, Long> outcomes = new EnumMap<>(RejectReason.class);
        final Queue<Sent> inFlight = new ArrayDeque<>();
        long next = 0;
        long progressNs = System.nanoTime();
        while (next < count || !inFlight.isEmpty()) {
            while (next < count && inFlight.size() < window()) {
                inFlight.add(submit(series, next++, validity));
            }
            final Sent oldest = inFlight.remove();
            final RejectReason reason = oldest.result().join().rejectReason();
            if (reason != RejectReason.OVERLOADED || !retries) {
                outcomes.merge(reason, 1L, Long::sum);
                progressNs = System.nanoTime();
            } else if (System.nanoTime() - progressNs > TIMEOUT.toNanos()) {
                throw new IllegalStateException("the exchange stays overloaded");
            } else {
                LockSupport.parkNanos(BACK_OFF_NS);
                inFlight.add(submit(series, oldest.index(), validity));
            }
        }
        return outcomes;
    }

    private int window() {
        return requiresProofs && CommandProof.isNeeded(encoder.buffer(), 0) ? SIGNED_WINDOW : WINDOW;
    }

    private Sent submit(final Series series, final long index, final Duration validity) {
        encoder.newRequestId().account(0).connectionId(0).validUntil(client.clusterTimeNs() + validity.toNanos());
        series.encode(encoder, index);
        return new Sent(index, client.send(encoder.buffer(), 0, encoder.length(), TIMEOUT.toNanos()));
    }
}
