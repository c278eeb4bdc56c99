package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NodeException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.LongHashSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records mempool deposits for display to customers, and removes those that are dropped or replaced. Not thread safe.
 */
public final class MempoolDeposits {
    private static final Logger LOGGER = LoggerFactory.getLogger(MempoolDeposits.class);

    /**
     * The maximum number of transactions read per step. A mempool can hold 100,000, and must not delay block scanning.
     */
    private static final int MAX_READ = 32;

    /** A deposit that falls outside these limits is shown once it is in a block. */
    private static final int MAX_UNREAD = 2_000;

    private static final int MAX_KNOWN = 500_000;

    /** The rounds between mempool polls. Nodes return only the full list of ids, which can be megabytes long. */
    private static final int ROUNDS_PER_POLL = 3;

    private static final String GONE = """
            UPDATE network_deposits SET state = 'gone'
            WHERE network = ? AND state = 'waiting' AND transaction_id = ?""";

    private final NetworkSession session;
    private final Deque<String> unread = new ArrayDeque<>();

    /** The first 8 bytes of each transaction id already seen in the mempool. */
    private LongHashSet known = new LongHashSet();

    private long nextMs = Long.MIN_VALUE;

    public MempoolDeposits(final NetworkSession session) {
        this.session = session;
    }

    /** Runs one step. The scan must have reached the chain tip. */
    public void doWork(final Head head, final long nowMs) throws SQLException {
        try {
            if (nowMs >= nextMs) {
                nextMs = nowMs + ROUNDS_PER_POLL * session.context().roundMs;
                pollMempool(head);
            }
            readSome();
        } catch (final NodeException ex) {
            // Some providers do not expose the mempool. Credits do not depend on it, so log the failure and continue.
            LOGGER.warn("event=pool_unavailable network={} message=\"{}\"", session.name(), ex.getMessage());
        }
    }

    private void readSome() throws SQLException, NodeException {
        final int budget = session.settings().requestsPerSecond();
        final int count = budget == 0 ? MAX_READ : Math.min(MAX_READ, budget / 2);
        final List<String> ids = new ArrayList<>();
        while (ids.size() < count && !unread.isEmpty()) {
            ids.add(unread.pop());
        }
        final List<Arrival> arrivals = session.nodes().first().arrivals(ids);
        if (!arrivals.isEmpty()) {
            session.database().transact(connection -> record(connection, arrivals));
        }
    }

    private void pollMempool(final Head head) throws SQLException, NodeException {
        final Network node = session.nodes().first();
        final Set<String> missing = new HashSet<>(session.list(
                "SELECT transaction_id FROM network_deposits WHERE network = ? AND state = 'waiting'",
                row -> row.getString(1)));
        final LongHashSet now = new LongHashSet();
        node.waiting(id -> {
            missing.remove(id);
            if (now.size() < MAX_KNOWN && now.add(prefix(id)) && !known.contains(prefix(id))) {
                unread.push(id);
                if (unread.size() > MAX_UNREAD) {
                    unread.removeLast();
                }
            }
        });
        unread.removeIf(id -> !now.contains(prefix(id)));
        known = now;
        // If the tip has moved, the missing transactions may just have been mined.
        if (!missing.isEmpty() && node.head().height() == head.height()) {
            for (final String id : missing) {
                session.change(GONE, id);
            }
        }
    }

    private static long prefix(final String id) {
        return HexFormat.fromHexDigitsToLong(id, 0, 2 * Long.BYTES);
    }

    private Void record(final Connection connection, final List<Arrival> arrivals) throws SQLException {
        final Map<String, Long> accounts = session.addresses()
                .accounts(connection, arrivals.stream().map(Arrival::address).toList());
        for (final Arrival arrival : arrivals) {
            if (accounts.containsKey(arrival.address())) {
                DepositRecords.record(connection, session, null, accounts.get(arrival.address()), arrival);
            }
        }
        return null;
    }
}
