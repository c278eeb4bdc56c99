package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.PurgeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/** Reads from a node's reference data whether the slices of an operator's mass cancel are still being executed. */
public final class MassCancelProgress implements SnapshotMessageHandler {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_STALL_S = 60;

    private long sequence;
    private long time;
    private boolean isRunning;

    private MassCancelProgress() {}

    /**
     * Waits until no mass cancel is in progress.
     *
     * @param commandTime the cluster time of the cancel. It wrote no event, so only the time shows that a node has
     *     executed it.
     * @return a sequence by which all their orders were cancelled.
     * @throws UserError if the state cannot be read, or stops advancing.
     */
    public static long awaitEnd(final StateSource state, final long commandTime) {
        MassCancelProgress progress = state.reference(MassCancelProgress::new);
        long sequence = progress.sequence;
        long advancedNs = System.nanoTime();
        while (progress.isRunning || progress.time < commandTime) {
            if (progress.sequence > sequence) {
                sequence = progress.sequence;
                advancedNs = System.nanoTime();
            } else if (System.nanoTime() - advancedNs > TimeUnit.SECONDS.toNanos(MAX_STALL_S)) {
                throw new UserError("the cluster has executed nothing for " + MAX_STALL_S + " s");
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new UserError("interrupted");
            }
            LockSupport.parkNanos(POLL_NS);
            progress = state.reference(MassCancelProgress::new);
        }
        return progress.sequence;
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (templateId == SnapshotHeaderDecoder.TEMPLATE_ID) {
            final SnapshotHeaderDecoder header = new SnapshotHeaderDecoder().wrap(buffer, offset, blockLength, version);
            sequence = header.lastSequence();
            time = header.time();
        } else if (templateId == PurgeStateDecoder.TEMPLATE_ID) {
            final PurgeStateDecoder purge = new PurgeStateDecoder().wrap(buffer, offset, blockLength, version);
            isRunning |= purge.coversBuys() == BooleanType.TRUE || purge.coversSells() == BooleanType.TRUE;
        }
    }
}
