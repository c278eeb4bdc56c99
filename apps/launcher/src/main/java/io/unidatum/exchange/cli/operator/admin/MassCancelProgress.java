package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.PurgeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/** Reads from a node's reference data whether the slices of an operator's mass cancel are still being executed. */
final class MassCancelProgress implements JournalHandler, SnapshotMessageHandler {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private long sequence;
    private boolean isRunning;

    private MassCancelProgress() {}

    /**
     * Waits until no mass cancel is in progress.
     *
     * @return a sequence by which all their orders were cancelled.
     * @throws UserError if the state cannot be read.
     */
    static long awaitEnd(final StateSource state) {
        MassCancelProgress progress = state.reference(MassCancelProgress::new);
        while (progress.isRunning) {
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
            sequence = new SnapshotHeaderDecoder()
                    .wrap(buffer, offset, blockLength, version)
                    .lastSequence();
        } else if (templateId == PurgeStateDecoder.TEMPLATE_ID) {
            final PurgeStateDecoder purge = new PurgeStateDecoder().wrap(buffer, offset, blockLength, version);
            isRunning |= purge.coversBuys() == BooleanType.TRUE || purge.coversSells() == BooleanType.TRUE;
        }
    }

    @Override
    public void onEvent(
            final long eventSequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        throw new UserError("the nodes decline queries, and the journal does not show when a mass cancel ends");
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {}
}
