package io.unidatum.exchange.engine.state.assets;

import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * What an operator may change about an asset.
 *
 * @param displayName may be empty.
 * @param scale the number of coins in one listed unit.
 * @param decimals the number of decimals that its deposits, withdrawals and transfers may have.
 */
public record AssetDescription(String displayName, long scale, int decimals) {
    public static final AssetDescription DEFAULT = new AssetDescription("", 1, ProtocolLimits.MAX_ASSET_DECIMALS);

    /** Returns NONE if the description is valid. Its display name is null if that could not be read. */
    public RejectReason check() {
        if (displayName == null) {
            return RejectReason.INVALID_NAME;
        }
        final boolean isKnownScale = scale == 1 || scale == 1_000 || scale == 1_000_000;
        return isKnownScale && decimals <= ProtocolLimits.MAX_ASSET_DECIMALS
                ? RejectReason.NONE
                : RejectReason.INVALID_ASSET_UNITS;
    }

    /** Whether an amount has no more decimals than the asset. */
    public boolean canExpress(final long amount) {
        long step = 1;
        for (int i = decimals; i < ProtocolLimits.MAX_ASSET_DECIMALS; i++) {
            step *= 10;
        }
        return amount % step == 0;
    }
}
