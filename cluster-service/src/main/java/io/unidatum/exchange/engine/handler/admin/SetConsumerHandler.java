package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.RetentionEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalConsumer;
import io.unidatum.exchange.engine.journal.JournalRetention;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetConsumerDecoder;

/** Handles SetConsumer, which registers a journal consumer at the retention floor or removes it. */
public final class SetConsumerHandler implements CommandHandler {
    private final SetConsumerDecoder decoder = new SetConsumerDecoder();
    private final JournalConsumer name = new JournalConsumer();
    private final FixedText reasonText = new FixedText();
    private final JournalRetention retention;
    private final RetentionEvents events;

    public SetConsumerHandler(final ExchangeState state, final RetentionEvents events) {
        this.retention = state.retention;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final BooleanType enabled = decoder.enabled();
        if (enabled != BooleanType.TRUE && enabled != BooleanType.FALSE) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final int nameOffset = decoder.offset() + SetConsumerDecoder.consumerEncodingOffset();
        reasonText.read(decoder.buffer(), decoder.offset() + SetConsumerDecoder.reasonEncodingOffset());
        if (!JournalConsumer.isName(decoder.buffer(), nameOffset) || !reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final JournalConsumer known = retention.find(name.readName(decoder.buffer(), nameOffset));
        return enabled == BooleanType.TRUE ? register(known, command.now()) : forget(known, command.now());
    }

    private RejectReason register(final JournalConsumer known, final long now) {
        if (known != null) {
            return RejectReason.ALREADY_EXISTS;
        }
        if (retention.isFull()) {
            return RejectReason.TOO_MANY_CONSUMERS;
        }
        events.consumerChanged(retention.add(name), true, reasonText);
        retention.updateFloor(now);
        return RejectReason.NONE;
    }

    private RejectReason forget(final JournalConsumer known, final long now) {
        if (known == null) {
            return RejectReason.UNKNOWN_CONSUMER;
        }
        retention.remove(known);
        retention.updateFloor(now);
        events.consumerChanged(known, false, reasonText);
        return RejectReason.NONE;
    }
}
