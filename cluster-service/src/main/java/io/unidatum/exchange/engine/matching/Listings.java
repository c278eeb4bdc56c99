package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.events.MarketEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.Lifecycle;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Announces, opens and delists markets. An announced market is halted until its opening time, which is therefore the
 * deadline of its status.
 */
public final class Listings {
    private static final FixedText IS_NEW = FixedText.of("new market");
    private static final FixedText OPENING_TIME = FixedText.of("opening time");

    private final ExchangeState state;
    private final MarketEvents events;
    private final MarketStatus market;
    private final GeneralHalt generalHalt;
    private final BulkCancellation cancellation;

    public Listings(
            final ExchangeState state,
            final MarketEvents events,
            final MarketStatus market,
            final GeneralHalt generalHalt,
            final BulkCancellation cancellation) {
        this.state = state;
        this.events = events;
        this.market = market;
        this.generalHalt = generalHalt;
        this.cancellation = cancellation;
    }

    /** Checks the values of a command. */
    public RejectReason check(final ListingState listing, final long openTime, final long auctionNs) {
        if (listing == ListingState.SBE_UNKNOWN || listing == ListingState.NULL_VAL) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final boolean isAhead =
                openTime > state.time() && openTime - state.time() <= ProtocolLimits.MAX_ANNOUNCEMENT_NS;
        if (openTime != 0 && !(listing == ListingState.ANNOUNCED && isAhead)) {
            return RejectReason.INVALID_OPEN_TIME;
        }
        final long longest = listing == ListingState.DELISTED ? 0 : EngineLimits.MAX_STATUS_DURATION_NS;
        return auctionNs < 0 || auctionNs > longest ? RejectReason.INVALID_DURATION : RejectReason.NONE;
    }

    /**
     * Announces a new instrument, or starts its auction or halt, if needed. An instrument is created listed and open.
     */
    public void begin(
            final Instrument instrument, final ListingState listing, final long openTime, final long auctionNs) {
        if (listing == ListingState.ANNOUNCED) {
            announce(instrument, openTime, auctionNs, IS_NEW);
        } else if (auctionNs != 0 || generalHalt.isInProgress()) {
            generalHalt.setOrDefer(instrument, firstStatus(auctionNs), auctionNs, IS_NEW, true);
        }
    }

    /**
     * Announces an instrument, unless it is already announced with the same time and auction. With an opening time of
     * 0, it waits for an operator to open it.
     */
    public void announce(
            final Instrument instrument, final long openTime, final long auctionNs, final FixedText reason) {
        final Lifecycle lifecycle = instrument.lifecycle;
        final long deadline = openTime == 0 ? Deadlines.NEVER : openTime;
        if (lifecycle.listing() == ListingState.ANNOUNCED
                && lifecycle.openingAuctionNs() == auctionNs
                && state.deadlines.instruments.time(instrument) == deadline) {
            return;
        }
        lifecycle.listing(ListingState.ANNOUNCED, auctionNs);
        events.listingChanged(instrument, openTime, reason, true);
        market.set(instrument, InstrumentStatus.HALTED, openTime == 0 ? 0 : openTime - state.time(), reason);
    }

    /** Opens an instrument, unless it is already listed. */
    public void open(final Instrument instrument, final long auctionNs, final FixedText reason) {
        if (!instrument.lifecycle.isListed()) {
            open(instrument, auctionNs, reason, true);
        }
    }

    /** Delists an instrument, unless it is already delisted. Returns the number of orders that this cancels. */
    public int delist(final Instrument instrument, final FixedText reason) {
        if (instrument.lifecycle.listing() == ListingState.DELISTED) {
            return 0;
        }
        instrument.lifecycle.listing(ListingState.DELISTED, 0);
        events.listingChanged(instrument, 0, reason, true);
        market.set(instrument, InstrumentStatus.HALTED, 0, reason);
        return cancellation.cancelDelisted(instrument);
    }

    /** Opens an announced instrument whose time has come, or ends the expired status of a listed one. */
    public void onDue(final Instrument instrument) {
        if (instrument.lifecycle.isListed()) {
            generalHalt.onDue(instrument);
        } else {
            open(instrument, instrument.lifecycle.openingAuctionNs(), OPENING_TIME, false);
        }
    }

    private void open(
            final Instrument instrument, final long auctionNs, final FixedText reason, final boolean byCommand) {
        instrument.lifecycle.listing(ListingState.LISTED, 0);
        events.listingChanged(instrument, 0, reason, byCommand);
        generalHalt.setOrDefer(instrument, firstStatus(auctionNs), auctionNs, reason, byCommand);
    }

    /** Returns the time at which an announced instrument opens; 0 if it has none. */
    public long openTime(final Instrument instrument) {
        final long time = state.deadlines.instruments.time(instrument);
        return instrument.lifecycle.listing() == ListingState.ANNOUNCED && time != Deadlines.NEVER ? time : 0;
    }

    private static InstrumentStatus firstStatus(final long auctionNs) {
        return auctionNs == 0 ? InstrumentStatus.OPEN : InstrumentStatus.AUCTION;
    }
}
