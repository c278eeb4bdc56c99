package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.FieldText;
import io.unidatum.exchange.cli.operator.admin.action.Names;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import io.unidatum.exchange.sbe.order.CreateAssetEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that create and describe assets. */
public final class AssetActions {

    private AssetActions() {}

    /** {@code exchange admin create-asset}. */
    @Command(
            name = "create-asset",
            description = "Creates an asset. Repeating it has no effect.",
            footer = {
                "",
                "Example: exchange admin create-asset 5 LTC --display-name Litecoin",
                "Example: exchange admin create-asset 6 1MPEPE --display-name Pepe --scale 1000000",
                "All accounts together can hold 92.2 billion units of an asset, so give a cheap coin a scale."
            })
    public static final class CreateAsset extends AdminAction {
        @Parameters(index = "0", paramLabel = "ID", description = "Asset number, 1 to 65534")
        private int assetId;

        @Parameters(index = "1", paramLabel = "NAME", description = "Upper-case letters and digits, at most 8")
        private String name;

        @Mixin
        private AssetOptions options;

        @Override
        protected Declaration declaration() {
            return AssetOptions.withScales(
                            new Declaration(OperatorRole.MARKETS, Fate.REPORTED, Topic.MARKETS, "New asset")
                                    .about("An asset cannot be removed, and its ticker cannot change.")
                                    .first("NAME")
                                    .field("ID", "Number", "The next free one.")
                                    .field("NAME", "Ticker", "Up to 8 letters and digits, such as SOL.", "TICKER"))
                    .none(AssetOptions.SCALE, "1 coin");
        }

        @Override
        public void run(final OperatorClient client) {
            if (assetId < 1 || assetId > CreateAssetEncoder.assetIdMaxValue()) {
                throw new UserError("an asset's number is from 1 to " + CreateAssetEncoder.assetIdMaxValue());
            }
            FieldText.ticker("an asset's name", name, CreateAssetEncoder.nameLength());
            final ExchangeView view = view();
            final AssetView existing = view.asset(name) == null ? view.asset(assetId) : view.asset(name);
            if (existing != null) {
                compareWith(existing);
                return;
            }
            Names.checkNewAsset(name);
            final AssetFormat description = options.appliedTo(AssetFormat.DEFAULT, name);
            applyAndReport(
                    client,
                    request(description),
                    "Asset " + name + " is created: number " + assetId + ", " + description.describe(name),
                    notes(AssetFormat.DEFAULT, description));
        }

        private AdminRequest request(final AssetFormat description) {
            return commands -> commands.createAssetWithDescription()
                    .assetId(assetId)
                    .name(name)
                    .displayName(description.displayName())
                    .decimals((short) description.decimals())
                    .scale(description.scale());
        }

        private void compareWith(final AssetView existing) {
            final AssetFormat present = AssetFormat.of(existing);
            final String facts = "number " + existing.assetId() + ", " + present.describe(existing.name());
            if (existing.assetId() != assetId || !existing.name().equals(name)) {
                throw Rejects.error(RejectReason.ALREADY_EXISTS, existing.name() + " has number " + existing.assetId());
            }
            if (!options.appliedTo(present, name).equals(present)) {
                throw Rejects.error(
                        RejectReason.ALREADY_EXISTS, name + " has " + facts + ": see 'exchange admin set-asset'");
            }
            reportUnchanged("Asset " + name + " exists already: " + facts);
        }
    }

    /** {@code exchange admin set-asset}. */
    @Command(
            name = "set-asset",
            description = "Changes an asset's display name, decimals or scale. Options that you leave out keep "
                    + "their value.",
            footer = {"", "Example: exchange admin set-asset USD --display-name \"US dollar\" --decimals 2"})
    public static final class SetAsset extends AdminAction {
        @Parameters(paramLabel = "ASSET", description = "Name or number of the asset")
        private String assetName;

        @Mixin
        private AssetOptions options;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        protected Declaration declaration() {
            return AssetOptions.withScales(
                    new Declaration(OperatorRole.MARKETS, Fate.REPORTED, Topic.MARKETS, "Change an asset")
                            .about("Its name, its decimals, and the size of a listed unit."));
        }

        @Override
        public void run(final OperatorClient client) {
            final ExchangeView view = view();
            final AssetView asset = asset(view, assetName);
            final AssetFormat before = AssetFormat.of(asset);
            final AssetFormat after = options.appliedTo(before, asset.name());
            if (after.equals(before)) {
                reportUnchanged("Asset " + asset.name() + " has this description: " + after.describe(asset.name()));
                return;
            }
            // Only a dry run searches for balances, which is slow on a large exchange. In a real run, the cluster
            // checks this.
            if (client.isDryRun() && after.scale() != before.scale() && isInUse(client, view, asset.assetId())) {
                throw Rejects.error(RejectReason.ASSET_IN_USE);
            }
            applyAndReport(
                    client,
                    options.request(asset.assetId(), after, OmittedOptions.of(view), reason(reason)),
                    "Asset " + asset.name() + " is changed: " + after.describe(asset.name()),
                    notes(before, after));
        }

        private boolean isInUse(final OperatorClient client, final ExchangeView view, final int assetId) {
            final boolean hasPricesOrOrders = view.instruments().stream()
                    .filter(market -> market.baseAsset() == assetId || market.quoteAsset() == assetId)
                    .anyMatch(market ->
                            market.lastPrice() != 0 || InstrumentTermsAction.countOrders(client, market) != 0);
            return hasPricesOrOrders || hasHolder(assetId);
        }

        private boolean hasHolder(final int assetId) {
            for (final StatePage page : state().pages(StateQuery.of(Scope.ALL, 0, Detail.BALANCES))) {
                if (page.accounts().stream()
                        .map(account -> account.balance(assetId))
                        .anyMatch(balance -> balance != null && balance.total() != 0)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static List<String> notes(final AssetFormat before, final AssetFormat after) {
        return after.scale() == before.scale()
                ? List.of()
                : List.of("Amounts and prices count in units of " + after.unit()
                        + ". On a network, the asset also needs \"scale\": " + after.scale() + " in NETWORKS_FILE");
    }
}
