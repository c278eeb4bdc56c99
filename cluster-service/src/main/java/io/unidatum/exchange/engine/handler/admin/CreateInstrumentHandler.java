package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.book.IndexedListener;
import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.events.MarketEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.Listings;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.InstrumentRegistry;
import io.unidatum.exchange.engine.state.trading.InstrumentTerms;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.CreateInstrumentDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.concurrent.UnsafeBuffer;

/** Handles CreateInstrument, which adds an instrument with an empty book. */
public final class CreateInstrumentHandler implements CommandHandler {
    private static final int SYMBOL_LENGTH = CreateInstrumentDecoder.symbolLength();

    /** The word with which an operator names all markets. */
    private static final String ALL = "ALL";

    private final CreateInstrumentDecoder decoder = new CreateInstrumentDecoder();
    private final ExchangeState state;
    private final AdminEvents events;
    private final MarketEvents marketEvents;
    private final Listings listings;
    private final IndexedListener matchListener;

    public CreateInstrumentHandler(
            final ExchangeState state,
            final AdminEvents events,
            final MarketEvents marketEvents,
            final Listings listings,
            final IndexedListener matchListener) {
        this.state = state;
        this.events = events;
        this.marketEvents = marketEvents;
        this.listings = listings;
        this.matchListener = matchListener;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final long id = decoder.instrumentId();
        if (id == 0 || id == CreateInstrumentDecoder.instrumentIdNullValue()) {
            return RejectReason.MALFORMED;
        }
        final Asset base = state.assets.get(decoder.baseAsset());
        final Asset quote = state.assets.get(decoder.quoteAsset());
        if (base == null || quote == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        final UnsafeBuffer symbol = new UnsafeBuffer(new byte[SYMBOL_LENGTH]);
        symbol.putBytes(
                0, decoder.buffer(), decoder.offset() + CreateInstrumentDecoder.symbolEncodingOffset(), SYMBOL_LENGTH);
        if (base == quote || !symbol.equals(symbolOf(base, quote))) {
            return RejectReason.INVALID_NAME;
        }
        final RejectReason reason = checkNumbers();
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (state.instruments.get(id) != null || state.instruments.hasSymbol(symbol)) {
            return RejectReason.ALREADY_EXISTS;
        }
        if (state.refusesAmbiguousNames() && isAmbiguous(InstrumentRegistry.joinedSymbol(base, quote))) {
            return RejectReason.AMBIGUOUS_NAME;
        }
        final boolean isLong = state.hasListings()
                && command.hasFieldsOf(
                        CreateInstrumentDecoder.listingSinceVersion(), CreateInstrumentDecoder.BLOCK_LENGTH);
        final RejectReason refusal = isLong ? checkListing() : RejectReason.NONE;
        if (refusal != RejectReason.NONE) {
            return refusal;
        }
        if (state.instruments.isFull()) {
            return RejectReason.OVERLOADED;
        }
        final InstrumentTerms terms = new InstrumentTerms(
                id,
                symbol,
                base,
                quote,
                decoder.tickSize(),
                decoder.lotSize(),
                decoder.maxOrderQuantity(),
                decoder.protectionBand());
        start(state.instruments.create(terms, state.orders, matchListener), isLong);
        return RejectReason.NONE;
    }

    private void start(final Instrument instrument, final boolean isLong) {
        events.instrumentCreated(instrument);
        if (!isLong) {
            listings.begin(instrument, ListingState.LISTED, 0, 0);
            return;
        }
        if (decoder.minNotional() > instrument.minNotional()) {
            instrument.minNotional(decoder.minNotional());
            marketEvents.termsChanged(instrument, FixedText.EMPTY);
        }
        listings.begin(instrument, listing(), decoder.openTime(), decoder.openingAuctionNs());
    }

    /** A program that predates this field leaves a zero in it once it is linked with the present encoder. */
    private ListingState listing() {
        return decoder.listingRaw() == 0 ? ListingState.LISTED : decoder.listing();
    }

    private boolean isAmbiguous(final String joinedSymbol) {
        return joinedSymbol.equals(ALL) || state.instruments.hasJoinedSymbol(joinedSymbol);
    }

    private RejectReason checkListing() {
        if (decoder.minNotional() != 0 && decoder.minNotional() < ProtocolLimits.MIN_NOTIONAL) {
            return RejectReason.INVALID_LIMIT;
        }
        return listing() == ListingState.DELISTED
                ? RejectReason.UNKNOWN_ENUM_VALUE
                : listings.check(listing(), decoder.openTime(), decoder.openingAuctionNs());
    }

    private RejectReason checkNumbers() {
        final long tick = decoder.tickSize();
        final long lot = decoder.lotSize();
        if (tick <= 0 || lot <= 0 || Money.notionalPerTickLot(tick, lot) == Money.OVERFLOW) {
            return RejectReason.INVALID_TICK_OR_LOT;
        }
        final int band = decoder.protectionBand();
        return decoder.maxOrderQuantity() < lot || band < 1 || band >= Money.PARTS_PER_MILLION
                ? RejectReason.INVALID_LIMIT
                : RejectReason.NONE;
    }

    private static UnsafeBuffer symbolOf(final Asset base, final Asset quote) {
        final byte[] bytes = new byte[SYMBOL_LENGTH];
        final int length = Ascii.putName(bytes, 0, base.name);
        bytes[length] = '/';
        Ascii.putName(bytes, length + 1, quote.name);
        return new UnsafeBuffer(bytes);
    }
}
