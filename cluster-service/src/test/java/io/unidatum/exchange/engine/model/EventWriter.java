package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OriginEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Assigns sequences to the model's events and collects them. */
final class EventWriter {
    private final ModelState state;
    private final List<ModelEvent> events = new ArrayList<>();
    private final ModelFrames frames = new ModelFrames();
    private ModelCommand origin;
    private long before;

    EventWriter(final ModelState state) {
        this.state = state;
    }

    /** Starts the events of a command, or of the exchange itself if the command is null. */
    void begin(final ModelCommand command) {
        frames.beginCommand(!state.isOpening());
        origin = command;
        before = state.lastSequence;
    }

    /** Starts or ends a group, whose commands share frames. */
    void inGroup(final boolean isInGroup) {
        frames.endFrame();
        frames.isInGroup = isInGroup;
    }

    /** Clears the origin of subsequent events, and returns the previous one for {@link #end} to restore. */
    ModelCommand byItself() {
        final ModelCommand command = origin;
        origin = null;
        return command;
    }

    void end(final ModelCommand command) {
        origin = command;
    }

    long first() {
        return state.lastSequence == before ? 0 : before + 1;
    }

    long last() {
        return state.lastSequence == before ? 0 : state.lastSequence;
    }

    List<ModelEvent> take() {
        final List<ModelEvent> taken = List.copyOf(events);
        events.clear();
        return taken;
    }

    <T extends MessageEncoderFlyweight> T next(final T encoder) {
        encoder.wrap(new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + encoder.sbeBlockLength()]), 8);
        return encoder;
    }

    void origin(final OriginEncoder encoder) {
        if (origin != null) {
            encoder.requestIdHigh(origin.requestIdHigh)
                    .requestIdLow(origin.requestIdLow)
                    .actor(origin.actor);
        }
    }

    /** Adds an event of schema version 0 with the given block length. */
    void add(final MessageEncoderFlyweight encoder, final int blockLength) {
        add(encoder, blockLength, 0);
    }

    /** Adds an event of schema version 1. */
    void addVersion1(final MessageEncoderFlyweight encoder) {
        add(encoder, encoder.sbeBlockLength(), 1);
    }

    /** Adds an event of schema version 2. */
    void addVersion2(final MessageEncoderFlyweight encoder) {
        add(encoder, encoder.sbeBlockLength(), 2);
    }

    /** Adds an event of schema version 4. */
    void addVersion4(final MessageEncoderFlyweight encoder) {
        add(encoder, encoder.sbeBlockLength(), 4);
    }

    /** Adds an event of schema version 5. */
    void addVersion5(final MessageEncoderFlyweight encoder) {
        add(encoder, encoder.sbeBlockLength(), 5);
    }

    /** Adds an event of schema version 8. */
    void addVersion8(final MessageEncoderFlyweight encoder) {
        add(encoder, encoder.sbeBlockLength(), 8);
    }

    /** The journal position before the current command. */
    long journalPosition() {
        return frames.position();
    }

    /** The journal position after all events so far. */
    long endPosition() {
        frames.endFrame();
        return frames.position();
    }

    void add(final MessageEncoderFlyweight encoder, final int blockLength, final int version) {
        final byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockLength];
        encoder.buffer().getBytes(0, bytes);
        new MessageHeaderEncoder()
                .wrap(new UnsafeBuffer(bytes), 0)
                .blockLength(blockLength)
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(version);
        frames.add(bytes);
        events.add(new ModelEvent(bytes));
        state.lastSequence++;
    }
}
