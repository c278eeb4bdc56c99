package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.FieldText;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.sbe.order.SetAssetEncoder;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that describe an asset. */
public final class AssetOptions {
    public static final String DISPLAY_NAME = "--display-name";
    public static final String DECIMALS = "--decimals";
    public static final String SCALE = "--scale";

    private static final String DECOIN = "DEC";
    private static final Map<String, Long> SCALES =
            Map.of("1", 1L, "1000", 1_000L, "1,000", 1_000L, "1000000", 1_000_000L, "1,000,000", 1_000_000L);

    @Option(
            names = DISPLAY_NAME,
            paramLabel = "TEXT",
            description = "The name that people know, such as Litecoin. The asset's own name removes it")
    private String displayName;

    @Option(
            names = DECIMALS,
            paramLabel = "NUMBER",
            description = "Decimals of deposits and withdrawals, 0 to 8; a new asset has 8")
    private Integer decimals;

    @Option(
            names = SCALE,
            paramLabel = "COINS",
            completionCandidates = Scales.class,
            description = "Coins in one listed unit: 1, or 1000 or 1000000 for a cheap coin. It can change only while "
                    + "the asset is unused")
    private String scale;

    /** Returns the description of the named asset with the given options in place of its own values. */
    AssetFormat appliedTo(final AssetFormat before, final String name) {
        if (decimals != null && (decimals < 0 || decimals > ProtocolLimits.MAX_ASSET_DECIMALS)) {
            throw new UserError("--decimals must be a number from 0 to " + ProtocolLimits.MAX_ASSET_DECIMALS);
        }
        return new AssetFormat(
                displayName == null ? before.displayName() : displayName(name),
                decimals == null ? before.decimals() : decimals,
                scale == null ? before.scale() : scale(name));
    }

    /** Returns the command that gives an asset those values of a description that the options name. */
    AdminRequest request(
            final int assetId, final AssetFormat after, final OmittedOptions omitted, final String reason) {
        return commands -> commands.setAsset()
                .assetId(assetId)
                .displayName(omitted.field(displayName, after.displayName(), ReadableTexts.OMITTED))
                .decimals(omitted.field(decimals, (short) after.decimals(), SetAssetEncoder.decimalsNullValue()))
                .scale(omitted.field(scale, after.scale(), SetAssetEncoder.scaleNullValue()))
                .reason(reason);
    }

    private String displayName(final String name) {
        final String text = FieldText.utf8("a display name", displayName.strip(), ReadableTexts.MAX_LABEL_LENGTH);
        if (!ReadableTexts.isValid(text, ReadableTexts.MAX_LABEL_LENGTH)) {
            throw new UserError("a display name is " + AccountNames.RULE);
        }
        return text.equals(name) ? "" : text;
    }

    private long scale(final String name) {
        final Long coins = SCALES.get(scale.strip());
        if (coins == null) {
            throw new UserError("--scale must be 1, 1000 or 1000000");
        }
        if (coins != 1 && name.equals(DECOIN)) {
            throw new UserError(DECOIN + " cannot have a scale: settlement moves one coin for each " + DECOIN);
        }
        return coins;
    }

    /** Adds the names of the scales to an action's words. */
    static Declaration withScales(final Declaration action) {
        return action.choice("1", "1 coin").choice("1000", "1,000 coins").choice("1000000", "1,000,000 coins");
    }

    static final class Scales implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("1", "1000", "1000000").iterator();
        }
    }
}
