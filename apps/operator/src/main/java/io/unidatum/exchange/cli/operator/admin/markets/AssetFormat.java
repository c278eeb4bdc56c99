package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.runtime.Plural;
import java.util.Locale;

/**
 * How an asset is shown and counted.
 *
 * @param displayName empty if the asset is shown under its name.
 * @param decimals of its deposits and withdrawals.
 * @param scale the number of coins in one listed unit.
 */
public record AssetFormat(String displayName, int decimals, long scale) {
    static final AssetFormat DEFAULT = named("");

    public static AssetFormat named(final String displayName) {
        return new AssetFormat(displayName, ProtocolLimits.MAX_ASSET_DECIMALS, 1);
    }

    public static AssetFormat of(final AssetView asset) {
        final String displayName = asset.displayName().equals(asset.name()) ? "" : asset.displayName();
        return new AssetFormat(displayName, asset.decimals(), asset.scale());
    }

    public AdminRequest request(final int assetId, final String reason) {
        return commands -> commands.setAsset()
                .assetId(assetId)
                .displayName(displayName)
                .decimals((short) decimals)
                .scale(scale)
                .reason(reason);
    }

    /** Returns the size of one listed unit, such as {@code 1,000 coins}. */
    public String unit() {
        return String.format(Locale.ROOT, "%,d %s", scale, scale == 1 ? "coin" : "coins");
    }

    String describe(final String name) {
        return (displayName.isEmpty() ? "" : "shown as \"" + displayName + "\", ") + "1 " + name + " is " + unit()
                + ", deposits and withdrawals have " + Plural.of(decimals, "decimal");
    }
}
