package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.RetentionEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalRetention;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReportJournalSpaceDecoder;

/** Handles ReportJournalSpace, which updates a node's disk space status. An unchanged status has no effect. */
public final class ReportJournalSpaceHandler implements CommandHandler {
    private final ReportJournalSpaceDecoder decoder = new ReportJournalSpaceDecoder();
    private final JournalRetention retention;
    private final RetentionEvents events;

    public ReportJournalSpaceHandler(final ExchangeState state, final RetentionEvents events) {
        this.retention = state.retention;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int memberId = decoder.memberId();
        if (memberId >= EngineLimits.MAX_MEMBERS) {
            return RejectReason.INVALID_LIMIT;
        }
        final SpaceState space = decoder.state();
        if (space != SpaceState.AMPLE && space != SpaceState.SCARCE) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final boolean isScarce = space == SpaceState.SCARCE;
        if (retention.isScarce(memberId) != isScarce) {
            retention.setScarce(memberId, isScarce);
            events.spaceChanged(memberId, space, decoder.freeBytes(), retention);
        }
        return RejectReason.NONE;
    }
}
