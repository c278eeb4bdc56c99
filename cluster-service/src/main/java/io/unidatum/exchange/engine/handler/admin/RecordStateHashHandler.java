package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.ProgressCounter;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.snapshot.SnapshotMessageSink;
import io.unidatum.exchange.engine.snapshot.SnapshotOutput;
import io.unidatum.exchange.engine.snapshot.SnapshotWriter;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.protocol.StateHashes;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles RecordStateHash, which journals the hash of the state as it was before this command's event. Hashing a large
 * state would stop trading for seconds, so from encoding version 10 on only its summary is hashed. The checksum of a
 * snapshot still covers all of it.
 */
public final class RecordStateHashHandler implements CommandHandler {
    private static final SnapshotMessageSink DISCARD = (buffer, offset, length) -> {};

    private final ExchangeState state;
    private final SnapshotWriter snapshotWriter;
    private final AdminEvents events;

    public RecordStateHashHandler(
            final ExchangeState state, final SnapshotWriter snapshotWriter, final AdminEvents events) {
        this.state = state;
        this.snapshotWriter = snapshotWriter;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        record();
        return RejectReason.NONE;
    }

    /** Writes the event with the hash. */
    public void record() {
        if (state.hashesSummaryOfLargeState() && itemCount() > EngineLimits.MAX_HASHED_ITEMS) {
            final SnapshotOutput output = new SnapshotOutput(DISCARD, snapshotWriter.version());
            snapshotWriter.writeSummary(output);
            events.stateHashRecorded(output.hash(), StateHashes.SUMMARY);
        } else {
            final ProgressCounter progress = new ProgressCounter(state.onProgress());
            events.stateHashRecorded(
                    snapshotWriter.write((buffer, offset, length) -> progress.step()), StateHashes.WHOLE_STATE);
        }
    }

    private long itemCount() {
        long count = state.senders.itemCount();
        for (final Resource resource : Resource.values()) {
            count += state.capacity.usage(resource);
        }
        return count;
    }
}
