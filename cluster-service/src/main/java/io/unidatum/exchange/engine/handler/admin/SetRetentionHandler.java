package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.RetentionEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalRetention;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetRetentionDecoder;

/**
 * Handles SetRetention, which sets the journal's minimum retention time and the number of nodes low on disk space at
 * which order entry is suspended.
 */
public final class SetRetentionHandler implements CommandHandler {
    private final SetRetentionDecoder decoder = new SetRetentionDecoder();
    private final FixedText reasonText = new FixedText();
    private final JournalRetention retention;
    private final OmittedSettings omitted;
    private final RetentionEvents events;

    public SetRetentionHandler(final ExchangeState state, final RetentionEvents events) {
        this.retention = state.retention;
        this.omitted = new OmittedSettings(state);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final long marginNs =
                omitted.orPresent(decoder.marginNs(), SetRetentionDecoder.marginNsNullValue(), retention.marginNs());
        final int scarceMembers = omitted.orPresent(
                decoder.scarceMembers(), SetRetentionDecoder.scarceMembersNullValue(), retention.scarceMembers());
        if (marginNs < 0 || marginNs > EngineLimits.MAX_RETENTION_MARGIN_NS) {
            return RejectReason.INVALID_DURATION;
        }
        if (scarceMembers < 1 || scarceMembers > EngineLimits.MAX_MEMBERS) {
            return RejectReason.INVALID_LIMIT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetRetentionDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        retention.set(marginNs, scarceMembers);
        retention.updateFloor(command.now());
        events.retentionChanged(retention, reasonText);
        return RejectReason.NONE;
    }
}
