package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.sbe.event.AssetChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentTermsChangedDecoder;
import io.unidatum.exchange.sbe.event.ListingChangedDecoder;

/** Turns changes of listings, of instruments' terms and of assets' descriptions into rows. Not thread safe. */
final class ListingTranslator extends Translator {
    private static final String LISTING = """
        UPDATE instruments SET listing = ?, opens_at = ?, opening_auction_ns = ?, sequence = ?, updated_at = ?
        WHERE instrument_id = ?
        """;
    private static final String TERMS = """
        UPDATE instruments SET tick_size = ?, lot_size = ?, min_notional = ?, sequence = ?, updated_at = ?
        WHERE instrument_id = ?
        """;
    private static final String ASSET =
            "UPDATE assets SET display_name = nullif(?, ''), decimals = ?, scale = ? WHERE asset_id = ?";

    @Override
    public void onListingChanged(final ListingChangedDecoder event) {
        final long openTime = event.openTime();
        batch.reference.add(
                LISTING,
                event.listingRaw(),
                openTime == 0 ? null : ReferenceRows.time(openTime),
                event.openingAuctionNs(),
                sequence,
                ReferenceRows.time(time),
                event.instrumentId());
        final AuditDetails details = new AuditDetails("ListingChanged")
                .number("instrumentId", event.instrumentId())
                .text("listing", event.listing().name())
                .amount("openTime", openTime)
                .amount("openingAuctionNs", event.openingAuctionNs())
                .text("reason", event.reason());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
        batch.reference.add(
                TERMS,
                event.tickSize(),
                event.lotSize(),
                event.minNotional(),
                sequence,
                ReferenceRows.time(time),
                event.instrumentId());
        final AuditDetails details = new AuditDetails("InstrumentTermsChanged")
                .number("instrumentId", event.instrumentId())
                .amount("tickSize", event.tickSize())
                .amount("lotSize", event.lotSize())
                .amount("minNotional", event.minNotional())
                .text("reason", event.reason());
        batch.audit(sequence, time, null, event.origin(), details);
    }

    @Override
    public void onAssetChanged(final AssetChangedDecoder event) {
        batch.reference.add(ASSET, event.displayName(), event.decimals(), event.scale(), event.assetId());
        final AuditDetails details = new AuditDetails("AssetChanged")
                .number("assetId", event.assetId())
                .text("displayName", event.displayName())
                .number("decimals", event.decimals())
                .number("scale", event.scale())
                .text("reason", event.reason());
        batch.audit(sequence, time, null, event.origin(), details);
    }
}
