package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.CapacityRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetCapacityDecoder;

/** Handles SetCapacity. A limit may be set below the current usage, which then cannot grow. */
public final class SetCapacityHandler implements CommandHandler {
    private final SetCapacityDecoder decoder = new SetCapacityDecoder();
    private final FixedText reasonText = new FixedText();
    private final CapacityRules capacity;
    private final AdminEvents events;

    public SetCapacityHandler(final ExchangeState state, final AdminEvents events) {
        this.capacity = state.capacity;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Capacity requested = Capacity.decode(decoder.limits());
        Capacity limits = capacity.limits();
        for (final Resource resource : Resource.values()) {
            final long limit = requested.get(resource);
            if (limit < 0 || limit > capacity.maximum().get(resource)) {
                return RejectReason.INVALID_LIMIT;
            }
            if (limit != 0) {
                limits = limits.with(resource, limit);
            }
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetCapacityDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        capacity.limits(limits);
        events.capacityChanged(limits, capacity.usage(), reasonText);
        return RejectReason.NONE;
    }
}
