package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.client.view.AssetView;

/** An asset as the protocols describe it. The components are those of {@link AssetView}. Immutable. */
public record AssetInfo(int assetId, String name, String displayName, int decimals, long scale) {
    public static AssetInfo of(final AssetView view) {
        return new AssetInfo(view.assetId(), view.name(), view.displayName(), view.decimals(), view.scale());
    }
}
