package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.runtime.health.LedgerHealth;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges the ledger's position to the cluster, so that the journal can be trimmed once no consumer needs it. Only
 * committed positions are acknowledged, which any synchronous standby has also flushed.
 *
 * <p>An acknowledgement is sent after enough bytes, after an interval with events other than its own, and immediately
 * if the database reverts to an older state. Calls block, so the agent has its own thread. {@link #health()} is thread
 * safe.
 */
public final class JournalAcknowledger implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalAcknowledger.class);
    private static final long BYTES = 256 * 1024;
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    private final CommandGateway cluster;
    private final Supplier<WriterState> writer;
    private final BooleanSupplier isVerified;
    private final NanoClock clock;
    private JournalPoint acknowledged;
    /** The sequence of the event that the last acknowledgement produced; 0 if it produced none. */
    private long ownSequence;

    private long lastNs;
    private long notBeforeNs;
    private volatile long acknowledgedSequence;
    private volatile String problem = "";

    /**
     * Creates an acknowledger.
     *
     * @param isVerified whether the rows came from the cluster's current journal. Nothing is acknowledged otherwise,
     *     for example after the cluster was restored from a backup.
     */
    public JournalAcknowledger(
            final CommandGateway cluster,
            final Supplier<WriterState> writer,
            final BooleanSupplier isVerified,
            final NanoClock clock) {
        this.cluster = cluster;
        this.writer = writer;
        this.isVerified = isVerified;
        this.clock = clock;
        lastNs = clock.nanoTime();
        notBeforeNs = lastNs;
    }

    @Override
    public int doWork() {
        final WriterState state = writer.get();
        final long nowNs = clock.nanoTime();
        if (state.role() != WriterState.Role.ACTIVE
                || nowNs - notBeforeNs < 0
                || state.committed().sequence() == 0
                || !isVerified.getAsBoolean()
                || !isDue(state.committed(), nowNs)) {
            return 0;
        }
        acknowledge(state.committed());
        // Report no work so that the thread idles: each acknowledgement costs the cluster a 0.6 ms signature check.
        return 0;
    }

    @Override
    public String roleName() {
        return "journal-acknowledger";
    }

    /** Returns this agent's fields for {@code /health}. Thread safe. */
    LedgerHealth.Acknowledgement health() {
        final String current = problem;
        return new LedgerHealth.Acknowledgement(acknowledgedSequence, current.isEmpty() ? null : current);
    }

    private boolean isDue(final JournalPoint committed, final long nowNs) {
        if (acknowledged == null || committed.sequence() < acknowledged.sequence()) {
            return true;
        }
        if (committed.position() - acknowledged.position() >= BYTES) {
            return true;
        }
        final boolean hasOwn = ownSequence > acknowledged.sequence() && ownSequence <= committed.sequence();
        final long others = committed.sequence() - acknowledged.sequence() - (hasOwn ? 1 : 0);
        return others > 0 && nowNs - lastNs >= INTERVAL_NS;
    }

    private void acknowledge(final JournalPoint committed) {
        try {
            final CommandResult result = cluster.execute(
                    AdapterCommands.acknowledge(LedgerStore.CONSUMER, committed.sequence(), committed.position()),
                    RequestId.random(),
                    TIMEOUT_NS);
            lastNs = clock.nanoTime();
            if (result.accepted()) {
                acknowledged = committed;
                ownSequence = result.lastSequence();
                acknowledgedSequence = committed.sequence();
                report("");
            } else {
                notBeforeNs = lastNs + INTERVAL_NS;
                report(explain(result.rejectReason(), committed));
            }
        } catch (final CommandFailedException ex) {
            notBeforeNs = clock.nanoTime() + PAUSE_NS;
            report(ex.getMessage());
        }
    }

    private void report(final String words) {
        if (!words.isEmpty() && !words.equals(problem)) {
            LOGGER.warn("event=journal_acknowledge message=\"{}\"", words);
        }
        problem = words;
    }

    private static String explain(final RejectReason reason, final JournalPoint committed) {
        return switch (reason) {
            case UNKNOWN_CONSUMER ->
                "the ledger is not registered as a consumer, so the journal may be trimmed before it is read: "
                        + "exchange admin consumer " + LedgerStore.CONSUMER + " --register";
            case INVALID_POSITION ->
                "the database is at sequence " + committed.sequence()
                        + ", which is older than the retained journal, or "
                        + "belongs to another exchange: if reading stops, "
                        + "restore a newer backup";
            default -> "the cluster refused it: " + reason;
        };
    }
}
