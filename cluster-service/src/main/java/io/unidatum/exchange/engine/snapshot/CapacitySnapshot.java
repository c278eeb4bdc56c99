package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.funds.DepositRegistry;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.sbe.common.Hash256Decoder;
import io.unidatum.exchange.sbe.snapshot.CapacityStateDecoder;
import io.unidatum.exchange.sbe.snapshot.CapacityStateEncoder;
import io.unidatum.exchange.sbe.snapshot.DepositStateDecoder;
import io.unidatum.exchange.sbe.snapshot.DepositStateEncoder;

/** Writes and restores the capacity and the ids of recent deposits. */
final class CapacitySnapshot {
    private CapacitySnapshot() {}

    static void write(final SnapshotOutput output, final ExchangeState state) {
        if (output.version() < SnapshotWriter.WITH_CAPACITY) {
            return;
        }
        final CapacityStateEncoder encoder = new CapacityStateEncoder()
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .forgottenDepositSequence(state.deposits.forgottenSequence());
        state.capacity.limits().encode(encoder.limits());
        state.capacity.usage().encode(encoder.usage());
        output.emit(CapacityStateEncoder.BLOCK_LENGTH);
    }

    static void writeDeposits(final SnapshotOutput output, final DepositRegistry.Image deposits) {
        final boolean hasSequences = output.version() >= SnapshotWriter.WITH_CAPACITY;
        (hasSequences ? deposits.inOrder() : deposits.byId()).forEachOrdered(record -> writeDeposit(output, record));
    }

    static void writeDeposit(final SnapshotOutput output, final long[] record) {
        final boolean hasSequences = output.version() >= SnapshotWriter.WITH_CAPACITY;
        final DepositStateEncoder encoder = new DepositStateEncoder();
        encoder.wrapAndApplyHeader(output.buffer(), 0, output.header()).sequence(record[DepositRegistry.SEQUENCE]);
        encoder.depositId().w0(record[0]).w1(record[1]).w2(record[2]).w3(record[3]);
        output.emit(hasSequences ? DepositStateEncoder.BLOCK_LENGTH : DepositStateEncoder.sequenceEncodingOffset());
    }

    /**
     * Restores the capacity state. Usage is not read here, because it is recounted as the rest of the snapshot loads.
     */
    static void read(final CapacityStateDecoder decoder, final ExchangeState state) {
        state.capacity.limits(Capacity.decode(decoder.limits()));
        state.deposits.forgottenSequence(decoder.forgottenDepositSequence());
    }

    static void read(final DepositStateDecoder decoder, final ExchangeState state) {
        final Hash256Decoder id = decoder.depositId();
        state.deposits.add(id.w0(), id.w1(), id.w2(), id.w3(), state.forgetsOldDeposits() ? decoder.sequence() : 0);
    }
}
