package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.event.OrderRestedDecoder;
import org.agrona.DirectBuffer;

/** Checks that a reader delivers events without gaps or duplicates, and records its position. */
final class CollectedEvents implements JournalHandler {
    private final OrderRestedDecoder event = new OrderRestedDecoder();
    private final long startAfter;
    private long sequence;
    private volatile JournalPoint point;
    private long capacity = Long.MAX_VALUE;
    private RuntimeException failure;

    CollectedEvents(final long startAfter) {
        this.startAfter = startAfter;
        this.sequence = startAfter;
        this.point = JournalPoint.ofSequence(startAfter);
    }

    void failOnNext(final RuntimeException ex) {
        failure = ex;
    }

    /** Sets the number of events from which on the handler is full. */
    void capacity(final long events) {
        capacity = events;
    }

    @Override
    public boolean isFull() {
        return count() >= capacity;
    }

    long count() {
        return sequence - startAfter;
    }

    JournalPoint point() {
        return point;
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
        if (failure != null) {
            throw failure;
        }
        assertThat(eventSequence).isEqualTo(++sequence);
        assertThat(templateId).isEqualTo(OrderRestedDecoder.TEMPLATE_ID);
        event.wrap(buffer, offset, blockLength, version);
        assertThat(event.orderId()).isEqualTo(eventSequence);
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        assertThat(lastSequence).isEqualTo(sequence);
        point = new JournalPoint(lastSequence, position, chainHash);
    }
}
