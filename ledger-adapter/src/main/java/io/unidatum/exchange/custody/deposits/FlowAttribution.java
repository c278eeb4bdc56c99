package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ethereum.TransactionParties;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the deposit address of the sweeps and gas payments that an earlier version recorded without one. It needs only
 * the transactions, not their state. Such rows also appear later, during a rolling upgrade or after a restore.
 */
public final class FlowAttribution {
    public static final String NONE = "none";

    private static final String UNKNOWN = "unknown";
    private static final String ALERT_SUBJECT = "attribution";
    private static final String NEXT = """
            SELECT transaction_id FROM network_flows WHERE network = ? AND deposit_address IS NULL AND cost IS NOT NULL
            ORDER BY block_height DESC LIMIT 100""";
    private static final String ATTRIBUTE = """
            UPDATE network_flows SET deposit_address = ?
            WHERE network = ? AND transaction_id = ? AND cost IS NOT NULL""";

    private final NetworkSession session;
    private long nextMs = Long.MIN_VALUE;

    FlowAttribution(final NetworkSession session) {
        this.session = session;
    }

    int doWork(final long nowMs) throws SQLException {
        if (nowMs < nextMs) {
            return 0;
        }
        nextMs = nowMs + session.context().roundMs;
        final List<String> ids = session.list(NEXT, row -> row.getString(1));
        if (ids.isEmpty()) {
            session.alerts().clear(ALERT_SUBJECT);
            return 0;
        }
        try {
            final List<Map<String, TransactionParties>> byNode =
                    AsyncRequest.each(session.settings().nodes(), node -> TransactionParties.lookUp(node, ids));
            session.database().change(connection -> {
                for (final String id : ids) {
                    Sql.change(connection, ATTRIBUTE, address(connection, id, byNode), session.name(), id);
                }
            });
            nextMs = nowMs;
            return ids.size();
        } catch (final NodeException ex) {
            session.waits(
                    ALERT_SUBJECT, "deposits to used addresses wait until their sweeps are known: " + ex.getMessage());
            return 0;
        }
    }

    private String address(
            final Connection connection, final String id, final List<Map<String, TransactionParties>> byNode)
            throws SQLException {
        final List<TransactionParties> versions = byNode.stream()
                .map(found -> found.get(id))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (versions.size() != 1) {
            return UNKNOWN;
        }
        final List<String> parties =
                List.of(versions.get(0).sender(), versions.get(0).recipient());
        final Map<String, Long> accounts = session.addresses().accounts(connection, parties);
        return parties.stream().filter(accounts::containsKey).findFirst().orElse(NONE);
    }
}
