package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange reconcile}: checks that the state machine, the ledger and the chains agree exactly. */
@Command(
        name = "reconcile",
        description = {
            "Compares, while the exchange runs, every balance of the state machine with the ledger in "
                    + "PostgreSQL, and the ledger with the wallets on the DeCoin chain.",
            "Exit code 0: everything agrees; 1: there are differences; 2: it could not finish."
        },
        footer = {"", "'exchange manual reconciliation' explains each difference."})
public final class ReconcileCommand extends ClusterCommand implements UsesRunningSettings {
    private static final int UNFINISHED = 2;

    @Mixin
    private Reconciliation reconciliation;

    @Override
    public Integer call() {
        final PrintWriter out = out();
        try {
            final Report report = reconciliation.run(data, cluster, network);
            out.print(report.text());
            out.flush();
            return report.exitCode();
        } catch (final UserError ex) {
            out.println("NOT FINISHED: " + ex.getMessage());
            out.flush();
            return UNFINISHED;
        }
    }
}
