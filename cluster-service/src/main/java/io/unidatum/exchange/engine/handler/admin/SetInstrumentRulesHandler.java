package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.MarketEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetInstrumentRulesDecoder;

/** Handles SetInstrumentRules, which changes an instrument's trading rules. Open orders are not affected. */
public final class SetInstrumentRulesHandler implements CommandHandler {
    private final SetInstrumentRulesDecoder decoder = new SetInstrumentRulesDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final OmittedSettings omitted;
    private final MarketEvents events;

    public SetInstrumentRulesHandler(final ExchangeState state, final MarketEvents events) {
        this.state = state;
        this.omitted = new OmittedSettings(state);
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        if (!state.hasInstrumentRules()) {
            return RejectReason.UNSUPPORTED;
        }
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetInstrumentRulesDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final long maxQuantity = omitted.orPresent(
                decoder.maxOrderQuantity(),
                SetInstrumentRulesDecoder.maxOrderQuantityNullValue(),
                instrument.maxOrderQuantity());
        final int band = omitted.orPresent(
                decoder.protectionBand(),
                SetInstrumentRulesDecoder.protectionBandNullValue(),
                instrument.protectionBand());
        final int collar =
                omitted.orPresent(decoder.collar(), SetInstrumentRulesDecoder.collarNullValue(), instrument.collar());
        final long haltNs = omitted.orPresent(
                decoder.haltDurationNs(),
                SetInstrumentRulesDecoder.haltDurationNsNullValue(),
                instrument.haltDurationNs());
        final long auctionNs = omitted.orPresent(
                decoder.auctionDurationNs(),
                SetInstrumentRulesDecoder.auctionDurationNsNullValue(),
                instrument.auctionDurationNs());
        if (maxQuantity < instrument.lotSize()
                || band < 1
                || band >= Money.PARTS_PER_MILLION
                || collar < 0
                || collar >= Money.PARTS_PER_MILLION) {
            return RejectReason.INVALID_LIMIT;
        }
        if (!isDuration(haltNs) || !isDuration(auctionNs)) {
            return RejectReason.INVALID_DURATION;
        }
        instrument.rules(maxQuantity, band, collar, haltNs, auctionNs);
        events.rulesChanged(instrument, reasonText);
        return RejectReason.NONE;
    }

    private static boolean isDuration(final long duration) {
        return duration >= 0 && duration <= EngineLimits.MAX_STATUS_DURATION_NS;
    }
}
