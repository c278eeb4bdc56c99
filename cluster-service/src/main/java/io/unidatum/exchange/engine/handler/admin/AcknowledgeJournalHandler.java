package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.RetentionEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalConsumer;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.journal.JournalRetention;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.AcknowledgeJournalDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles AcknowledgeJournal, which records a consumer's progress and advances the retention floor. Repeating an
 * acknowledgement has no effect.
 */
public final class AcknowledgeJournalHandler implements CommandHandler {
    private final AcknowledgeJournalDecoder decoder = new AcknowledgeJournalDecoder();
    private final JournalConsumer name = new JournalConsumer();
    private final JournalRetention retention;
    private final JournalFramer framer;
    private final RetentionEvents events;

    public AcknowledgeJournalHandler(
            final ExchangeState state, final JournalFramer framer, final RetentionEvents events) {
        this.retention = state.retention;
        this.framer = framer;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final JournalConsumer consumer = retention.find(
                name.readName(decoder.buffer(), decoder.offset() + AcknowledgeJournalDecoder.consumerEncodingOffset()));
        if (consumer == null) {
            return RejectReason.UNKNOWN_CONSUMER;
        }
        final long sequence = decoder.sequence();
        final long position = decoder.position();
        if (sequence < retention.floorSequence()
                || position < retention.floorPosition()
                || sequence > framer.lastSequence()
                || position > framer.position()) {
            return RejectReason.INVALID_POSITION;
        }
        if (sequence != consumer.sequence() || position != consumer.position()) {
            retention.checkpoint(command.now(), framer.lastSequence(), framer.position());
            consumer.moveTo(sequence, position);
            retention.updateFloor(command.now());
            events.acknowledged(consumer, retention);
        }
        return RejectReason.NONE;
    }
}
