package io.unidatum.exchange.cli.operator.drill;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.cluster.NodeStateHashes;
import io.unidatum.exchange.cli.operator.admin.funds.Reconciliation;
import io.unidatum.exchange.cli.operator.state.ViewLoader;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.DirectBuffer;

/** Reads what the cluster and the ledger have recorded, with the operator's credentials. Thread safe. */
record ExchangeRecords(
        DataSettings data, ClusterSettings cluster, BindSettings network, Reconciliation reconciliation) {
    private static final String ORDERS =
            "SELECT client_order_id, order_id FROM orders WHERE account_id = ? AND accepted_sequence > ?";

    long journalEnd() {
        try (OperatorClient client = connect()) {
            return client.journalEnd();
        }
    }

    /** Returns the ids of the orders that an account has placed after a sequence, by client order id. */
    Map<String, List<Long>> journalOrders(final long account, final long after) {
        final AcceptedOrders handler = new AcceptedOrders(account, new HashMap<>());
        new ViewLoader(cluster.members(), network.ownHost()).replayRange(after, journalEnd(), handler);
        return handler.orders();
    }

    /** Likewise from the ledger, once that has reached the present end of the journal. */
    Map<String, List<Long>> ledgerOrders(final long account, final long after, final Duration limit)
            throws SQLException {
        final long end = journalEnd();
        try (HikariDataSource database = reconciliation.database(data);
                Connection connection = database.getConnection()) {
            final long reached = LedgerProgress.await(connection, end, limit.toNanos());
            if (reached < end) {
                throw new UserError("the ledger has only reached sequence " + reached + " of " + end);
            }
            final Map<String, List<Long>> orders = new HashMap<>();
            Sql.each(connection, ORDERS, row -> add(orders, row.getString(1), row.getLong(2)), account, after);
            return orders;
        }
    }

    NodeStateHashes stateHashes() {
        try (OperatorClient client = connect()) {
            return NodeStateHashes.take(client, cluster.members(), network.ownHost());
        }
    }

    Report reconcile() {
        return reconciliation.run(data, cluster, network);
    }

    private OperatorClient connect() {
        return reconciliation.connect(data, cluster, network);
    }

    private static void add(final Map<String, List<Long>> orders, final String clientOrderId, final long orderId) {
        orders.computeIfAbsent(Objects.toString(clientOrderId, ""), key -> new ArrayList<>())
                .add(orderId);
    }

    private record AcceptedOrders(long account, Map<String, List<Long>> orders) implements JournalHandler {
        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {
            if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
                final OrderAcceptedDecoder order =
                        new OrderAcceptedDecoder().wrap(buffer, offset, blockLength, version);
                if (order.account() == account) {
                    add(orders, order.clientOrderId(), order.orderId());
                }
            }
        }
    }
}
