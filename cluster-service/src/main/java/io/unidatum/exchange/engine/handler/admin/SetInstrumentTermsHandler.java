package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.MarketEvents;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.matching.TermsChange;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetInstrumentTermsDecoder;

/**
 * Handles SetInstrumentTerms, which changes an instrument's tick, lot and minimum order value, or counts the orders
 * that this would cancel. The minimum applies only to new orders.
 */
public final class SetInstrumentTermsHandler implements CommandHandler {
    private final SetInstrumentTermsDecoder decoder = new SetInstrumentTermsDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final MarketEvents events;
    private final OrderEvents orderEvents;
    private final OrderExecution execution;

    public SetInstrumentTermsHandler(
            final ExchangeState state,
            final MarketEvents events,
            final OrderEvents orderEvents,
            final OrderExecution execution) {
        this.state = state;
        this.events = events;
        this.orderEvents = orderEvents;
        this.execution = execution;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final long tick = decoder.tickSize() == 0 ? instrument.tickSize() : decoder.tickSize();
        final long lot = decoder.lotSize() == 0 ? instrument.lotSize() : decoder.lotSize();
        final long minNotional = decoder.minNotional() == 0 ? instrument.minNotional() : decoder.minNotional();
        final RejectReason reason = check(instrument, tick, lot, minNotional);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final boolean converts = tick != instrument.tickSize() || lot != instrument.lotSize();
        if (converts && instrument.purge() != null) {
            return RejectReason.OVERLOADED;
        }
        final TermsChange change = new TermsChange(state, execution, instrument, tick, lot);
        if (converts && change.lostCount() + change.keptCount() > ProtocolLimits.MAX_ORDERS_CONVERTED) {
            return RejectReason.BOOK_TOO_LARGE;
        }
        outcome.leavesQuantity(change.lostCount());
        outcome.fills(change.keptCount(), 0, 0);
        if (decoder.preview() == BooleanType.FALSE && (converts || minNotional != instrument.minNotional())) {
            if (converts) {
                change.apply(orderEvents);
            }
            instrument.minNotional(minNotional);
            events.termsChanged(instrument, reasonText);
        }
        return RejectReason.NONE;
    }

    private RejectReason check(final Instrument instrument, final long tick, final long lot, final long minNotional) {
        if (decoder.preview() != BooleanType.TRUE && decoder.preview() != BooleanType.FALSE) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetInstrumentTermsDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        if (tick < 0 || lot < 0 || Money.notionalPerTickLot(tick, lot) == Money.OVERFLOW) {
            return RejectReason.INVALID_TICK_OR_LOT;
        }
        return lot > instrument.maxOrderQuantity() || minNotional < ProtocolLimits.MIN_NOTIONAL
                ? RejectReason.INVALID_LIMIT
                : RejectReason.NONE;
    }
}
