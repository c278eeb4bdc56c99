package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.sbe.common.BooleanType;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin instrument-terms}. */
@Command(
        name = "instrument-terms",
        description = {
            "Changes an instrument's tick, lot or minimum order value. Options that you leave out keep their value.",
            "Open orders that do not fit the new tick and lot are cancelled, and the others keep their priority."
        },
        footer = {"", "Example: exchange admin instrument-terms LTC/USD --tick 0.05 --preview"})
public final class InstrumentTermsAction extends AdminAction {
    @Parameters(paramLabel = "SYMBOL", description = "An instrument")
    private String symbol;

    @Mixin
    private TermsOptions options;

    @Option(names = "--preview", description = "Count the orders that would be cancelled, and change nothing")
    private boolean isPreview;

    @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
    private String reason;

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "Change a market’s steps")
                .about("Open orders that do not fit the new steps are cancelled. You see their number "
                        + "before you confirm.")
                .field("--preview", "Preview", "", "HIDDEN");
    }

    @Override
    public void run(final OperatorClient client) {
        if (!options.hasTerms()) {
            throw new UserError(
                    "give a new tick, lot or minimum order value: see 'exchange admin instrument-terms -h'");
        }
        final ExchangeView view = view();
        final InstrumentView market = instrument(view, symbol);
        final MarketTerms before = MarketTerms.of(view, market);
        final MarketTerms after = options.appliedTo(before);
        if (after.equals(before)) {
            reportUnchanged(market.symbol() + " has these terms already: " + after.describe());
            return;
        }
        after.check();

        final MarketWarnings warnings = new MarketWarnings(after, options.priceOr(market.lastPrice()));
        final List<String> notes = new ArrayList<>(warnings.ofTerms(view));
        notes.addAll(warnings.ofProtectionBand(market.protectionBand()));
        notes.addAll(warnings.ofCollar(market.collar()));
        if (isPreview || client.isDryRun()) {
            final CommandResult preview = apply(client.live(), request(market, before, after, BooleanType.TRUE));
            out().println(market.symbol() + " would have " + after.describe() + ". This would cancel "
                    + orders(preview));
        } else {
            final CommandResult result = apply(client, request(market, before, after, BooleanType.FALSE));
            out().println(market.symbol() + " has new terms: " + after.describe() + ". This has cancelled "
                    + orders(result) + Echo.sequence(result));
        }
        notes.forEach(out()::println);
    }

    /** Counts an instrument's open orders without reading any: a preview of its present terms keeps them all. */
    static long countOrders(final OperatorClient client, final InstrumentView market) {
        return apply(client.live(), commands -> commands.setInstrumentTerms()
                        .instrumentId(market.instrumentId())
                        .preview(BooleanType.TRUE))
                .filledQuantity();
    }

    /** Sends 0 for each unchanged term, so that the request cannot undo another operator's concurrent change. */
    private AdminRequest request(
            final InstrumentView market, final MarketTerms before, final MarketTerms after, final BooleanType preview) {
        return commands -> commands.setInstrumentTerms()
                .instrumentId(market.instrumentId())
                .tickSize(after.tick() == before.tick() ? 0 : after.tick())
                .lotSize(after.lot() == before.lot() ? 0 : after.lot())
                .minNotional(after.minNotional() == before.minNotional() ? 0 : after.minNotional())
                .preview(preview)
                .reason(reason(reason));
    }

    private static String orders(final CommandResult result) {
        return result.leavesQuantity() + " of "
                + Plural.of(result.leavesQuantity() + result.filledQuantity(), "open order");
    }
}
