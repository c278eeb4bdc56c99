package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.GeneralHalt;
import io.unidatum.exchange.engine.matching.MarketStatus;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusDecoder;

/** Handles SetInstrumentStatus for one instrument or for all of them. */
public final class SetInstrumentStatusHandler implements CommandHandler {
    private final SetInstrumentStatusDecoder decoder = new SetInstrumentStatusDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final MarketStatus market;
    private final GeneralHalt generalHalt;

    public SetInstrumentStatusHandler(
            final ExchangeState state, final MarketStatus market, final GeneralHalt generalHalt) {
        this.state = state;
        this.market = market;
        this.generalHalt = generalHalt;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(
                command.buffer(),
                command.blockOffset(),
                command.blockLength(),
                command.version(SetInstrumentStatusDecoder.BLOCK_LENGTH));
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null && decoder.instrumentId() != 0) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final InstrumentStatus status = decoder.status();
        if (status == InstrumentStatus.SBE_UNKNOWN || status == InstrumentStatus.NULL_VAL) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final boolean isOfVersion1 = status == InstrumentStatus.OPEN || status == InstrumentStatus.HALTED;
        final long duration =
                decoder.durationNs() == SetInstrumentStatusDecoder.durationNsNullValue() ? 0 : decoder.durationNs();
        if (!state.hasAllMarketStatuses() && (!isOfVersion1 || duration != 0)) {
            return RejectReason.UNSUPPORTED;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetInstrumentStatusDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final boolean mayBeTimed = status == InstrumentStatus.HALTED || status == InstrumentStatus.AUCTION;
        if (duration < 0 || duration > EngineLimits.MAX_STATUS_DURATION_NS || duration != 0 && !mayBeTimed) {
            return RejectReason.INVALID_DURATION;
        }
        if (instrument != null && !instrument.lifecycle.isListed()) {
            return RejectReason.NOT_LISTED;
        }
        final boolean isPurging = instrument == null ? state.purges.closeAnyMarket() : instrument.isClosedByPurge();
        if (isPurging && MarketStatus.trades(status)) {
            // Opening could uncross the book, and so trade the orders that are still to be cancelled.
            return RejectReason.OVERLOADED;
        }
        if (instrument != null) {
            return set(instrument, status, duration);
        }
        return state.hasGeneralHalts() ? setGenerally(status, duration, outcome) : setAll(status, duration);
    }

    private RejectReason setGenerally(final InstrumentStatus status, final long duration, final Outcome outcome) {
        if (status == InstrumentStatus.HALTED) {
            generalHalt.begin(duration, reasonText);
            return RejectReason.NONE;
        }
        final RejectReason reason = generalHalt.end(status, duration, reasonText);
        if (reason == RejectReason.NONE && status == InstrumentStatus.OPEN) {
            outcome.leavesQuantity(generalHalt.countNotOpen());
        }
        return reason;
    }

    private RejectReason set(final Instrument instrument, final InstrumentStatus status, final long duration) {
        if (status == InstrumentStatus.HALTED && state.hasGeneralHalts()) {
            generalHalt.halt(instrument, duration, reasonText);
            return RejectReason.NONE;
        }
        final RejectReason reason = MarketStatus.check(instrument, status);
        if (reason == RejectReason.NONE) {
            market.set(instrument, status, duration, reasonText);
        }
        return reason;
    }

    /** Sets the status of all instruments before encoding version 12, except those that cannot make the transition. */
    private RejectReason setAll(final InstrumentStatus status, final long duration) {
        RejectReason first = RejectReason.NONE;
        boolean anyDone = false;
        for (final Instrument each : state.instruments.sorted()) {
            final RejectReason reason = set(each, status, duration);
            anyDone |= reason == RejectReason.NONE;
            first = first == RejectReason.NONE ? reason : first;
        }
        return anyDone ? RejectReason.NONE : first;
    }
}
