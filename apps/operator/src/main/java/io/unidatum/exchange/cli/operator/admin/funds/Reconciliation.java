package io.unidatum.exchange.cli.operator.admin.funds;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.audit.reconciliation.Reconciler;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A picocli mixin with the settings of a reconciliation, which it runs on demand. */
public final class Reconciliation {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private OperatorSettings operator;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private DecoinSettings decoin;

    @Mixin
    private NetworksSettings networks;

    @Option(names = "--quick", description = "Only reconcile what has changed since the adapter's last run")
    private boolean quick;

    /**
     * Compares the state machine, the ledger and the chains.
     *
     * @throws io.unidatum.exchange.cli.base.UserError if a setting is missing, or the cluster cannot be reached.
     */
    public Report run(final DataSettings data, final ClusterSettings cluster, final BindSettings network) {
        try (OperatorClient client = connect(data, cluster, network);
                HikariDataSource database = database(data);
                DecoinNodeClient node = decoin.isOn() ? new DecoinNodeClient(decoin.nodeUrl(), NODE_TIMEOUT) : null) {
            return new Reconciler(client::balances, database, node, networks.load(data)).run(!quick, false);
        }
    }

    public OperatorClient connect(final DataSettings data, final ClusterSettings cluster, final BindSettings network) {
        return OperatorClient.connect(data, operator, cluster, network);
    }

    /** Keeps one connection open, since a large exchange is read in thousands of transactions. */
    public HikariDataSource database(final DataSettings data) {
        return PoolBuilder.singleConnection(postgres.connections(data, "exchange-reconcile"));
    }
}
