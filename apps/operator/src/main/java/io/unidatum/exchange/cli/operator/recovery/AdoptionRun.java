package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.funds.FundActions;
import io.unidatum.exchange.cli.operator.recovery.losses.AdoptionRequest;
import io.unidatum.exchange.cli.operator.recovery.losses.AdoptionRequest.LostPayment;
import io.unidatum.exchange.cli.operator.recovery.losses.LastIds;
import io.unidatum.exchange.cli.operator.recovery.losses.LostNetworkPayments;
import io.unidatum.exchange.cli.operator.recovery.losses.PreviousLedger;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.PrintWriter;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Brings the records of a restored or promoted exchange up to date with transfers that are already on chain.
 *
 * <p>The exchange may have lost withdrawals that were paid. This class debits them from their accounts, so the funds
 * cannot be withdrawn twice, and raises the id counters past the lost ids. Each adjustment is identified by its reason
 * text, so an interrupted run can be repeated. Not thread safe.
 */
final class AdoptionRun {
    private final OperatorClient client;
    private final DataSource database;
    private final AdoptionRequest order;
    private final PreviousLedger old;
    private final boolean hasDecoin;
    private final PrintWriter out;

    AdoptionRun(
            final OperatorClient client,
            final DataSource database,
            final PreviousLedger old,
            final boolean hasDecoin,
            final PrintWriter out) {
        this.client = client;
        this.database = database;
        order = new AdoptionRequest(database);
        this.old = old;
        this.hasDecoin = hasDecoin;
        this.out = out;
    }

    /**
     * Runs the adoption, or only prints the findings in a dry run.
     *
     * @return false if the output lists steps that remain for the operator.
     * @throws UserError if settlement cannot be resumed.
     */
    boolean run(final boolean dryRun) throws SQLException {
        final boolean areNetworksDone = debitNetworkPayments(dryRun);
        if (!dryRun) {
            old.skipAccounts(database);
        }
        if (!hasDecoin) {
            return dryRun || raiseIds(old.lastIds()) && areNetworksDone;
        }
        if (dryRun && !order.isStopped()) {
            // A full comparison would require stopping settlement.
            out.println("Settlement is running, so a dry run does not compare its records with the chain.");
            return true;
        }
        final String state = order.submit(false, client.balances(0).sequence());
        order.found().forEach(out::println);
        if (dryRun) {
            out.println("Settlement stays stopped: " + state);
            return true;
        }
        final boolean areIdsRaised = raiseIds(old.lastIds().max(order.lastIds()));
        // Debit the accounts before settlement resumes, or it would detect a shortfall.
        final boolean isDebited = debitDecoinPayments();
        final String stopReason = order.submit(true, client.balances(0).sequence());
        if (stopReason != null) {
            throw new UserError("settlement stays stopped: " + stopReason);
        }
        out.println("Settlement has resumed.");
        return isDebited && areIdsRaised && areNetworksDone;
    }

    /** Builds the command after which the nodes assign only higher ids. */
    static AdminRequest raising(final LastIds last) {
        return commands -> commands.raiseIds()
                .lastOrderId(last.order())
                .lastTradeId(last.trade())
                .lastWithdrawalId(last.withdrawal());
    }

    /** Raises the id counters, because restored nodes have no record of ids assigned after the backup. */
    private boolean raiseIds(final LastIds last) {
        if (last.equals(LastIds.NONE)) {
            return true;
        }
        try {
            AdminAction.apply(client, raising(last));
            return true;
        } catch (final UserError ex) {
            out.println("New orders, trades and withdrawals may reuse lost ids: " + ex.getMessage() + ". Adopt again");
            return false;
        }
    }

    /** Debits accounts for DeCoin withdrawals that were paid but lost in the restore. */
    private boolean debitDecoinPayments() throws SQLException {
        boolean isDone = true;
        for (final LostPayment payment : order.lostPayments()) {
            final String reason = RestoredLedger.debitReason(payment.withdrawalId(), payment.transactionId());
            final Long account = old.accountOf(payment).orElse(null);
            if (account == null) {
                out.println("The records do not say whose " + reason + " was. Find out, and take it off: "
                        + Invocation.of(
                                FundActions.Adjust.class,
                                "ACCOUNT",
                                "DEC",
                                ActionForm.REASON,
                                reason,
                                Invocation.END_OF_OPTIONS,
                                Decimal8.format(-payment.total())));
                isDone = false;
            } else if (order.isDebited(account, reason)
                    || debit(account, order.asset(), "DEC", payment.total(), reason)) {
                order.markDebited(payment, account);
            } else {
                isDone = false;
            }
        }
        return isDone;
    }

    /** Debits accounts for lost withdrawals on the other networks, where the vault's records identify the account. */
    boolean debitNetworkPayments(final boolean dryRun) throws SQLException {
        final LostNetworkPayments payments = new LostNetworkPayments(database);
        boolean isDone = true;
        for (final LostNetworkPayments.Payment each : payments.list()) {
            if (dryRun) {
                out.println("Account " + each.account() + " still has " + Decimal8.format(each.amount()) + " "
                        + each.asset() + " of " + each.reason());
            } else if (order.isDebited(each.account(), each.reason())
                    || debit(each.account(), each.assetId(), each.asset(), each.amount(), each.reason())) {
                payments.markDebited(each);
            } else {
                isDone = false;
            }
        }
        return isDone;
    }

    private boolean debit(
            final long account, final int assetId, final String asset, final long amount, final String reason) {
        final String sum = Decimal8.format(amount) + " " + asset;
        try {
            AdminAction.apply(client, AdminRequests.adjust(account, assetId, -amount, reason));
        } catch (final UserError ex) {
            out.println("Account " + account + " still has " + sum + " of " + reason + ": " + ex.getMessage()
                    + ". Deposits are credited again once settlement has resumed: then adopt again");
            return false;
        }
        out.println("Account " + account + " is adjusted by -" + sum + ": " + reason);
        return true;
    }
}
