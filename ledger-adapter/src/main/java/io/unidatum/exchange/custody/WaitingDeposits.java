package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NodeException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shows customers payments that are in no block yet, and takes them away when others replace them. Not thread safe. */
final class WaitingDeposits {
    /** In one step. A node can have a hundred thousand, and blocks must not wait for them. */
    private static final int MAX_READ = 200;

    private static final String GONE = """
            UPDATE network_deposits SET state = 'gone'
            WHERE network = ? AND state = 'waiting' AND transaction_id = ?""";

    private final NetworkSession session;
    private final Deque<String> unread = new ArrayDeque<>();
    private Set<String> known = Set.of();
    private long nextMs;

    WaitingDeposits(final NetworkSession session) {
        this.session = session;
    }

    /** One step, once the chain was read to its end. */
    int doWork(final Head head, final long nowMs) throws SQLException, NodeException {
        if (nowMs >= nextMs) {
            nextMs = nowMs + session.context().retryMs;
            look(head);
        }
        final List<Arrival> arrivals = new ArrayList<>();
        int read = 0;
        while (read < MAX_READ && !unread.isEmpty()) {
            read++;
            try {
                arrivals.addAll(session.nodes().first().arrivals(unread.pop()));
            } catch (final NodeException ex) {
                // It has left the node since, or the node is away: its block will tell.
                break;
            }
        }
        if (!arrivals.isEmpty()) {
            session.database().transact(connection -> record(connection, arrivals));
        }
        return read;
    }

    private void look(final Head head) throws SQLException, NodeException {
        final Network node = session.nodes().first();
        final Set<String> now = node.waiting();
        unread.removeIf(id -> !now.contains(id));
        now.stream().filter(id -> !known.contains(id)).forEach(unread::push);
        known = now;
        for (final String id : session.list(
                "SELECT transaction_id FROM network_deposits WHERE network = ? AND state = 'waiting'",
                row -> row.getString(1))) {
            // It may be in a block that has just come.
            if (!now.contains(id) && node.head().height() == head.height()) {
                session.change(GONE, id);
            }
        }
    }

    private Void record(final Connection connection, final List<Arrival> arrivals) throws SQLException {
        final Map<String, Long> accounts = session.addresses()
                .accounts(connection, arrivals.stream().map(Arrival::address).toList());
        for (final Arrival arrival : arrivals) {
            if (accounts.containsKey(arrival.address())) {
                DepositRecords.record(connection, session.settings(), null, accounts.get(arrival.address()), arrival);
            }
        }
        return null;
    }
}
