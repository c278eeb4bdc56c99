package io.unidatum.exchange.gateway.core.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import java.util.Locale;

/**
 * A snapshot of an instrument. Immutable.
 *
 * @param symbol the symbol, such as {@code DEC/USD}.
 * @param tickSize price step, units of 10<sup>-8</sup>.
 * @param lotSize quantity step, units of 10<sup>-8</sup>.
 * @param maxOrderQuantity largest order, units of 10<sup>-8</sup>.
 * @param protectionBand the price protection band for market orders, in parts per million.
 * @param statusUntilNs the cluster time at which the status changes automatically, or 0 if it does not.
 * @param minNotional the smallest value of a new order, units of 10<sup>-8</sup> quote.
 * @param compactSymbol the name in FIX and the spot API; see {@link InstrumentView#compactSymbol()}.
 */
public record InstrumentInfo(
        int instrumentId,
        String symbol,
        int baseAsset,
        int quoteAsset,
        String base,
        String quote,
        long tickSize,
        long lotSize,
        long maxOrderQuantity,
        int protectionBand,
        InstrumentStatus status,
        long statusUntilNs,
        CollarRules rules,
        long minNotional,
        Listing listing,
        String compactSymbol) {
    private static final long UNITS_PER_PPM = 100;
    private static final long NS_PER_MS = 1_000_000;

    /**
     * The circuit breaker settings of an instrument.
     *
     * @param collar the distance from the last price at which trading halts, in parts per million; 0 disables the
     *     collar.
     * @param haltDurationNs the duration of the halt; 0 if it lasts until an operator ends it.
     * @param auctionDurationNs the duration of the reopening auction; 0 if trading resumes without one.
     */
    public record CollarRules(int collar, long haltDurationNs, long auctionDurationNs) {}

    /**
     * Whether an instrument is announced, listed or delisted.
     *
     * @param opensAtNs the cluster time at which an announced instrument opens; 0 if there is none.
     * @param auctionDurationNs the duration of its opening auction; 0 if there is none.
     */
    public record Listing(ListingState state, long opensAtNs, long auctionDurationNs) {}

    public static InstrumentInfo of(final InstrumentView view, final ExchangeView exchange) {
        return new InstrumentInfo(
                view.instrumentId(),
                view.symbol(),
                view.baseAsset(),
                view.quoteAsset(),
                exchange.asset(view.baseAsset()).name(),
                exchange.asset(view.quoteAsset()).name(),
                view.tickSize(),
                view.lotSize(),
                view.maxOrderQuantity(),
                view.protectionBand(),
                view.status(),
                view.statusUntil(),
                new CollarRules(view.collar(), view.haltDuration(), view.auctionDuration()),
                view.minNotional(),
                new Listing(view.listing(), view.opensAt(), view.openingAuctionDuration()),
                view.compactSymbol());
    }

    public boolean isListed() {
        return listing.state() == ListingState.LISTED;
    }

    public boolean isDelisted() {
        return listing.state() == ListingState.DELISTED;
    }

    /** Whether another snapshot of this instrument has the same listing, terms and rules, whatever its status. */
    public boolean hasSameTermsAs(final InstrumentInfo other) {
        return tickSize == other.tickSize
                && lotSize == other.lotSize
                && minNotional == other.minNotional
                && maxOrderQuantity == other.maxOrderQuantity
                && protectionBand == other.protectionBand
                && rules.equals(other.rules)
                && listing.equals(other.listing);
    }

    /** Renders the instrument for the symbol list. */
    public ObjectNode toJson() {
        return Json.object()
                .put("symbol", symbol)
                .put("base", base)
                .put("quote", quote)
                .put("status", name(status))
                .put("status_until", statusUntilNs == 0 ? null : Times.text(statusUntilNs))
                .put("listing", listing.state().name().toLowerCase(Locale.ROOT))
                .put("opens_at", listing.opensAtNs() == 0 ? null : Times.text(listing.opensAtNs()))
                .put("opening_auction_ms", listing.auctionDurationNs() / NS_PER_MS)
                .put("tick_size", Amounts.text(tickSize))
                .put("lot_size", Amounts.text(lotSize))
                .put("min_quantity", Amounts.text(lotSize))
                .put("max_quantity", Amounts.text(maxOrderQuantity))
                .put("min_notional", Amounts.text(minNotional))
                .put("protection_band", Amounts.text(protectionBand * UNITS_PER_PPM))
                .put("collar", rules.collar() == 0 ? null : Amounts.text(rules.collar() * UNITS_PER_PPM))
                .put("halt_duration_ms", rules.haltDurationNs() / NS_PER_MS)
                .put("auction_duration_ms", rules.auctionDurationNs() / NS_PER_MS)
                .put("instrument_id", Integer.toUnsignedString(instrumentId));
    }

    /** Returns the API name of a status, such as {@code open}. */
    public static String name(final InstrumentStatus status) {
        return status.name().toLowerCase(Locale.ROOT);
    }
}
