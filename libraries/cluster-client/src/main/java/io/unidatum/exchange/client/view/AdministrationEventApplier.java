package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.event.AssetChangedDecoder;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import io.unidatum.exchange.sbe.event.EncodingVersionChangedDecoder;
import io.unidatum.exchange.sbe.event.FeeTierChangedDecoder;
import io.unidatum.exchange.sbe.event.GenesisAppliedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentCreatedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentRulesChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentStatusChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentTermsChangedDecoder;
import io.unidatum.exchange.sbe.event.ListingChangedDecoder;
import io.unidatum.exchange.sbe.event.MarketFeesChangedDecoder;
import io.unidatum.exchange.sbe.event.PrincipalChangedDecoder;
import io.unidatum.exchange.sbe.event.VolumeTierChangedDecoder;

/** Applies administrative events to the view: assets, instruments, fee tiers and principals. */
final class AdministrationEventApplier {
    private final ViewChanges changes;
    private final ViewState state;

    AdministrationEventApplier(final ViewChanges changes) {
        this.changes = changes;
        this.state = changes.state;
    }

    void onGenesis(final GenesisAppliedDecoder genesis) {
        final String key = Hashes.hex(genesis.operatorKey());
        state.principals.put(key, new PrincipalView(key, Role.OPERATOR, true));
    }

    void onAsset(final AssetCreatedDecoder asset) {
        put(new AssetView(asset.assetId(), asset.name()));
    }

    void onAssetDescription(final AssetChangedDecoder asset) {
        final String name = state.assets.get(asset.assetId()).name();
        put(new AssetView(asset.assetId(), name, asset.displayName(), asset.decimals(), asset.scale()));
    }

    void onFeeTier(final FeeTierChangedDecoder feeTier) {
        state.put(new FeeTierView(feeTier.feeTier(), feeTier.makerRate(), feeTier.takerRate()));
    }

    void onVolumeTier(final VolumeTierChangedDecoder tier) {
        if (tier.assetId() != state.fees.volumeAsset()) {
            state.accounts.values().forEach(AccountView::forgetVolume);
        }
        state.fees.setMinVolume(tier.feeTier(), tier.assetId(), tier.minVolume());
    }

    void onMarketFees(final MarketFeesChangedDecoder own) {
        state.fees.setOwn(
                own.instrumentId(),
                own.feeTier(),
                own.enabled() == BooleanType.TRUE ? new FeeSchedule.Rates(own.makerRate(), own.takerRate()) : null);
    }

    void onPrincipal(final PrincipalChangedDecoder principal) {
        final String key = Hashes.hex(principal.publicKey());
        state.principals.put(key, new PrincipalView(key, principal.role(), principal.enabled() == BooleanType.TRUE));
    }

    void onEncodingVersion(final EncodingVersionChangedDecoder encodingVersion) {
        state.encodingVersion = encodingVersion.encodingVersion();
    }

    void onInstrument(final InstrumentCreatedDecoder instrument) {
        final InstrumentView view = new InstrumentView(
                (int) instrument.instrumentId(),
                instrument.symbol(),
                instrument.baseAsset(),
                instrument.quoteAsset(),
                instrument.tickSize(),
                instrument.lotSize(),
                instrument.maxOrderQuantity(),
                instrument.protectionBand());
        state.put(view);
        changes.listener.onInstrument(view);
    }

    void onInstrumentStatus(final InstrumentStatusChangedDecoder instrumentStatus) {
        final InstrumentView view = changes.instrument(instrumentStatus.instrumentId());
        if (view != null) {
            final long until = instrumentStatus.until();
            view.status(
                    instrumentStatus.status(), until == InstrumentStatusChangedDecoder.untilNullValue() ? 0 : until);
            changes.listener.onInstrument(view);
        }
    }

    void onInstrumentRules(final InstrumentRulesChangedDecoder instrumentRules) {
        final InstrumentView view = changes.instrument(instrumentRules.instrumentId());
        if (view != null) {
            view.rules(
                    instrumentRules.maxOrderQuantity(),
                    instrumentRules.protectionBand(),
                    instrumentRules.collar(),
                    instrumentRules.haltDurationNs(),
                    instrumentRules.auctionDurationNs());
            changes.listener.onInstrument(view);
        }
    }

    void onListing(final ListingChangedDecoder listing) {
        final InstrumentView view = changes.instrument(listing.instrumentId());
        if (view != null) {
            view.listing(listing.listing(), listing.openTime(), listing.openingAuctionNs());
            changes.listener.onInstrument(view);
        }
    }

    void onInstrumentTerms(final InstrumentTermsChangedDecoder terms) {
        final InstrumentView view = changes.instrument(terms.instrumentId());
        if (view != null) {
            state.trailing.onTickChange(view, terms.tickSize());
            view.terms(terms.tickSize(), terms.lotSize(), terms.minNotional());
            changes.listener.onInstrument(view);
        }
    }

    private void put(final AssetView asset) {
        state.put(asset);
        changes.listener.onAsset(asset);
    }
}
