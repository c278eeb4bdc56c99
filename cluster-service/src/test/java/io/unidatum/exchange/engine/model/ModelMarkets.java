package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetInstrumentRulesDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusDecoder;
import java.util.ArrayList;
import java.util.List;

/** Models changes of market status, which are caused by an operator, the price collar or a timer. */
final class ModelMarkets {
    private static final int MAX_PARTS = 999_999;

    private final ModelExchange exchange;
    private final ModelState state;
    private final ModelAuction auction;

    ModelMarkets(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        auction = new ModelAuction(exchange);
    }

    void onSetStatus(final ModelCommand command) {
        final SetInstrumentStatusDecoder d = command.read(new SetInstrumentStatusDecoder());
        final List<ModelInstrument> chosen = new ArrayList<>();
        if (d.instrumentId() == 0) {
            chosen.addAll(state.instruments.values());
        } else {
            chosen.add(exchange.rules.instrument(d.instrumentId()));
        }
        final InstrumentStatus status = d.status();
        Rejected.when(
                status == InstrumentStatus.NULL_VAL || status == InstrumentStatus.SBE_UNKNOWN,
                RejectReason.UNKNOWN_ENUM_VALUE);
        final long duration = d.durationNs() == SetInstrumentStatusDecoder.durationNsNullValue() ? 0 : d.durationNs();
        Rejected.when(
                !command.isPrintable(SetInstrumentStatusDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final boolean timed = status == InstrumentStatus.HALTED || status == InstrumentStatus.AUCTION;
        Rejected.when(
                duration < 0 || duration > ModelState.DAY || duration != 0 && !timed, RejectReason.INVALID_DURATION);
        Rejected.when(d.instrumentId() != 0 && chosen.get(0).listing != ListingState.LISTED, RejectReason.NOT_LISTED);
        if (status == InstrumentStatus.OPEN || status == InstrumentStatus.POST_ONLY) {
            chosen.forEach(ModelPurges::checkNotPurging);
        }
        if (d.instrumentId() == 0) {
            exchange.generalHalt.onSetAll(status, duration, d.reason());
            return;
        }
        if (status == InstrumentStatus.HALTED) {
            exchange.generalHalt.onHaltOne(chosen.get(0), duration, d.reason());
            return;
        }
        Rejected.when(!mayBecome(chosen.get(0), status), RejectReason.BOOK_CROSSED);
        set(chosen.get(0), status, duration, d.reason());
    }

    boolean mayBecome(final ModelInstrument instrument, final InstrumentStatus status) {
        final boolean opens = status == InstrumentStatus.OPEN || status == InstrumentStatus.POST_ONLY;
        final boolean byAuction = instrument.status == InstrumentStatus.AUCTION;
        return !opens || byAuction || !state.isCrossed(instrument);
    }

    void onSetRules(final ModelCommand command) {
        final SetInstrumentRulesDecoder d = command.read(new SetInstrumentRulesDecoder());
        final ModelInstrument instrument = exchange.rules.instrument(d.instrumentId());
        final long maxQuantity = state.setting(d.maxOrderQuantity(), Long.MIN_VALUE, instrument.maxQuantity);
        final int band = (int) state.setting(d.protectionBand(), Integer.MIN_VALUE, instrument.band);
        final int collar = (int) state.setting(d.collar(), Integer.MIN_VALUE, instrument.collar);
        final long halt = state.setting(d.haltDurationNs(), Long.MIN_VALUE, instrument.haltDuration);
        final long auction = state.setting(d.auctionDurationNs(), Long.MIN_VALUE, instrument.auctionDuration);
        Rejected.when(
                maxQuantity < instrument.lot || band < 1 || band > MAX_PARTS || collar < 0 || collar > MAX_PARTS,
                RejectReason.INVALID_LIMIT);
        Rejected.when(isNoDuration(halt) || isNoDuration(auction), RejectReason.INVALID_DURATION);
        Rejected.when(
                !command.isPrintable(SetInstrumentRulesDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        instrument.maxQuantity = maxQuantity;
        instrument.band = band;
        instrument.collar = collar;
        instrument.haltDuration = halt;
        instrument.auctionDuration = auction;
        exchange.adminEvents.rules(instrument, d.reason());
    }

    private static boolean isNoDuration(final long duration) {
        return duration < 0 || duration > ModelState.DAY;
    }

    /** Halts an instrument whose next trade would have been outside the collar. */
    void haltByCollar(final ModelInstrument instrument) {
        final ModelCommand command = exchange.writer.byItself();
        instrument.keepsStatus = false;
        instrument.status = InstrumentStatus.HALTED;
        instrument.until = instrument.haltDuration == 0 ? 0 : state.time + instrument.haltDuration;
        announce(instrument, "price collar");
        exchange.writer.end(command);
    }

    /** Publishes the status of an instrument if it has begun or ceased to refuse orders. */
    void publish(final ModelInstrument instrument) {
        if (toPublish(instrument) != instrument.publishedStatus) {
            final String refusal =
                    instrument.isClosedByPurge ? "orders are being cancelled" : "order entry is suspended";
            announce(instrument, toPublish(instrument) == instrument.status ? "orders are accepted again" : refusal);
        }
    }

    private void announce(final ModelInstrument instrument, final String reason) {
        instrument.publishedStatus = toPublish(instrument);
        exchange.adminEvents.status(instrument, reason);
    }

    private InstrumentStatus toPublish(final ModelInstrument instrument) {
        final boolean refuses = instrument.isClosedByPurge || exchange.retention.isSuspended();
        return refuses && instrument.status != InstrumentStatus.HALTED
                ? InstrumentStatus.CANCEL_ONLY
                : instrument.status;
    }

    /** Ends a timed halt or auction. */
    void timeIsUp(final ModelInstrument instrument) {
        if (instrument.isClosedByPurge) {
            instrument.until = state.time + ModelState.SECOND;
            announce(instrument, "orders are being cancelled");
            exchange.triggers.resume(instrument);
        } else if (instrument.listing == ListingState.ANNOUNCED) {
            exchange.listings.open(instrument, instrument.openingAuction, "opening time");
        } else if (instrument.statusAfterHalt != null && instrument.statusAfterHalt != InstrumentStatus.OPEN) {
            exchange.generalHalt.restore(instrument, "halt is over");
        } else if (instrument.status == InstrumentStatus.AUCTION) {
            change(instrument, InstrumentStatus.OPEN, 0, "auction is over");
        } else if (instrument.auctionDuration > 0) {
            change(instrument, InstrumentStatus.AUCTION, state.time + instrument.auctionDuration, "halt is over");
        } else if (state.isCrossed(instrument)) {
            // Resume the interrupted auction and end it immediately, to uncross the book.
            change(instrument, InstrumentStatus.AUCTION, 0, "halt is over");
            change(instrument, InstrumentStatus.OPEN, 0, "auction is over");
        } else {
            change(instrument, InstrumentStatus.OPEN, 0, "halt is over");
        }
    }

    /** Sets a status for a duration, or with 0 until it is changed. */
    void set(
            final ModelInstrument instrument, final InstrumentStatus status, final long duration, final String reason) {
        change(instrument, status, duration == 0 ? 0 : state.time + duration, reason);
    }

    private void change(
            final ModelInstrument instrument, final InstrumentStatus status, final long until, final String reason) {
        final boolean opens = status == InstrumentStatus.OPEN || status == InstrumentStatus.POST_ONLY;
        if (status == InstrumentStatus.OPEN
                && instrument.status != InstrumentStatus.AUCTION
                && state.triggered(instrument).stream().anyMatch(o -> o.interrupted)) {
            change(instrument, InstrumentStatus.AUCTION, 0, reason);
        }
        ModelPrices prices = new ModelPrices();
        if (opens && instrument.status == InstrumentStatus.AUCTION) {
            prices = auction.uncross(instrument);
        } else if (opens) {
            auction.leave(instrument);
        }
        instrument.status = status;
        instrument.until = until;
        instrument.statusAfterHalt = null;
        instrument.durationAfterHalt = 0;
        instrument.keepsStatus = false;
        announce(instrument, reason);
        exchange.triggers.elect(instrument, prices);
        exchange.triggers.resume(instrument);
    }
}
