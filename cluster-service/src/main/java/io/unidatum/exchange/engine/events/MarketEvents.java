package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OriginEncoder;
import io.unidatum.exchange.sbe.event.AuctionUncrossedEncoder;
import io.unidatum.exchange.sbe.event.InstrumentRulesChangedEncoder;
import io.unidatum.exchange.sbe.event.InstrumentStatusChangedEncoder;
import io.unidatum.exchange.sbe.event.InstrumentTermsChangedEncoder;
import io.unidatum.exchange.sbe.event.ListingChangedEncoder;

/** Writes events for an instrument's status, listing, terms, rules and auctions. */
public final class MarketEvents {
    /** Length of the block in schema version 0. */
    private static final int STATUS_LENGTH_0 = InstrumentStatusChangedEncoder.untilEncodingOffset();

    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final InstrumentStatusChangedEncoder statusChanged = new InstrumentStatusChangedEncoder();
    private final InstrumentRulesChangedEncoder rulesChanged = new InstrumentRulesChangedEncoder();
    private final ListingChangedEncoder listingChanged = new ListingChangedEncoder();
    private final InstrumentTermsChangedEncoder termsChanged = new InstrumentTermsChangedEncoder();
    private final AuctionUncrossedEncoder uncrossed = new AuctionUncrossedEncoder();

    public MarketEvents(final JournalFramer framer, final OriginWriter origin) {
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes a status change. {@code until} is the end of a timed status, or {@link Deadlines#NEVER}. */
    public void statusChanged(
            final Instrument instrument, final long until, final FixedText reason, final boolean byCommand) {
        final int offset = until == Deadlines.NEVER
                ? framer.next(STATUS_LENGTH_0)
                : framer.next(InstrumentStatusChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1);
        statusChanged
                .wrapAndApplyHeader(framer.buffer(), offset, header)
                .instrumentSequence(instrument.nextSequence())
                .instrumentId(instrument.id)
                .status(instrument.publishedStatus());
        if (until != Deadlines.NEVER) {
            statusChanged.until(until);
        }
        writeOrigin(statusChanged.origin(), byCommand);
        reason.write(
                statusChanged.buffer(), statusChanged.offset() + InstrumentStatusChangedEncoder.reasonEncodingOffset());
    }

    /** Writes a change of listing. The opening time is 0 unless the instrument is announced for a time. */
    public void listingChanged(
            final Instrument instrument, final long openTime, final FixedText reason, final boolean byCommand) {
        listingChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(ListingChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_8),
                        header)
                .instrumentSequence(instrument.nextSequence())
                .openTime(openTime)
                .openingAuctionNs(instrument.lifecycle.openingAuctionNs())
                .instrumentId(instrument.id)
                .listing(instrument.lifecycle.listing());
        writeOrigin(listingChanged.origin(), byCommand);
        reason.write(framer.buffer(), listingChanged.offset() + ListingChangedEncoder.reasonEncodingOffset());
    }

    public void termsChanged(final Instrument instrument, final FixedText reason) {
        termsChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(InstrumentTermsChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_8),
                        header)
                .instrumentSequence(instrument.nextSequence())
                .tickSize(instrument.tickSize())
                .lotSize(instrument.lotSize())
                .minNotional(instrument.minNotional())
                .instrumentId(instrument.id);
        origin.write(termsChanged.origin());
        reason.write(framer.buffer(), termsChanged.offset() + InstrumentTermsChangedEncoder.reasonEncodingOffset());
    }

    public void rulesChanged(final Instrument instrument, final FixedText reason) {
        rulesChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(InstrumentRulesChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1),
                        header)
                .instrumentId(instrument.id)
                .instrumentSequence(instrument.nextSequence())
                .maxOrderQuantity(instrument.maxOrderQuantity())
                .haltDurationNs(instrument.haltDurationNs())
                .auctionDurationNs(instrument.auctionDurationNs())
                .protectionBand(instrument.protectionBand())
                .collar(instrument.collar());
        origin.write(rulesChanged.origin());
        reason.write(
                rulesChanged.buffer(), rulesChanged.offset() + InstrumentRulesChangedEncoder.reasonEncodingOffset());
    }

    /** Writes an auction's result, given in ticks and lots. Its trades follow as separate events. */
    public void uncrossed(
            final Instrument instrument, final long ticks, final long volumeLots, final long surplusLots) {
        uncrossed
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(AuctionUncrossedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1),
                        header)
                .instrumentSequence(instrument.nextSequence())
                .price(instrument.price(ticks))
                .volume(instrument.quantity(volumeLots))
                .surplus(instrument.quantity(surplusLots))
                .instrumentId(instrument.id);
    }

    private void writeOrigin(final OriginEncoder target, final boolean byCommand) {
        if (byCommand) {
            origin.write(target);
        } else {
            origin.writeNone(target);
        }
    }
}
