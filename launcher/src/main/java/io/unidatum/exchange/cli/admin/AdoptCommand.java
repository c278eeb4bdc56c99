package io.unidatum.exchange.cli.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.LooksAtRunning;
import io.unidatum.exchange.cli.settings.NetworkSettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settlement.AdoptionOrder;
import io.unidatum.exchange.cli.settlement.AdoptionOrder.LostPayment;
import io.unidatum.exchange.cli.settlement.ForgottenPayments;
import io.unidatum.exchange.cli.settlement.LastIds;
import io.unidatum.exchange.cli.settlement.PreviousLedger;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code exchange settlement adopt}: the way on after a restore. */
@Command(
        name = "adopt",
        description = {
            "After a restore: finds the exchange's own transfers on the DeCoin chain that the records lack, "
                    + "adds them, and resumes settlement, deposits and withdrawals.",
            "Nothing is paid twice: a paid withdrawal that restored nodes do not know is taken off its account, "
                    + "on every network."
        },
        footer = {
            "",
            "Exit code 0: settlement has resumed; 1: something is left for you to do, and the last lines say what.",
            "Afterwards 'exchange reconcile' proves that state machine, ledger and chain agree."
        })
final class AdoptCommand implements Callable<Integer>, LooksAtRunning {
    private static final int DIGITS_IN_REASON = 16;

    @Mixin
    private DataSettings data;

    @Mixin
    private NetworkSettings network;

    @Mixin
    private ClusterSettings cluster;

    @Mixin
    private OperatorSettings operator;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private DecoinSettings decoin;

    @Option(names = "--dry-run", description = "Only show what would be adopted")
    private boolean dryRun;

    @Option(
            names = "--before",
            paramLabel = "DATABASE",
            defaultValue = "exchange_before_restore",
            description = "Database from before the restore, on the same server, if there is one: it says whose "
                    + "withdrawals the restored nodes do not know")
    private String before;

    @Spec
    private CommandSpec spec;

    /** Constructs the command, to be filled by picocli. */
    AdoptCommand() {}

    @Override
    public Integer call() {
        final AdoptionOrder order = new AdoptionOrder(postgres.connections(data, "exchange-adopt"));
        try (OperatorClient client = OperatorClient.connect(data, operator, cluster, network)) {
            final boolean areNetworksDone = takeOffOnNetworks(client, order);
            final PreviousLedger old = new PreviousLedger(postgres.connections(data, "exchange-adopt", before));
            if (!dryRun) {
                old.skipAccounts(postgres.connections(data, "exchange-adopt"));
            }
            if (!decoin.isOn()) {
                return dryRun || raiseIds(client, old.lastIds()) && areNetworksDone ? 0 : 1;
            }
            if (dryRun && !order.isStopped()) {
                // To look closer it would have to stop.
                out().println("Settlement has resumed: the chain has nothing that the records lack.");
                return 0;
            }
            final String state = order.give(false, client.balances(0).sequence());
            order.found().forEach(out()::println);
            if (dryRun) {
                out().println("Settlement stays stopped: " + state);
                return 0;
            }
            final boolean isNumbered = raiseIds(client, old.lastIds().max(order.lastIds()));
            // Before settlement goes on, which would find the money missing.
            final boolean isTakenOff = takeOff(client, order, old);
            final String obstacle = order.give(true, client.balances(0).sequence());
            if (obstacle != null) {
                throw new UserError("settlement stays stopped: " + obstacle);
            }
            out().println("Settlement has resumed.");
            return isTakenOff && isNumbered && areNetworksDone ? 0 : 1;
        } catch (final SQLException ex) {
            throw new UserError("PostgreSQL at " + postgres.server.host + " cannot be used: " + ex.getMessage());
        } finally {
            out().flush();
        }
    }

    /** Nodes that were restored do not know which ids the lost ones have given since. */
    private boolean raiseIds(final OperatorClient client, final LastIds last) {
        if (last.equals(LastIds.NONE)) {
            return true;
        }
        try {
            AdminAction.apply(client, commands -> commands.raiseIds()
                    .lastOrderId(last.order())
                    .lastTradeId(last.trade())
                    .lastWithdrawalId(last.withdrawal()));
            return true;
        } catch (final UserError ex) {
            out().println("New orders, trades and withdrawals may reuse lost ids: " + ex.getMessage()
                    + ". Run 'exchange admin encoding-version 4', then adopt again");
            return false;
        }
    }

    /** What left the exchange for withdrawals that it has forgotten leaves their accounts. */
    private boolean takeOff(final OperatorClient client, final AdoptionOrder order, final PreviousLedger old)
            throws SQLException {
        boolean isDone = true;
        for (final LostPayment payment : order.lostPayments()) {
            final String reason = "withdrawal " + payment.withdrawalId() + ", paid by "
                    + payment.transactionId().substring(0, DIGITS_IN_REASON);
            final Long account = old.accountOf(payment).orElse(null);
            if (account == null) {
                out().println("The records do not say whose " + reason
                        + " was. Find out, and take it off: exchange admin adjust ACCOUNT DEC --reason '" + reason
                        + "' -- -" + Decimal8.format(payment.total()));
                isDone = false;
            } else if (order.isTakenOff(account, reason)
                    || takeOff(client, account, order.asset(), "DEC", payment.total(), reason)) {
                order.tookOff(payment, account);
            } else {
                isDone = false;
            }
        }
        return isDone;
    }

    /** The vault knows whose they were. */
    private boolean takeOffOnNetworks(final OperatorClient client, final AdoptionOrder order) throws SQLException {
        final ForgottenPayments payments = new ForgottenPayments(postgres.connections(data, "exchange-adopt"));
        boolean isDone = true;
        for (final ForgottenPayments.Forgotten each : payments.list()) {
            if (dryRun) {
                out().println("Account " + each.account() + " still has " + Decimal8.format(each.amount()) + " "
                        + each.asset() + " of " + each.reason());
            } else if (order.isTakenOff(each.account(), each.reason())
                    || takeOff(client, each.account(), each.assetId(), each.asset(), each.amount(), each.reason())) {
                payments.tookOff(each);
            } else {
                isDone = false;
            }
        }
        return isDone;
    }

    private boolean takeOff(
            final OperatorClient client,
            final long account,
            final int assetId,
            final String asset,
            final long amount,
            final String reason) {
        final String sum = Decimal8.format(amount) + " " + asset;
        try {
            AdminAction.apply(client, Requests.adjust(account, assetId, -amount, reason));
        } catch (final UserError ex) {
            out().println("Account " + account + " still has " + sum + " of " + reason + ": " + ex.getMessage()
                    + ". Deposits are credited again once settlement has resumed: then adopt again");
            return false;
        }
        out().println("Account " + account + " is adjusted by -" + sum + ": " + reason);
        return true;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
