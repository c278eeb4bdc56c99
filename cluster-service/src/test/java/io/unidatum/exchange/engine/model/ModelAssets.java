package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.event.AssetChangedEncoder;
import io.unidatum.exchange.sbe.order.CreateAssetDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAssetDecoder;
import java.math.BigInteger;
import java.util.List;

/** Models the descriptions of assets. */
final class ModelAssets {
    record Description(String displayName, long scale, int decimals) {
        static final Description DEFAULT = new Description("", 1, 8);
    }

    private final ModelState state;
    private final EventWriter writer;

    ModelAssets(final ModelExchange exchange) {
        state = exchange.state;
        writer = exchange.writer;
    }

    void onCreated(final ModelCommand command, final CreateAssetDecoder d) {
        state.descriptions.put(d.assetId(), Description.DEFAULT);
        if (command.isLongForm(d)) {
            describe(d.assetId(), new Description(d.displayName(), d.scale(), d.decimals()), "");
        }
    }

    void onSetAsset(final ModelCommand command) {
        final SetAssetDecoder d = command.read(new SetAssetDecoder());
        Rejected.when(!state.assets.containsKey(d.assetId()), RejectReason.UNKNOWN_ASSET);
        Rejected.when(!command.isPrintable(SetAssetDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final Description present = state.descriptions.get(d.assetId());
        final long scale = state.setting(d.scale(), 0xffffffffL, present.scale);
        final int decimals = (int) state.setting(d.decimals(), 255, present.decimals);
        final String displayName =
                state.encodingVersion >= 14 && d.displayName().equals("\177")
                        ? present.displayName
                        : command.readable(SetAssetDecoder.displayNameEncodingOffset(), 64);
        Rejected.when(
                decimals > 8 || !List.of(1L, 1_000L, 1_000_000L).contains(scale), RejectReason.INVALID_ASSET_UNITS);
        Rejected.when(
                scale != state.descriptions.get(d.assetId()).scale && isInUse(d.assetId()), RejectReason.ASSET_IN_USE);
        describe(d.assetId(), new Description(displayName, scale, decimals), d.reason());
    }

    void checkScale(final int asset, final long scale) {
        Rejected.when(scale != state.descriptions.get(asset).scale, RejectReason.DEPOSIT_NOT_CHECKED);
    }

    void checkDecimals(final int asset, final long amount) {
        final BigInteger step = BigInteger.TEN.pow(8 - state.descriptions.get(asset).decimals);
        Rejected.when(Exact.of(amount).mod(step).signum() != 0, RejectReason.TOO_MANY_DECIMALS);
    }

    private boolean isInUse(final int asset) {
        return state.supply(asset).signum() != 0
                || state.instruments.values().stream()
                        .filter(market -> market.base == asset || market.quote == asset)
                        .anyMatch(market -> market.lastPrice != 0
                                || state.orders(order -> order.instrument == market)
                                        .findAny()
                                        .isPresent());
    }

    private void describe(final int asset, final Description description, final String reason) {
        if (description.equals(state.descriptions.put(asset, description))) {
            return;
        }
        final AssetChangedEncoder e = writer.next(new AssetChangedEncoder());
        writer.origin(e.origin());
        writer.addVersion8(e.assetId(asset)
                .displayName(description.displayName)
                .scale(description.scale)
                .decimals((short) description.decimals)
                .reason(reason));
    }
}
