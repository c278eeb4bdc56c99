package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.ListingCommand;
import io.unidatum.exchange.cli.operator.admin.action.OmittedOptions;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.WithdrawalRulesView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.SetWithdrawalRulesEncoder;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions that set the rules of withdrawals, and list them. */
public final class WithdrawalActions {
    private WithdrawalActions() {}

    /** Mutually exclusive options that enable or disable withdrawals. Without either, the state is unchanged. */
    public static final class Switch {
        public static final String ENABLE = "--enable";
        public static final String DISABLE = "--disable";

        @Option(names = ENABLE, required = true, description = "Allow withdrawals of the asset")
        private boolean enable;

        @Option(names = DISABLE, required = true, description = "Refuse new withdrawals, and let the open ones wait")
        private boolean disable;
    }

    /** {@code exchange admin withdrawal-rules}. */
    @Command(
            name = "withdrawal-rules",
            description = {
                "Sets the rules for withdrawals of an asset, or shows them without options.",
                "Options that you leave out keep their value. Open withdrawals keep their fee.",
                "Addresses have 1 to 64 letters and digits: do not enable coins with longer ones (Cardano), or with a "
                        + "tag or memo besides (XRP, XLM)."
            },
            footer = {
                "",
                "Example: exchange admin withdrawal-rules DEC --fee 0.01 --minimum 0.1 --daily-limit 100000 --enable"
            })
    public static final class Rules extends AdminAction {
        public static final String FEE = "--fee";
        public static final String MINIMUM = "--minimum";
        public static final String DAILY_LIMIT = "--daily-limit";

        @Parameters(paramLabel = "ASSET", description = "Name or number of the asset")
        private String asset;

        @Option(names = FEE, paramLabel = "AMOUNT", description = "Fee of each withdrawal, in the asset")
        private String fee;

        @Option(names = MINIMUM, paramLabel = "AMOUNT", description = "Smallest amount")
        private String minimum;

        @Option(
                names = DAILY_LIMIT,
                paramLabel = "AMOUNT",
                description = "Maximum that an account can withdraw per UTC day, without fees; 0: no limit")
        private String dailyLimit;

        @ArgGroup
        private Switch state;

        @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit")
        private String reason;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.TREASURY, Fate.APPLIED_AGAIN, Topic.MONEY, "Change withdrawal rules")
                    .about("Open withdrawals keep their fee. Do not open assets that need a tag or memo, or "
                            + "addresses of over 64 characters.")
                    .field(FEE, "Fee", "")
                    .field(MINIMUM, "Smallest amount", "")
                    .field(DAILY_LIMIT, "Daily limit of an account", "Per UTC day, without fees. 0: no limit.")
                    .field(Switch.ENABLE, "Withdrawals", "");
        }

        @Override
        public void run(final OperatorClient client) {
            final ExchangeView view = view();
            final AssetView target = asset(view, asset);
            final WithdrawalRulesView known = view.withdrawalRules(target.assetId());
            final WithdrawalRulesView before =
                    known == null ? new WithdrawalRulesView(target.assetId(), 0, 0, 0, false) : known;
            if (fee == null && minimum == null && dailyLimit == null && state == null) {
                out().println(describe(target, before));
                return;
            }
            final WithdrawalRulesView rules = new WithdrawalRulesView(
                    target.assetId(),
                    amount(fee, before.fee()),
                    amount(minimum, before.minimum()),
                    amount(dailyLimit, before.dailyLimit()),
                    state == null ? before.enabled() : state.enable);
            applyAndReport(client, request(rules, OmittedOptions.of(view)), describe(target, rules));
        }

        private AdminRequest request(final WithdrawalRulesView rules, final OmittedOptions omitted) {
            final BooleanType enabled = rules.enabled() ? BooleanType.TRUE : BooleanType.FALSE;
            return commands -> commands.setWithdrawalRules()
                    .assetId(rules.assetId())
                    .fee(omitted.field(fee, rules.fee(), SetWithdrawalRulesEncoder.feeNullValue()))
                    .minimum(omitted.field(minimum, rules.minimum(), SetWithdrawalRulesEncoder.minimumNullValue()))
                    .dailyLimit(omitted.field(
                            dailyLimit, rules.dailyLimit(), SetWithdrawalRulesEncoder.dailyLimitNullValue()))
                    .enabled(omitted.field(state, enabled, BooleanType.NULL_VAL))
                    .reason(reason(reason));
        }

        private static long amount(final String text, final long absent) {
            final long value = text == null ? absent : decimal(text);
            if (value < 0) {
                throw new UserError(text + " is below 0");
            }
            return value;
        }
    }

    /** {@code exchange admin withdrawals}. */
    @Command(
            name = "withdrawals",
            description = {
                "Lists open withdrawals, which are held until they are paid.",
                "The payable ones come first. Each of the others is below a warning that says why not to pay it.",
                ListingCommand.ACCESS
            })
    public static final class Listing extends ListingCommand implements UsesRunningSettings {
        @Mixin
        private PostgresSettings postgres;

        @Parameters(arity = "0..1", paramLabel = "ACCOUNT", description = "Only of this account")
        private Long account;

        @Override
        public Integer call() {
            final WithdrawalTable table = new WithdrawalTable(
                    out(),
                    spec.commandLine().getErr(),
                    new Payability(() -> postgres.connections(data, "exchange-withdrawals")));
            print(
                    account == null
                            ? StateQuery.of(Scope.WITHDRAWING, 0, Detail.WITHDRAWALS)
                            : StateQuery.account(account, Detail.WITHDRAWALS),
                    table::add,
                    table::finish);
            warnOfPauses();
            return 0;
        }

        /** Writes to the error stream, because scripts read the table. */
        private void warnOfPauses() {
            final PrintWriter err = spec.commandLine().getErr();
            try (Connection connection =
                    postgres.connections(data, "exchange-withdrawals").getConnection()) {
                final Set<String> paused = new TreeSet<>(WithdrawalPauses.assets(connection));
                if (!paused.isEmpty()) {
                    err.println(
                            Echo.warning("do not pay these assets, which are paused: " + String.join(", ", paused)));
                }
            } catch (final SQLException | UserError ex) {
                err.println(Echo.warning("PostgreSQL cannot be used, so it is unknown whether payments are paused"));
            }
            err.flush();
        }
    }

    /** Returns a line to append to a proposal, or nothing. The audit log keeps only first lines, and so no names. */
    static String beneficiaryLine(final WithdrawalView withdrawal) {
        return withdrawal.beneficiary().isEmpty() ? "" : "\n" + ActionForm.PAYEE + payee(withdrawal);
    }

    static String payee(final WithdrawalView withdrawal) {
        return withdrawal.address() + (withdrawal.beneficiary().isEmpty() ? "" : " (" + withdrawal.beneficiary() + ")");
    }

    private static String describe(final AssetView asset, final WithdrawalRulesView rules) {
        return "Withdrawals of " + asset.name() + " are " + (rules.enabled() ? "enabled" : "disabled") + ": fee "
                + Echo.amount(rules.fee(), asset) + ", minimum " + Echo.amount(rules.minimum(), asset) + ", "
                + (rules.dailyLimit() == 0
                        ? "no daily limit"
                        : Echo.amount(rules.dailyLimit(), asset) + " per account and day");
    }
}
