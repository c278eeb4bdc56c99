package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.MassCancelProgress;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.order.RejectReason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that change whether and when an instrument is listed. */
public final class ListingActions {
    private ListingActions() {}

    private abstract static class ListingAction extends AdminAction {
        @Parameters(paramLabel = "SYMBOL", description = "An instrument")
        private String symbol;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        abstract void run(OperatorClient client, ExchangeView view, InstrumentView market, String checkedReason);

        @Override
        public final void run(final OperatorClient client) {
            final ExchangeView view = view();
            run(client, view, instrument(view, symbol), reason(reason));
        }
    }

    /** {@code exchange admin reschedule}. */
    @Command(
            name = "reschedule",
            description = "Changes when and how an announced instrument opens. Options that you leave out keep "
                    + "their value.",
            footer = {"", "Example: exchange admin reschedule LTC/USD --opens '2027-03-02 14:00 UTC'"})
    public static final class Reschedule extends ListingAction {
        public static final String NOW = "--now";

        @Mixin
        private OpeningOptions options;

        @Option(names = NOW, description = "Open it at once")
        private boolean opensNow;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "Change a market’s opening")
                    .about("For a market that is announced.")
                    .field(OpeningOptions.OPENS, "Opens at", "")
                    .field(OpeningOptions.ANNOUNCED, "Remove the opening time", "")
                    .field(NOW, "Open it at once", "");
        }

        @Override
        void run(
                final OperatorClient client,
                final ExchangeView view,
                final InstrumentView market,
                final String checkedReason) {
            if (opensNow ? options.announces() : options.isEmpty()) {
                throw new UserError("give one of --opens, --announced and --now, or --opening-auction alone");
            }
            if (market.isDelisted()) {
                throw new UserError(market.symbol() + " is delisted: see 'exchange admin relist'");
            }
            final Opening opening = options.appliedTo(
                    opensNow
                            ? new Opening(ListingState.LISTED, 0, market.openingAuctionDuration())
                            : Opening.of(market));
            final boolean isRepeated = opening.isSatisfiedBy(market);
            if (market.listing() == ListingState.LISTED && !(isRepeated && (opensNow || opening.time() != 0))) {
                throw Rejects.error(RejectReason.ALREADY_LISTED);
            }
            if (isRepeated) {
                reportUnchanged(market.symbol() + " " + Opening.describe(market));
                return;
            }
            opening.check(client.clusterTimeNs());
            applyAndReport(
                    client,
                    options.namedPartOf(opening, OmittedOptions.of(view)).request(market.instrumentId(), checkedReason),
                    market.symbol() + " " + opening.describe(),
                    opening.warnings(view, state()));
        }
    }

    /** {@code exchange admin relist}. */
    @Command(
            name = "relist",
            description = "Lists a delisted instrument again. It opens at once unless it is announced.",
            footer = {"", "Example: exchange admin relist LTC/USD --opening-auction 5m"})
    public static final class Relist extends ListingAction {
        @Mixin
        private OpeningOptions options;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "List a market again")
                    .about("It opens at once, unless you announce it.");
        }

        @Override
        void run(
                final OperatorClient client,
                final ExchangeView view,
                final InstrumentView market,
                final String checkedReason) {
            final Opening opening = options.appliedTo(Opening.AT_ONCE);
            if (opening.isSatisfiedBy(market)) {
                reportUnchanged(market.symbol() + " " + Opening.describe(market));
                return;
            }
            if (!market.isDelisted()) {
                throw new UserError(market.symbol() + " is not delisted, but " + Opening.describe(market)
                        + (market.listing() == ListingState.ANNOUNCED ? ": see 'exchange admin reschedule'" : ""));
            }
            opening.check(client.clusterTimeNs());
            applyAndReport(
                    client,
                    opening.request(market.instrumentId(), checkedReason),
                    market.symbol() + " is relisted. It " + opening.describe(),
                    opening.warnings(view, state()));
        }
    }

    /** {@code exchange admin delist}. */
    @Command(
            name = "delist",
            description = "Cancels all orders of an instrument and hides it. Balances, history and withdrawals remain.")
    public static final class Delist extends ListingAction {

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.MARKETS, Fate.APPLIED_AGAIN, Topic.MARKETS, "Delist a market").stops();
        }

        @Override
        void run(
                final OperatorClient client,
                final ExchangeView view,
                final InstrumentView market,
                final String checkedReason) {
            final String name = market.symbol();
            if (client.isDryRun()) {
                beforeChange(
                        client,
                        "Delist " + name + ", and cancel "
                                + Plural.of(InstrumentTermsAction.countOrders(client, market), "open order"));
            }
            // Send and wait even if the market is already delisted, because the cancelling of its orders may not be
            // over.
            final CommandResult result = apply(client, commands -> commands.setListing()
                    .instrumentId(market.instrumentId())
                    .listing(ListingState.DELISTED)
                    .reason(checkedReason));
            final long orders = result.leavesQuantity();
            final boolean isRepeated = result.firstSequence() == 0;
            final boolean isComplete = !isRepeated && orders <= result.lastSequence() - result.firstSequence();
            final long sequence = isComplete ? result.lastSequence() : awaitSlices(name, result.time());
            if (isRepeated) {
                reportUnchanged(name + " is delisted already");
            } else {
                out().println(name + " is delisted, which has cancelled " + Plural.of(orders, "open order")
                        + " (sequence " + sequence + ")");
            }
        }

        private long awaitSlices(final String name, final long commandTime) {
            try {
                return MassCancelProgress.awaitEnd(state(), commandTime);
            } catch (final UserError ex) {
                throw new UserError(name + " is delisted and its orders cannot trade, but the progress of their "
                        + "cancels cannot be read: " + ex.getMessage());
            }
        }
    }
}
