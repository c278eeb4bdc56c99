package io.unidatum.exchange.client.view;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Delivers the events in a state machine's frames to a handler, as a journal reader would. */
final class FrameDelivery implements JournalSink {
    private final List<JournalHandler> handlers = new ArrayList<>();
    private final FrameReader frame = new FrameReader();

    void to(final JournalHandler handler) {
        handlers.add(handler);
    }

    /** Delivers the state machine's snapshot to a handler, as loading a state image would. */
    static void snapshot(final ExchangeStateMachine machine, final SnapshotMessageHandler handler) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        machine.takeSnapshot((buffer, offset, length) -> {
            header.wrap(buffer, offset);
            handler.onSnapshotMessage(
                    header.templateId(),
                    buffer,
                    offset + MessageHeaderDecoder.ENCODED_LENGTH,
                    header.blockLength(),
                    header.version());
        });
    }

    @Override
    public void onFrame(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHashAfter,
            final long positionAfter) {
        frame.wrap(buffer, offset, length);
        for (final JournalHandler handler : handlers) {
            frame.deliver(0, handler);
            handler.onFrameEnd(frame.lastSequence(), positionAfter, chainHashAfter);
        }
    }
}
