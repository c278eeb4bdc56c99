package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAccountEncoder;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions on accounts. */
public final class AccountActions {
    private AccountActions() {}

    /** {@code exchange admin create-account}. */
    @Command(name = "create-account", description = "Creates an account.")
    public static final class CreateAccount extends AdminAction {
        @Parameters(paramLabel = "ACCOUNT", description = "Account number, 1000 or above. Numbers are never reused")
        private long account;

        @Option(names = "--fee-tier", paramLabel = "TIER", defaultValue = "0", description = "Fee tier")
        private int feeTier;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.REPORTED, Topic.CUSTOMERS, "New account")
                    .about("For somebody who does not sign up, such as a market maker.")
                    .field("ACCOUNT", "Number", "The next free one. Numbers are never reused.");
        }

        @Override
        public void run(final OperatorClient client) {
            if (client.isDryRun() && state().account(account) != null) {
                throw exists();
            }
            try {
                applyAndReport(
                        client,
                        AdminRequests.createAccount(account, FeeActions.tier(feeTier)),
                        "Account " + account + " is created in fee tier " + feeTier);
            } catch (final UserError ex) {
                throw Rejects.isCauseOf(RejectReason.ALREADY_EXISTS, ex) ? exists() : ex;
            }
        }

        /** This is an error, so that a script does not continue with an account that may belong to someone else. */
        private UserError exists() {
            return new UserError("rejected, " + RejectReason.ALREADY_EXISTS + ": account " + account
                    + " exists already, and nothing is changed. Unless you have created it before, choose a number "
                    + "that 'exchange admin show accounts' does not list");
        }
    }

    /** {@code exchange admin sub-account}. */
    @Command(name = "sub-account", description = "Creates a sub-account of an account, or renames one.")
    public static final class SubAccount extends AdminAction {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "The firm's master account")
        private long account;

        @Parameters(index = "1", paramLabel = "NAME", description = "Unique within the firm")
        private String name;

        @Option(
                names = "--rename",
                paramLabel = "ACCOUNT",
                description = "The sub-account to rename; default: a new one")
        private long renamed;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.SUPPORT, Fate.LOST, Topic.CUSTOMERS, "Create or rename a sub-account")
                    .about("A sub-account has its own balances, orders and keys, and pays its master’s fees.")
                    .field("ACCOUNT", "Master account", "")
                    .field("NAME", "Name", "Up to 64 bytes of UTF-8, unique within the firm.")
                    .field("--rename", "Sub-account to rename", "Its number. Empty: a new one.");
        }

        @Override
        public void run(final OperatorClient client) {
            if (!AccountNames.isValid(name)) {
                throw new UserError("a sub-account's name is " + AccountNames.RULE);
            }
            final String which = renamed == 0 ? "A new sub-account" : "Sub-account " + renamed;
            beforeChange(client, which + " of account " + account + " is named " + name);
            final CommandResult result = apply(client, commands -> commands.account(account)
                    .setSubAccount()
                    .subAccount(renamed)
                    .name(name));
            out().println("Sub-account " + result.orderId() + " of account " + account + " is named " + name
                    + Echo.sequence(result));
        }
    }

    /** {@code exchange admin set-account}. */
    @Command(
            name = "set-account",
            description = "Changes an account's status, fee tier and limits. Options that you leave out keep "
                    + "their value.")
    public static final class SetAccount extends AdminAction {
        public static final String STATUS = "--status";
        public static final String FEE_TIER = "--fee-tier";
        public static final String MAX_OPEN_ORDERS = "--max-open-orders";
        public static final String MAX_ORDERS_PER_SECOND = "--max-orders-per-second";

        @Parameters(paramLabel = "ACCOUNT", description = "Account number")
        private long account;

        @Option(
                names = STATUS,
                paramLabel = "STATUS",
                description = "active, which also reopens a closed account; or blocked, which does what "
                        + "'exchange admin kill-switch' does")
        private Status status;

        @Option(names = FEE_TIER, paramLabel = "TIER", description = "Fee tier")
        private Integer feeTier;

        @Option(
                names = MAX_OPEN_ORDERS,
                paramLabel = "NUMBER",
                description = "Maximum open orders; 0: the exchange's limit")
        private Integer maxOpenOrders;

        @Option(
                names = MAX_ORDERS_PER_SECOND,
                paramLabel = "NUMBER",
                description = "Maximum new and amended orders per second; 0: no limit")
        private Integer maxOrdersPerSecond;

        @Option(
                names = ActionForm.REASON,
                paramLabel = "TEXT",
                defaultValue = "",
                description = "Reason for the audit log")
        private String reason;

        @Override
        protected Declaration declaration() {
            return new Declaration(
                            OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Change an account’s terms")
                    .about("State, fee tier, and how many orders it may have.")
                    .field(
                            STATUS,
                            "State",
                            "A block cancels the open orders of the account and its sub-accounts. A blocked "
                                    + "account cannot place orders or withdraw.")
                    .field(MAX_OPEN_ORDERS, "Open orders, at most", "0: the exchange’s limit.")
                    .field(MAX_ORDERS_PER_SECOND, "Orders per second, at most", "0: no limit.");
        }

        @Override
        public void run(final OperatorClient client) {
            final AccountView now = state().account(account);
            if (now == null) {
                throw new UserError("there is no account " + account + ": see 'exchange admin show accounts'");
            }
            final AccountStatus newStatus = status == null ? now.status() : AccountStatus.valueOf(status.name());
            final short tier = FeeActions.tier(feeTier == null ? now.feeTier() : feeTier);
            // A sub-account is shown with its master's tier, but has none of its own.
            final boolean inherits = now.isSubAccount() && tier == now.feeTier();
            if (now.isSubAccount() && !inherits) {
                throw new UserError("a sub-account has its firm's fee tier: set that of account "
                        + now.master().account());
            }
            final long openOrders = maxOpenOrders == null ? now.maxOpenOrders() : maxOpenOrders;
            final long orderRate = maxOrdersPerSecond == null ? now.maxOrdersPerSecond() : maxOrdersPerSecond;
            if (openOrders < 0 || orderRate < 0) {
                throw Rejects.error(RejectReason.INVALID_LIMIT);
            }
            final String terms = String.join(
                    ", ",
                    newStatus.name().toLowerCase(Locale.ROOT),
                    "fee tier " + tier,
                    openOrders == 0
                            ? "the exchange's limit of open orders"
                            : "at most " + Plural.of(openOrders, "open order"),
                    orderRate == 0
                            ? "no limit of orders a second"
                            : "at most " + Plural.of(orderRate, "order") + " a second");
            final boolean blocks = status == Status.BLOCKED;
            final ExchangeView view = view();
            final boolean needsKillSwitch = blocks && view.encodingVersion() < EncodingVersions.SAFEGUARDS;
            final OmittedOptions omitted = OmittedOptions.of(view);
            final CommandResult result = applyAndReport(
                    client,
                    commands -> commands.account(account)
                            .setAccount()
                            .status(omitted.field(status, newStatus, AccountStatus.NULL_VAL))
                            .feeTier(omitted.field(feeTier, inherits ? 0 : tier, SetAccountEncoder.feeTierNullValue()))
                            .maxOpenOrders(omitted.field(
                                    maxOpenOrders, openOrders, SetAccountEncoder.maxOpenOrdersNullValue()))
                            .maxOrdersPerSecond(omitted.field(
                                    maxOrdersPerSecond, orderRate, SetAccountEncoder.maxOrdersPerSecondNullValue()))
                            .reason(reason(reason)),
                    "Account " + account + " is changed: " + terms,
                    blocks && client.isDryRun()
                            ? List.of("Its open orders are cancelled, with those of its sub-accounts")
                            : List.of());
            if (blocks) {
                final CommandResult block =
                        needsKillSwitch ? apply(client, AdminRequests.killSwitch(account, reason(reason))) : result;
                out().println(RiskActions.cancelledBy(block));
            }
        }

        private enum Status {
            ACTIVE,
            BLOCKED
        }
    }
}
