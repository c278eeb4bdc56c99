package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.MassCancelProgress;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAccountLimitsEncoder;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that set risk limits, cancel orders in bulk and block accounts. */
public final class RiskActions {
    private static final String ALL = "all";

    private RiskActions() {}

    /** Counts the orders that a block has cancelled. Its first event is the change of the account. */
    static String cancelledBy(final CommandResult block) {
        final long orders = block.lastSequence() - block.firstSequence();
        return Plural.of(orders, "order") + (orders == 1 ? " is" : " are") + " cancelled";
    }

    /** {@code exchange admin account-limits}. */
    @Command(
            name = "account-limits",
            description = {
                "Sets an account's risk limits in one instrument, or in all without limits of their own.",
                "Options that you leave out keep their value; 0: no limit. Open orders stay."
            },
            footer = {
                "",
                "Example: exchange admin account-limits 1001 --instrument DEC/USD --max-position 5000",
                "'exchange admin set-account' limits the number and rate of orders."
            })
    public static final class AccountLimits extends AdminAction {
        public static final String INSTRUMENT = "--instrument";
        public static final String MAX_ORDER_QUANTITY = "--max-order-quantity";
        public static final String MAX_ORDER_NOTIONAL = "--max-order-notional";
        public static final String MAX_POSITION = "--max-position";

        @Parameters(paramLabel = "ACCOUNT", description = "Account number")
        private long account;

        @Option(names = INSTRUMENT, paramLabel = "SYMBOL", description = "Only in this instrument")
        private String symbol;

        @Option(
                names = MAX_ORDER_QUANTITY,
                paramLabel = "QUANTITY",
                description = "Largest quantity of one order, in the base asset")
        private String maxQuantity;

        @Option(
                names = MAX_ORDER_NOTIONAL,
                paramLabel = "AMOUNT",
                description = "Largest value of one order, in the quote asset")
        private String maxNotional;

        @Option(
                names = MAX_POSITION,
                paramLabel = "QUANTITY",
                description = "Largest position, long or short, in the base asset")
        private String maxPosition;

        @Option(names = "--remove", description = "Remove the instrument's own limits; the account's apply again")
        private boolean remove;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Set risk limits")
                    .about("Limits the size of orders and positions; 0 means no limit. Open orders stay.")
                    .field(MAX_ORDER_QUANTITY, "Largest order")
                    .field(MAX_ORDER_NOTIONAL, "Largest value of an order")
                    .field(MAX_POSITION, "Largest position")
                    .field("--remove", "Remove this market’s own limits", "")
                    .none(INSTRUMENT, "All without limits of their own");
        }

        @Override
        public void run(final OperatorClient client) {
            if (account >= ReservedAccounts.FIRST_SUB_ACCOUNT) {
                // Its master could remove these limits.
                throw Rejects.error(RejectReason.MASTER_ACCOUNT_ONLY);
            }
            if (remove && symbol == null) {
                throw new UserError("give the instrument whose limits to remove with --instrument");
            }
            final ExchangeView view =
                    state().read(StateQuery.account(account, Detail.POSITIONS)).view();
            final AccountView owner = view.account(account);
            if (owner == null) {
                throw new UserError("there is no account " + account + ": see 'exchange admin show accounts'");
            }
            final InstrumentView market = symbol == null ? null : instrument(view, symbol);
            final int instrumentId = market == null ? 0 : market.instrumentId();
            final LimitsView now = symbol == null ? owner.limits() : owner.limits(instrumentId);
            final LimitsView limits = remove ? LimitsView.NONE : changed(now);
            final OmittedOptions omitted = remove ? new OmittedOptions(false) : OmittedOptions.of(view);
            applyAndReport(
                    client,
                    commands -> commands.account(account)
                            .setAccountLimits()
                            .instrumentId(instrumentId)
                            .maxOrderQuantity(omitted.field(
                                    maxQuantity,
                                    limits.maxOrderQuantity(),
                                    SetAccountLimitsEncoder.maxOrderQuantityNullValue()))
                            .maxOrderNotional(omitted.field(
                                    maxNotional,
                                    limits.maxOrderNotional(),
                                    SetAccountLimitsEncoder.maxOrderNotionalNullValue()))
                            .maxPosition(omitted.field(
                                    maxPosition, limits.maxPosition(), SetAccountLimitsEncoder.maxPositionNullValue()))
                            .reason(reason(reason)),
                    "The limits of account " + account + (market == null ? "" : " in " + market.symbol()) + " are set: "
                            + (remove ? "the account's own apply again" : describe(view, market, limits)));
        }

        private static String describe(final ExchangeView view, final InstrumentView market, final LimitsView limits) {
            final String base = market == null
                    ? "of the base asset"
                    : view.asset(market.baseAsset()).name();
            final String quote = market == null
                    ? "of the quote asset"
                    : view.asset(market.quoteAsset()).name();
            return "largest order " + limit(limits.maxOrderQuantity(), base) + ", largest order value "
                    + limit(limits.maxOrderNotional(), quote) + ", largest position "
                    + limit(limits.maxPosition(), base);
        }

        private static String limit(final long units, final String unit) {
            return units == 0 ? "unlimited" : Decimal8.format(units) + " " + unit;
        }

        private LimitsView changed(final LimitsView now) {
            return new LimitsView(
                    maxQuantity == null ? now.maxOrderQuantity() : decimal(maxQuantity),
                    maxNotional == null ? now.maxOrderNotional() : decimal(maxNotional),
                    maxPosition == null ? now.maxPosition() : decimal(maxPosition));
        }
    }

    /** {@code exchange admin mass-cancel}. */
    @Command(
            name = "mass-cancel",
            description = "Cancels open orders of an account, a firm or everybody. They can continue to trade.",
            footer = {"", "Example: exchange admin mass-cancel all --instrument DEC/USD --side sell"})
    public static final class MassCancel extends AdminAction {
        @Parameters(paramLabel = "ACCOUNT", description = "Account number, or 'all'")
        private String account;

        @Option(names = "--instrument", paramLabel = "SYMBOL", description = "Only in this instrument")
        private String symbol;

        @Option(names = "--side", paramLabel = "SIDE", description = "buy or sell; default: both")
        private OrderSide side;

        @Option(names = "--firm", description = "Include the account's sub-accounts")
        private boolean firm;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.LOST, Topic.CUSTOMERS, "Cancel orders")
                    .stops()
                    .about("Cancels open orders. Their owners can continue to trade.")
                    .field("ACCOUNT", "Account", "Its number, or “all”.")
                    .field("--side", "Side", "")
                    .field("--firm", "Include its sub-accounts", "")
                    .none("--instrument", "All markets")
                    .none("--side", "Both");
        }

        @Override
        public void run(final OperatorClient client) {
            final long number = account.equalsIgnoreCase(ALL) ? 0 : number(account);
            final InstrumentView market = symbol == null ? null : instrument(view(), symbol);
            final int instrumentId = market == null ? 0 : market.instrumentId();
            final Side sides = side == null ? Side.NULL_VAL : Side.valueOf(side.name());
            final AdminRequest request = firm && number != 0
                    ? AdminRequests.cancelFirmsOrders(number, instrumentId, sides)
                    : commands -> commands.account(number)
                            .massCancel()
                            .instrumentId(instrumentId)
                            .side(sides);
            final String selection = selection(number, market);
            propose(client, "Cancel " + selection);
            final CommandResult result = apply(client, request);
            if (result.leavesQuantity() != 0) {
                awaitSlices(result.leavesQuantity(), result.time());
                out().println("Selected: " + selection);
                return;
            }
            final long cancelled = result.firstSequence() == 0 ? 0 : result.lastSequence() - result.firstSequence() + 1;
            out().println(cancelled + " orders are cancelled"
                    + (cancelled == 0 ? "" : " (sequence " + result.lastSequence() + ")"));
            out().println("Selected: " + selection);
            if (!firm && number != 0) {
                reportSubAccounts(number, instrumentId, sides);
            }
        }

        private String selection(final long number, final InstrumentView market) {
            final String owners =
                    number == 0 ? "all accounts" : "account " + number + (firm ? " and its sub-accounts" : "");
            return "the " + (side == null ? "open" : side.name().toLowerCase(Locale.ROOT)) + " orders of " + owners
                    + " in " + (market == null ? "every instrument" : market.symbol());
        }

        /** Waits for a cancel that is executed in slices, so that its markets accept orders again when this returns. */
        private void awaitSlices(final long orders, final long commandTime) {
            try {
                final long sequence = MassCancelProgress.awaitEnd(state(), commandTime);
                out().println(orders + " orders are cancelled (sequence " + sequence + ")");
            } catch (final UserError ex) {
                throw new UserError(orders + " orders are being cancelled and cannot trade, but their progress cannot "
                        + "be read: " + ex.getMessage());
            }
        }

        /**
         * Reports orders that are still open in sub-accounts. This runs after the cancel, so that loading the state can
         * neither delay nor fail it.
         */
        private void reportSubAccounts(final long number, final int instrumentId, final Side sides) {
            out().flush();
            try {
                long left = 0;
                for (final StatePage page : state().pages(StateQuery.of(Scope.FIRM, number, Detail.ORDERS))) {
                    left += page.accounts().stream()
                            .filter(sub -> sub.isSubAccount() && sub.master().account() == number)
                            .flatMap(sub -> sub.openOrders().stream())
                            .filter(order -> instrumentId == 0 || order.instrumentId() == instrumentId)
                            .filter(order -> sides == Side.NULL_VAL || order.side() == sides)
                            .count();
                }
                if (left != 0) {
                    out().println(left + " orders of its sub-accounts are still open: add --firm to cancel them");
                }
            } catch (final UserError ex) {
                out().println("Orders of sub-accounts may still be open, and cannot be counted: " + ex.getMessage());
            }
        }

        private static long number(final String text) {
            if (!text.matches("[1-9][0-9]{0,17}")) {
                throw new UserError(text + " is not an account: write its number, or 'all'");
            }
            return Long.parseLong(text);
        }

        private enum OrderSide {
            BUY,
            SELL
        }
    }

    /** {@code exchange admin kill-switch}. */
    @Command(
            name = "kill-switch",
            description = {
                "Blocks an account and its sub-accounts, and cancels all their open orders.",
                "While any account of a firm is blocked, its owner is not erased.",
                "Unblock it with 'exchange admin set-account ACCOUNT --status active'."
            })
    public static final class KillSwitch extends AdminAction {
        @Parameters(paramLabel = "ACCOUNT", description = "Account number")
        private long account;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Block an account")
                    .stops()
                    .about("Blocks the account and cancels all its open orders, with those of its sub-accounts.");
        }

        @Override
        public void run(final OperatorClient client) {
            propose(client, "Block account " + account + " and its sub-accounts, and cancel all their open orders");
            final CommandResult result = apply(client, AdminRequests.killSwitch(account, reason(reason)));
            out().println("Account " + account + " is blocked and " + cancelledBy(result) + Echo.sequence(result));
            warnIfClosed();
        }

        /** This runs afterwards, so that reading the state can neither delay nor fail the kill switch. */
        private void warnIfClosed() {
            out().flush();
            try {
                if (state().account(account).status() == AccountStatus.CLOSED) {
                    out().println(Echo.warning("the account is closed, and keeps that status"));
                }
            } catch (final UserError ex) {
                out().println("Its status cannot be read: " + ex.getMessage());
            }
        }
    }
}
