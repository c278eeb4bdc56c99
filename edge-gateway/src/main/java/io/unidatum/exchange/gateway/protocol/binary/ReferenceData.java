package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.view.AssetInfo;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The markets and assets at one moment. Immutable.
 *
 * @param markets these include the delisted ones, so that a subscriber learns of a delisting.
 */
record ReferenceData(List<InstrumentInfo> markets, Map<Integer, AssetInfo> assets) {
    /** The markets are read first, because the directory gains an asset before any market that trades it. */
    static ReferenceData of(final InstrumentDirectory directory) {
        return new ReferenceData(directory.withDelisted(), directory.assets());
    }

    boolean isCurrent(final InstrumentDirectory directory) {
        return markets == directory.withDelisted() && assets == directory.assets();
    }

    /** Returns the markets that are new or have changed since an earlier moment. */
    List<InstrumentInfo> marketsChangedSince(final ReferenceData earlier) {
        final Set<InstrumentInfo> known = new HashSet<>(earlier.markets);
        return markets.stream().filter(market -> !known.contains(market)).toList();
    }

    /** Returns the assets whose description has changed since an earlier moment. */
    List<AssetInfo> assetsChangedSince(final ReferenceData earlier) {
        return assets.values().stream()
                .filter(asset -> !asset.equals(earlier.assets.getOrDefault(asset.assetId(), asset)))
                .toList();
    }
}
