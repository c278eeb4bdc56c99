package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.DryRunClient;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.Movement;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin checks}: lists or decides the items that await screening by an operator. */
@Command(
        name = "checks",
        description = {
            "Lists new customers, deposits and open withdrawals with their decisions, or decides on one that waits.",
            "Needs access to PostgreSQL, but no key."
        },
        footer = {
            "",
            "Example: exchange admin checks withdrawal 17 --accept --reason \"spoke to him\"",
            "Example: exchange admin checks customer ann@example.com --refuse"
        })
public final class ChecksAction extends AdminAction implements UsesRunningSettings {
    @Mixin
    private PostgresSettings postgres;

    @Parameters(index = "0", arity = "0..1", paramLabel = "WHAT", description = "customer, deposit or withdrawal")
    private String what;

    @Parameters(index = "1", arity = "0..1", paramLabel = "WHICH", description = "E-mail address or id")
    private String which;

    @ArgGroup
    private Verdict verdict;

    @Option(
            names = ActionForm.REASON,
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Reason shown to the customer")
    private String reason;

    static final class Verdict {
        @Option(
                names = "--accept",
                required = true,
                description = "Open the account, credit the deposit, or pay the withdrawal")
        private boolean accept;

        @Option(
                names = "--refuse",
                required = true,
                description = "Refuse it; a refused withdrawal's money is available again")
        private boolean refuse;
    }

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.TREASURY, Fate.APPLIED_AGAIN, Topic.NONE, "Decide on a check")
                .about("")
                .field("WHAT", "Check of")
                .field("WHICH", "Which")
                .withReasonForCustomer();
    }

    @Override
    protected boolean sendsCommands() {
        return false;
    }

    /** Accepting a withdrawal releases its payment, so it counts as moving funds. */
    @Override
    public Movement movement() {
        if (!what.equals("withdrawal") || !verdict.accept) {
            return null;
        }
        // Normalise the id in the same way as CheckRecords.decide.
        final String id = SupportRequests.keyOf(which);
        if (!id.matches("[1-9][0-9]{0,17}")) {
            throw new UserError("there is no open withdrawal " + which);
        }
        return Movement.ofWithdrawal(Long.parseLong(id), state());
    }

    /** Only the operators' page asks the cluster, because the command line may have no key. */
    private String beneficiary(final OperatorClient client) {
        if (!(client instanceof DryRunClient) || !what.equals("withdrawal") || !which.matches("[0-9]{1,18}")) {
            return "";
        }
        return state().withdrawal(Long.parseLong(which))
                .map(WithdrawalActions::beneficiaryLine)
                .orElse("");
    }

    public List<ScreeningStatus> checks(final DataSource database) {
        try {
            return new CheckRecords(database).list();
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    public List<HeldDecisions.Entry> held(final DataSource database) {
        try (Connection connection = database.getConnection()) {
            return HeldDecisions.list(connection);
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    private CheckRecords records() {
        return new CheckRecords(database());
    }

    public DataSource database() {
        return postgres.connections(data, "exchange-checks");
    }

    @Override
    public void run(final OperatorClient client) {
        try {
            if (what == null) {
                final Table table = new Table(out(), "WHAT -10, WHICH -30, STATE -9, BY -10, ABOUT");
                checks(database())
                        .forEach(check ->
                                table.row(check.what(), check.which(), check.state(), check.by(), check.about()));
            } else if (which == null || verdict == null || !what.matches("customer|deposit|withdrawal")) {
                throw new UserError("name a customer, a deposit or a withdrawal, and --accept or --refuse: see --help");
            } else {
                final String state = verdict.accept ? "accepted" : "refused";
                final String item = records().describe(what, which);
                final String done = "The " + item + " is " + state;
                propose(client, (verdict.accept ? "Accept the " : "Refuse the ") + item + beneficiary(client));
                beforeChange(client, done);
                records().decide(what, which, state, reasonForCustomer(reason), by());
                out().println(done);
            }
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }
}
