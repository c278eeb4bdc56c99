package io.unidatum.exchange.engine;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.agrona.collections.Long2ObjectHashMap;

/** The open and lost connections, indexed by account and by cluster session. */
public final class Connections {
    private static final Comparator<Connection> BY_ACCOUNT_AND_ID =
            Comparator.comparingLong(Connection::timedId).thenComparingLong(Connection::timedSubId);

    private final Long2ObjectHashMap<TreeSet<Connection>> bySession = new Long2ObjectHashMap<>();
    private int size;

    int size() {
        return size;
    }

    /** Finds an account's connection; null if it is not open. */
    public Connection get(final Account account, final long id) {
        Connection connection = account.firstConnection;
        while (connection != null && connection.id != id) {
            connection = connection.next;
        }
        return connection;
    }

    /** Makes an order belong to a connection, or to none if that is not open or the order is to outlast it. */
    public void assign(final EngineOrder order, final long id) {
        final boolean isWatched = id != 0 && !order.has(OrderFlag.KEEP_ON_DISCONNECT) && get(order.account, id) != null;
        order.connectionId = isWatched ? id : 0;
    }

    /** Whether the account has the maximum number of connections. */
    public boolean isFull(final Account account) {
        return countOf(account) >= EngineLimits.MAX_CONNECTIONS_PER_ACCOUNT;
    }

    static int countOf(final Account account) {
        int count = 0;
        for (Connection connection = account.firstConnection; connection != null; connection = connection.next) {
            count++;
        }
        return count;
    }

    /** Adds a connection, which must not already exist. */
    public Connection open(final Account account, final long id, final long clusterSessionId) {
        final Connection opened = new Connection(account, id);
        Connection before = null;
        Connection after = account.firstConnection;
        while (after != null && Long.compareUnsigned(after.id, id) < 0) {
            before = after;
            after = after.next;
        }
        opened.next = after;
        if (before == null) {
            account.firstConnection = opened;
        } else {
            before.next = opened;
        }
        attach(opened, clusterSessionId);
        size++;
        return opened;
    }

    public void move(final Connection connection, final long clusterSessionId) {
        detach(connection);
        attach(connection, clusterSessionId);
    }

    public void close(final Connection connection) {
        final Account account = connection.account;
        if (account.firstConnection == connection) {
            account.firstConnection = connection.next;
        } else {
            Connection before = account.firstConnection;
            while (before.next != connection) {
                before = before.next;
            }
            before.next = connection.next;
        }
        detach(connection);
        size--;
    }

    /** Connections opened through a session by account, then id, in a new list. */
    public List<Connection> ofSession(final long clusterSessionId) {
        final TreeSet<Connection> connections = bySession.get(clusterSessionId);
        return connections == null ? List.of() : List.copyOf(connections);
    }

    private void attach(final Connection connection, final long clusterSessionId) {
        connection.clusterSessionId = clusterSessionId;
        TreeSet<Connection> connections = bySession.get(clusterSessionId);
        if (connections == null) {
            connections = new TreeSet<>(BY_ACCOUNT_AND_ID);
            bySession.put(clusterSessionId, connections);
        }
        connections.add(connection);
    }

    private void detach(final Connection connection) {
        final TreeSet<Connection> connections = bySession.get(connection.clusterSessionId);
        connections.remove(connection);
        if (connections.isEmpty()) {
            bySession.remove(connection.clusterSessionId);
        }
    }
}
