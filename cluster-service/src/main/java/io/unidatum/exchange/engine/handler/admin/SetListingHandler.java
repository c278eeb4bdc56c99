package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.Listings;
import io.unidatum.exchange.engine.rules.OmittedSettings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetListingDecoder;

/** Handles SetListing, which announces, reschedules, opens, delists or relists an instrument. */
public final class SetListingHandler implements CommandHandler {
    private final SetListingDecoder decoder = new SetListingDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final OmittedSettings omitted;
    private final Listings listings;

    public SetListingHandler(final ExchangeState state, final Listings listings) {
        this.state = state;
        this.omitted = new OmittedSettings(state);
        this.listings = listings;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + SetListingDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final ListingState listing =
                omitted.orPresent(decoder.listing(), ListingState.NULL_VAL, instrument.lifecycle.listing());
        final long openTime = omitted.orPresent(
                decoder.openTime(), SetListingDecoder.openTimeNullValue(), listings.openTime(instrument));
        final long auctionNs = omitted.orPresent(
                decoder.openingAuctionNs(),
                SetListingDecoder.openingAuctionNsNullValue(),
                instrument.lifecycle.openingAuctionNs());
        if (listing == ListingState.ANNOUNCED && instrument.lifecycle.isListed()) {
            return RejectReason.ALREADY_LISTED;
        }
        final RejectReason reason = listings.check(listing, openTime, auctionNs);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (listing == ListingState.DELISTED) {
            outcome.leavesQuantity(listings.delist(instrument, reasonText));
        } else if (!instrument.lifecycle.isListed() && instrument.purge() != null) {
            // The orders from before its delisting are still being cancelled.
            return RejectReason.OVERLOADED;
        } else if (listing == ListingState.ANNOUNCED) {
            listings.announce(instrument, openTime, auctionNs, reasonText);
        } else {
            listings.open(instrument, auctionNs, reasonText);
        }
        return RejectReason.NONE;
    }
}
