package io.unidatum.exchange.node.service;

import io.aeron.Image;
import io.aeron.logbuffer.FragmentHandler;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotEndDecoder;
import java.util.function.Consumer;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.IdleStrategy;

/** Restores the state machine from a snapshot's image, one message per fragment. */
final class SnapshotLoader {
    private static final int FRAGMENT_LIMIT = 64;

    private SnapshotLoader() {}

    /**
     * Loads a snapshot to its end.
     *
     * @return its verified checksum, which is the hash of the state.
     * @throws IllegalStateException if the snapshot is damaged or ends too early.
     */
    static long load(
            final Image image,
            final ExchangeStateMachine machine,
            final IdleStrategy idleStrategy,
            final Consumer<CapacityFacts> onCapacity) {
        final MutableLong checksum = new MutableLong();
        final FragmentHandler handler = (buffer, offset, length, header) -> {
            machine.onSnapshotMessage(buffer, offset, length);
            if (machine.isSnapshotComplete()) {
                final SnapshotEndDecoder end = new SnapshotEndDecoder();
                end.wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                checksum.set(end.checksum());
            }
        };
        boolean isCapacityReported = false;
        while (!machine.isSnapshotComplete()) {
            final boolean isOver = image.isClosed() || image.isEndOfStream();
            final int fragments = image.poll(handler, FRAGMENT_LIMIT);
            if (fragments == 0 && isOver && !machine.isSnapshotComplete()) {
                throw new IllegalStateException("the snapshot ends before its last message");
            }
            if (!isCapacityReported && !machine.capacity().equals(Capacity.INITIAL)) {
                isCapacityReported = true;
                onCapacity.accept(CapacityFacts.of(machine));
            }
            idleStrategy.idle(fragments);
        }
        return checksum.get();
    }
}
