package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.journal.JournalConsumer;
import io.unidatum.exchange.engine.journal.JournalRetention;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.sbe.snapshot.ConsumerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.JournalCheckpointStateDecoder;
import io.unidatum.exchange.sbe.snapshot.JournalSpaceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.RetentionStateDecoder;

/** Restores the journal's retention. */
final class RetentionSnapshotReader {
    private final JournalConsumer name = new JournalConsumer();
    private final JournalRetention retention;

    RetentionSnapshotReader(final ExchangeState state) {
        this.retention = state.retention;
    }

    void readRetention(final RetentionStateDecoder retentionState) {
        retention.restoreFloor(retentionState.floorSequence(), retentionState.floorPosition());
        retention.set(retentionState.marginNs(), retentionState.scarceMembers());
    }

    void readCheckpoint(final JournalCheckpointStateDecoder checkpointState) {
        retention.checkpoints().add(checkpointState.time(), checkpointState.sequence(), checkpointState.position());
    }

    void readSpace(final JournalSpaceStateDecoder spaceState) {
        check(spaceState.memberId() < EngineLimits.MAX_MEMBERS, "a member's id is out of range");
        retention.setScarce(spaceState.memberId(), spaceState.state() == SpaceState.SCARCE);
    }

    void readConsumer(final ConsumerStateDecoder consumerState) {
        name.readName(consumerState.buffer(), consumerState.offset() + ConsumerStateDecoder.consumerEncodingOffset());
        check(!retention.isFull() && retention.find(name) == null, "a consumer is listed twice, or there are too many");
        final JournalConsumer consumer = retention.add(name);
        consumer.moveTo(consumerState.sequence(), consumerState.position());
    }
}
