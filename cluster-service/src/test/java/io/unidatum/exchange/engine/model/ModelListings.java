package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CreateInstrumentDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetListingDecoder;
import java.util.List;

/** Models how markets are announced, opened and delisted. */
final class ModelListings {
    private final ModelExchange exchange;
    private final ModelState state;

    ModelListings(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    void onCreated(final ModelInstrument instrument, final ModelCommand command, final CreateInstrumentDecoder d) {
        final boolean isLong = command.isLongForm(d);
        final long auction = isLong ? d.openingAuctionNs() : 0;
        if (isLong && d.minNotional() > instrument.minNotional) {
            instrument.minNotional = d.minNotional();
            exchange.adminEvents.terms(instrument, "");
        }
        if (isLong && d.listing() == ListingState.ANNOUNCED) {
            close(instrument, ListingState.ANNOUNCED, d.openTime(), auction, "new market");
        } else if (auction != 0 || exchange.generalHalt.isInProgress()) {
            start(instrument, auction, "new market");
        }
    }

    void onSetListing(final ModelCommand command) {
        final SetListingDecoder d = command.read(new SetListingDecoder());
        final ModelInstrument instrument = exchange.rules.instrument(d.instrumentId());
        Rejected.when(!command.isPrintable(SetListingDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final ListingState listing = state.setting(d.listing(), instrument.listing);
        final long openTime = state.setting(
                d.openTime(), Long.MIN_VALUE, instrument.listing == ListingState.ANNOUNCED ? instrument.until : 0);
        final long auction = state.setting(d.openingAuctionNs(), Long.MIN_VALUE, instrument.openingAuction);
        Rejected.when(
                listing == ListingState.NULL_VAL || listing == ListingState.SBE_UNKNOWN,
                RejectReason.UNKNOWN_ENUM_VALUE);
        final boolean announces = listing == ListingState.ANNOUNCED;
        Rejected.when(announces && instrument.listing == ListingState.LISTED, RejectReason.ALREADY_LISTED);
        final boolean isAhead = openTime > state.time && openTime <= state.time + 366 * ModelState.DAY;
        Rejected.when(openTime != 0 && !(announces && isAhead), RejectReason.INVALID_OPEN_TIME);
        Rejected.when(
                auction < 0 || auction > ModelState.DAY || auction != 0 && listing == ListingState.DELISTED,
                RejectReason.INVALID_DURATION);
        if (listing == instrument.listing
                && (!announces || openTime == instrument.until && auction == instrument.openingAuction)) {
            return;
        }
        Rejected.when(instrument.listing == ListingState.DELISTED && instrument.isPurging, RejectReason.OVERLOADED);
        if (listing == ListingState.LISTED) {
            open(instrument, auction, d.reason());
        } else {
            close(instrument, listing, openTime, auction, d.reason());
            cancelOrders(instrument);
        }
    }

    void open(final ModelInstrument instrument, final long auction, final String reason) {
        instrument.listing = ListingState.LISTED;
        instrument.openingAuction = 0;
        exchange.adminEvents.listing(instrument, 0, reason);
        start(instrument, auction, reason);
    }

    private void start(final ModelInstrument instrument, final long auction, final String reason) {
        exchange.generalHalt.setOrDefer(
                instrument, auction == 0 ? InstrumentStatus.OPEN : InstrumentStatus.AUCTION, auction, reason);
    }

    private void close(
            final ModelInstrument instrument,
            final ListingState listing,
            final long openTime,
            final long auction,
            final String reason) {
        instrument.listing = listing;
        instrument.openingAuction = auction;
        exchange.adminEvents.listing(instrument, openTime, reason);
        exchange.markets.set(instrument, InstrumentStatus.HALTED, openTime == 0 ? 0 : openTime - state.time, reason);
    }

    private void cancelOrders(final ModelInstrument instrument) {
        final List<ModelOrder> orders =
                state.orders(o -> o.instrument == instrument).toList();
        exchange.outcome.leaves = orders.size();
        if (exchange.purges.needsPurge(orders.size())) {
            exchange.purges.cover(orders, Side.NULL_VAL);
        } else {
            exchange.cancels.cancelAll(orders::contains, CancelReason.DELISTED);
        }
    }
}
