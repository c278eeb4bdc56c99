package io.unidatum.exchange.cli.operator.admin.funds;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.audit.reconciliation.Reconciler;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(10);
    private static final int UNFINISHED = 2;

    @Mixin
    private OperatorSettings operator;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private DecoinSettings decoin;

    @Mixin
    private NetworksSettings networks;

    @Option(names = "--quick", description = "Only check what has changed since the adapter's last run")
    private boolean quick;

    @Override
    public Integer call() {
        final PrintWriter out = out();
        try (OperatorClient client = OperatorClient.connect(data, operator, cluster, network);
                HikariDataSource database = pool();
                DecoinNodeClient node = decoin.isOn() ? new DecoinNodeClient(decoin.nodeUrl(), NODE_TIMEOUT) : null) {
            final Report report =
                    new Reconciler(client::balances, database, node, networks.load(data)).run(!quick, false);
            out.print(report.text());
            out.flush();
            return report.exitCode();
        } catch (final UserError ex) {
            out.println("NOT FINISHED: " + ex.getMessage());
            out.flush();
            return UNFINISHED;
        }
    }

    /** Keeps one connection open, since a large exchange is read in thousands of transactions. */
    private HikariDataSource pool() {
        return PoolBuilder.singleConnection(postgres.connections(data, "exchange-reconcile"));
    }
}
