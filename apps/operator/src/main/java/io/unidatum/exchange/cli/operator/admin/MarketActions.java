package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that create assets and instruments. */
final class MarketActions {
    private static final int BAND = 100_000;

    private MarketActions() {}

    @Command(name = "create-asset", description = "Creates an asset.")
    static final class CreateAsset extends AdminAction {
        @Parameters(index = "0", paramLabel = "ID", description = "Asset number, 1 to 65534")
        private int assetId;

        @Parameters(index = "1", paramLabel = "NAME", description = "Upper-case letters and digits, at most 8")
        private String name;

        @Override
        void run(final OperatorClient client) {
            applyAndReport(client, AdminRequests.createAsset(assetId, name), "Asset " + name + " is created");
        }
    }

    @Command(
            name = "create-instrument",
            aliases = "instrument",
            description = "Creates an instrument, open for trading.",
            footer = {
                "",
                "Example: exchange admin create-instrument 5 ETH/BTC --tick 0.000001 --lot 0.01 --max-quantity 10000",
                "Example: exchange admin create-instrument 6 SOL/USD --like ETH/USD",
                "Tick times lot must be a whole number of the quote's smallest units (0.00000001)."
            })
    static final class CreateInstrument extends AdminAction {
        @Parameters(index = "0", paramLabel = "ID", description = "Instrument number")
        private long instrumentId;

        @Parameters(index = "1", paramLabel = "SYMBOL", description = "BASE/QUOTE, of existing assets")
        private String symbol;

        @Option(
                names = "--like",
                paramLabel = "SYMBOL",
                description = "Copy this instrument's rules, and whichever of the other options you leave out")
        private String like;

        @Option(names = "--tick", paramLabel = "PRICE", description = "Price step")
        private String tick;

        @Option(names = "--lot", paramLabel = "QUANTITY", description = "Quantity step")
        private String lot;

        @Option(names = "--max-quantity", paramLabel = "QUANTITY", description = "Largest quantity of one order")
        private String maxQuantity;

        @Option(
                names = "--protection-band",
                paramLabel = "PPM",
                description =
                        "How far market orders may trade beyond the best price, in parts per million; default: " + BAND)
        private Integer band;

        @Override
        void run(final OperatorClient client) {
            final String name = symbol.toUpperCase(Locale.ROOT).replace('-', '/');
            final int slash = name.indexOf('/');
            if (slash < 1) {
                throw new UserError(symbol + " is not a symbol: write BASE/QUOTE");
            }
            final ExchangeView view = view();
            final InstrumentView model = like == null ? null : instrument(view, like);
            if (model == null && (tick == null || lot == null || maxQuantity == null)) {
                throw new UserError("give --tick, --lot and --max-quantity, or an instrument to copy with --like");
            }
            final InstrumentDefinition terms = new InstrumentDefinition(
                    instrumentId,
                    name,
                    asset(view, name.substring(0, slash)).assetId(),
                    asset(view, name.substring(slash + 1)).assetId(),
                    tick == null ? model.tickSize() : decimal(tick),
                    lot == null ? model.lotSize() : decimal(lot),
                    maxQuantity == null ? model.maxOrderQuantity() : decimal(maxQuantity),
                    band != null ? band : model == null ? BAND : model.protectionBand());
            final AdminRequest rules = model == null ? null : rulesOf(model, terms);
            applyAndReport(client, AdminRequests.createInstrument(terms), "Instrument " + name + " is created");
            if (rules != null) {
                applyAndReport(client, rules, name + " has the rules of " + model.symbol());
            }
        }

        /**
         * Returns a request that copies the price collar and the halt and auction durations from {@code model}, or null
         * if they all have their default values.
         */
        private static AdminRequest rulesOf(final InstrumentView model, final InstrumentDefinition terms) {
            final int collar = model.collar();
            final long haltNs = model.haltDuration();
            final long auctionNs = model.auctionDuration();
            return collar == 0 && haltNs == 0 && auctionNs == 0
                    ? null
                    : commands -> commands.setInstrumentRules()
                            .instrumentId(terms.instrumentId())
                            .maxOrderQuantity(terms.maxOrderQuantity())
                            .haltDurationNs(haltNs)
                            .auctionDurationNs(auctionNs)
                            .protectionBand(terms.protectionBand())
                            .collar(collar)
                            .reason("like " + model.symbol());
        }
    }
}
