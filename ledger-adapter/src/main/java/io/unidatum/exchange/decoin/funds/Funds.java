package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.custody.session.DepositRoute;
import io.unidatum.exchange.decoin.FundsWork;
import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import javax.sql.DataSource;

/**
 * DeCoin deposits and withdrawals. Supplies the work that runs on the settlement thread, and issues deposit addresses.
 * Thread safe.
 */
public final class Funds implements LedgerCompanion, FundsWork.Factory, DepositRoute {
    private final FundsContext context;
    private final ExecutorService executor;

    /** Refunds have their own pool, since they may block on the vault and must not delay deposits. */
    private final ExecutorService refunds = ClusterCommands.threads("refunds");

    private final DepositAddresses addresses;
    private volatile CommandGateway gateway;
    private volatile FundsCycle cycle;

    /**
     * Creates the component. Set it as {@code SettlementContext.funds} and add it to the ledger's companions.
     *
     * @throws IllegalArgumentException if a setting is missing or wrong.
     */
    public Funds(final FundsContext context) {
        context.conclude();
        this.context = context;
        addresses = new DepositAddresses(context);
        executor = ClusterCommands.threads("funds");
    }

    @Override
    public FundsWork create(final TransferService transfers) {
        cycle = new FundsCycle(context, transfers, gateway, executor, refunds);
        return cycle;
    }

    @Override
    public String name() {
        return "funds";
    }

    @Override
    public void cluster(final CommandGateway cluster) {
        gateway = context.guard.apply(cluster);
    }

    /** Does nothing, since all work runs on the settlement thread. */
    @Override
    public void start(final DataSource dataSource) {}

    @Override
    public String network() {
        return "decoin";
    }

    @Override
    public String asset() {
        return "DEC";
    }

    @Override
    public Map<String, Object> terms() {
        return Map.of("minimum", Decimal8.format(1), "confirmations", context.depositConfirmations);
    }

    @Override
    public Integer confirmations(final long amount) {
        return context.depositConfirmations;
    }

    @Override
    public String address(final Connection connection, final int account) throws SQLException, IOException {
        return addresses.of(connection, account);
    }

    @Override
    public void measure(final Metrics metrics) {
        metrics.gauge(
                "exchange_settlement_withdrawals_waiting",
                "Withdrawals that could not be paid yet.",
                () -> cycle == null ? 0 : cycle.waiting());
        metrics.gauge(
                "exchange_settlement_scanned_height",
                "Height of the chain up to which blocks were scanned for deposits.",
                () -> cycle == null ? Double.NaN : cycle.nextHeight() - 1);
    }

    @Override
    public FundsHealth health() {
        final FundsCycle running = cycle;
        if (running == null) {
            return new FundsHealth(Diagnosis.UP, -1, 0);
        }
        final String problem = running.problem();
        return new FundsHealth(
                problem == null ? Diagnosis.UP : Diagnosis.degraded(problem),
                Math.max(-1, running.nextHeight() - 1),
                running.waiting());
    }

    @Override
    public void close() {
        executor.shutdownNow();
        refunds.shutdownNow();
    }
}
