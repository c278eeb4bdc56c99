package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.accounts.FirmFunds;
import io.unidatum.exchange.accounts.FundAmounts;
import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.protocol.Decimal8;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin close-account}: closes a firm that has no registered owner. It is safe to repeat. */
@Command(
        name = "close-account",
        description = {
            "Closes an account without money and without a registered owner, and its sub-accounts.",
            "It can no longer trade or withdraw, but its keys can read its history, and deposits are still credited. "
                    + "'exchange admin set-account ACCOUNT --status active' reopens it. Needs access to PostgreSQL."
        })
public final class CloseAccountAction extends PeopleActions.PeopleAction implements UsesRunningSettings {
    @Parameters(paramLabel = "ACCOUNT", description = "Account number")
    private long account;

    @Mixin
    private DustOption dust;

    @Option(names = ActionForm.REASON, paramLabel = "TEXT", defaultValue = "", description = "Reason for the audit log")
    private String reason;

    @Override
    protected Declaration declaration() {
        return new Declaration(
                        OperatorRole.SUPPORT, Fate.APPLIED_AGAIN, Topic.CUSTOMERS, "Close an account without a log-in")
                .needsApproval("it closes an account, and may move its dust")
                .stops()
                .about("For an empty account whose owner has not signed up, or has been erased. It can be reopened.")
                .field("--give-up-dust", "The customer gives up the dust");
    }

    @Override
    void run(final OperatorClient client, final SupportRequests requests) throws SQLException {
        if (requests.hasOwner(account)) {
            throw new UserError(
                    "a registered customer owns account " + account + ": use 'exchange admin people close'");
        }
        final FirmFunds funds = funds(requests, account);
        final FundAmounts agreed = dust.agreed(funds);
        if (funds.isClosed() && agreed.isEmpty()) {
            reportUnchanged("Account " + account + " is closed already");
            return;
        }
        final String givenUp = agreed.isEmpty() ? "" : ", and its dust of " + agreed + " goes to the house";
        propose(client, "Close account " + account + givenUp);
        applyAndReport(
                client,
                commands -> commands.account(account).closeAccount().reason(reason(reason)),
                "Account " + account + " is closed" + givenUp);
        // Read the funds again, because they may have changed before the account was closed.
        final FirmFunds left = funds(requests, account);
        left.requireEmpty(agreed);
        for (final FirmFunds.Balance balance : left.balances()) {
            applyAndReport(
                    client,
                    balance::encodeMove,
                    Decimal8.format(balance.amount()) + " " + balance.asset() + " of account " + balance.account()
                            + " is moved to the house");
        }
    }
}
