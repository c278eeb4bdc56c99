package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.SpendingView;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that limit what an API key may spend. */
public final class SpendingOptions {
    public static final String SPEND = "--spend";
    public static final String SPEND_FREELY = "--spend-freely";

    @Option(
            names = SPEND,
            paramLabel = "ASSET=AMOUNT/PERIOD",
            description = "Limits what the key may spend, such as USD=100/day; periods: hour, day (default of a new "
                    + "limit), week, total. Repeat it for each asset: a limited key can spend no other")
    private List<String> spend = List.of();

    @Option(names = SPEND_FREELY, description = "Lifts all spending limits of the key")
    private boolean spendFreely;

    /** A command, and the sentence that describes its effect. */
    record Change(AdminRequest request, String effect) {}

    boolean isEmpty() {
        return spend.isEmpty() && !spendFreely;
    }

    /** Returns the commands for a key. The view must have the key's present limits. */
    List<Change> changes(final ExchangeView view, final long account, final long keyId) {
        if (spendFreely && !spend.isEmpty() || spend.size() > SpendingLimit.MAX_PER_KEY) {
            throw new UserError(
                    "give either --spend-freely, or --spend for at most " + SpendingLimit.MAX_PER_KEY + " assets");
        }
        if (spendFreely) {
            return List.of(new Change(
                    commands -> commands.account(account).setSpendingLimit().apiKeyId(keyId),
                    "It may spend without limit"));
        }
        return spend.stream().map(text -> change(text, view, account, keyId)).toList();
    }

    private static Change change(final String text, final ExchangeView view, final long account, final long keyId) {
        final String[] parts = text.split("[=/]", 3);
        final String periodName = parts.length > 2 ? parts[2] : null;
        final SpendingLimit given;
        try {
            given = SpendingLimit.parse(parts[0], parts.length > 1 ? parts[1] : "", periodName);
        } catch (final IllegalArgumentException ex) {
            throw new UserError("--spend " + text + ": " + ex.getMessage());
        }
        final AssetView asset = view.asset(given.asset());
        if (asset == null) {
            throw new UserError("there is no asset " + given.asset() + ": see 'exchange admin show assets'");
        }
        final SpendingPeriod period = view.spendingLimits(keyId).stream()
                .filter(present -> periodName == null && present.assetId() == asset.assetId())
                .map(SpendingView::period)
                .findAny()
                .orElse(given.period());
        final SpendingLimit sent = new SpendingLimit(
                given.asset(),
                given.amount(),
                OmittedOptions.of(view).field(periodName, period, SpendingPeriod.NULL_VAL));
        return new Change(
                commands -> sent.encode(commands.account(account), keyId),
                "It may spend " + new SpendingLimit(given.asset(), given.amount(), period));
    }
}
