package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.RateConverter;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.runtime.settings.Rates;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Locale;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that set the fee schedule. */
public final class FeeActions {
    private static final String TIER = "Tier number, 0 to 254";
    private static final String MAKER = "Maker's rate: 1000 or 0.1%%. A negative one is a rebate";
    private static final String TAKER = "Taker's rate";

    private FeeActions() {}

    /** {@code exchange admin fee-tier}. */
    @Command(
            name = "fee-tier",
            description = "Creates or changes a fee tier. Open orders keep their rates.",
            footer = {"", "Example: exchange admin fee-tier 2 -0.005%% 0.04%%"},
            preprocessor = NegativeRates.class)
    public static final class FeeTier extends AdminAction {
        @Parameters(index = "0", paramLabel = "TIER", description = TIER)
        private int tier;

        @Parameters(index = "1", paramLabel = "MAKER_PPM", converter = RateConverter.class, description = MAKER)
        private int makerRate;

        @Parameters(index = "2", paramLabel = "TAKER_PPM", converter = RateConverter.class, description = TAKER)
        private int takerRate;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.REPORTED, Topic.MARKETS, "Set a fee tier")
                    .field("TIER", "Tier", "0 to 254.", "NUMBER");
        }

        @Override
        public void run(final OperatorClient client) {
            final short number = tier(tier);
            checkRates(makerRate, takerRate);
            applyAndReport(
                    client,
                    commands -> commands.setFeeTier()
                            .feeTier(number)
                            .makerRate(makerRate)
                            .takerRate(takerRate),
                    "Fee tier " + tier + " is set: " + rates(makerRate, takerRate));
        }
    }

    /** {@code exchange admin volume-tier}. */
    @Command(
            name = "volume-tier",
            description = {
                "Sets the volume of 30 days with which a firm earns a fee tier, from the next UTC day on.",
                "Volumes are counted from the first use of this action, for all tiers in the same asset."
            },
            footer = {"", "Example: exchange admin volume-tier 2 USD 1000000"})
    public static final class VolumeTier extends AdminAction {
        @Parameters(index = "0", paramLabel = "TIER", description = TIER)
        private int tier;

        @Parameters(index = "1", paramLabel = "ASSET", description = "Asset in which volumes are counted")
        private String assetName;

        @Parameters(index = "2", paramLabel = "AMOUNT", description = "Smallest volume; 0: the tier is not earned")
        private String amount;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.REPORTED, Topic.MARKETS, "Set the volume of a fee tier")
                    .about("Firms earn the tier by their volume of 30 days, from the next UTC day on.")
                    .field("TIER", "Tier", "")
                    .field(
                            "ASSET",
                            "Counted in",
                            "The same for all tiers. Counting begins when the first tier gets a volume.")
                    .field("AMOUNT", "Smallest volume", "0: volume does not earn this tier.");
        }

        @Override
        public void run(final OperatorClient client) {
            final short number = tier(tier);
            final long volume = decimal(amount);
            if (volume < 0) {
                throw new UserError("a volume is 0 or more");
            }
            final ExchangeView view = view();
            final AssetView asset = asset(view, assetName);
            final FeeSchedule fees = view.fees();
            final boolean isOtherAsset = fees.volumeAsset() != 0 && fees.volumeAsset() != asset.assetId();
            if (isOtherAsset
                    && view.feeTiers().stream()
                            .anyMatch(other -> other.feeTier() != tier && fees.minVolume(other.feeTier()) != 0)) {
                throw new UserError("volumes are counted in "
                        + view.asset(fees.volumeAsset()).name()
                        + ": to change that, first set the other tiers' volumes to 0");
            }
            applyAndReport(
                    client,
                    commands -> commands.setVolumeTier()
                            .feeTier(number)
                            .assetId(asset.assetId())
                            .minVolume(volume),
                    "Fee tier " + tier
                            + (volume == 0
                                    ? " is not earned by volume"
                                    : " is earned with " + Decimal8.format(volume) + " " + asset.name() + " in 30 days")
                            + (isOtherAsset ? ". All volumes restart from zero" : ""));
        }
    }

    /** {@code exchange admin market-fees}. */
    @Command(
            name = "market-fees",
            description = {
                "Sets an instrument's own rates for a tier, and for higher tiers that have none of their own there.",
                "Open orders keep their rates."
            },
            footer = {"", "Example: exchange admin market-fees BTC/USD 0 0 0.05%%"},
            preprocessor = NegativeRates.class)
    public static final class MarketFees extends AdminAction {
        public static final String REMOVE = "--remove";

        @Parameters(index = "0", paramLabel = "SYMBOL", description = "Instrument")
        private String symbol;

        @Parameters(index = "1", paramLabel = "TIER", description = TIER)
        private int tier;

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "MAKER_PPM",
                converter = RateConverter.class,
                description = MAKER)
        private Integer makerRate;

        @Parameters(
                index = "3",
                arity = "0..1",
                paramLabel = "TAKER_PPM",
                converter = RateConverter.class,
                description = TAKER)
        private Integer takerRate;

        @Option(names = REMOVE, description = "Remove the instrument's own rates for this tier")
        private boolean remove;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.REPORTED, Topic.MARKETS, "Set a market’s own fees")
                    .about("They also apply to higher tiers without fees of their own in this market. Open "
                            + "orders keep their fees.")
                    .field("TIER", "Tier", "")
                    .field(REMOVE, "Remove this tier’s own fees in the market", "");
        }

        @Override
        public void run(final OperatorClient client) {
            if (remove ? makerRate != null : takerRate == null) {
                throw new UserError("give either the maker's and the taker's rate, or --remove");
            }
            final short number = tier(tier);
            final ExchangeView view = view();
            final InstrumentView market = instrument(view, symbol);
            if (view.feeTier(number) == null) {
                throw Rejects.error(RejectReason.UNKNOWN_FEE_TIER);
            }
            if (!remove) {
                checkRates(makerRate, takerRate);
            }
            applyAndReport(
                    client,
                    commands -> commands.setMarketFees()
                            .instrumentId(market.instrumentId())
                            .feeTier(number)
                            .makerRate(remove ? 0 : makerRate)
                            .takerRate(remove ? 0 : takerRate)
                            .enabled(remove ? BooleanType.FALSE : BooleanType.TRUE),
                    market.symbol() + " has " + (remove ? "no" : "its own") + " rates for tier " + tier
                            + (remove ? "" : ": " + rates(makerRate, takerRate)));
        }
    }

    /** Checks the range of a tier. It is encoded in one byte, so 256 would wrap to tier 0. */
    static short tier(final int tier) {
        if (tier < 0 || tier >= FeeSchedule.NONE) {
            throw new UserError("a fee tier is a number from 0 to " + (FeeSchedule.NONE - 1));
        }
        return (short) tier;
    }

    private static void checkRates(final int maker, final int taker) {
        if (maker < -EngineLimits.MAX_FEE_RATE || taker < 0 || Math.max(maker, taker) > EngineLimits.MAX_FEE_RATE) {
            throw Rejects.error(RejectReason.INVALID_RATE, "you gave " + rates(maker, taker));
        }
    }

    private static String rates(final int maker, final int taker) {
        return "maker " + Rates.percent(maker) + ", taker " + Rates.percent(taker)
                + String.format(Locale.ROOT, ", or %,d and %,d ppm", maker, taker);
    }

    /** Prevents picocli from treating a rate such as {@code -0.01%} as an unknown option. */
    static final class NegativeRates implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                final Stack<String> args, final CommandSpec spec, final ArgSpec arg, final Map<String, Object> info) {
            spec.parser().unmatchedOptionsArePositionalParams(true);
            return false;
        }
    }
}
