package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.agrona.collections.Long2ObjectHashMap;

/** The open and lost connections, indexed by account and by cluster session. */
public final class Connections {
    private static final Comparator<WatchedConnection> BY_ACCOUNT_AND_ID =
            Comparator.comparingLong(WatchedConnection::timedId).thenComparingLong(WatchedConnection::timedSubId);

    private final Long2ObjectHashMap<TreeSet<WatchedConnection>> bySession = new Long2ObjectHashMap<>();
    private final OrderRecords orders;
    private final AccountRecords accounts;
    private final AccountDetails details;
    private int size;

    public Connections(final OrderRecords orders, final AccountRecords accounts) {
        this.orders = orders;
        this.accounts = accounts;
        this.details = accounts.details;
    }

    public int size() {
        return size;
    }

    /** Finds an account's connection; null if it is not open. */
    public WatchedConnection get(final int account, final long id) {
        WatchedConnection connection = details.firstConnection(account);
        while (connection != null && connection.id != id) {
            connection = connection.next();
        }
        return connection;
    }

    /** Makes an order belong to a connection, or to none if that is not open or the order is to outlast it. */
    public void assign(final int order, final long id) {
        final WatchedConnection connection =
                id == 0 || orders.has(order, OrderFlag.KEEP_ON_DISCONNECT) ? null : get(orders.account(order), id);
        orders.extras.connectionId(order, connection == null ? 0 : id);
        if (connection != null && orders.id(order) < connection.lowestOrderId()) {
            connection.lowestOrderId(orders.id(order));
        }
    }

    /** Whether the account has the maximum number of connections. */
    public boolean isFull(final int account) {
        return countOf(account) >= EngineLimits.MAX_CONNECTIONS_PER_ACCOUNT;
    }

    public int countOf(final int account) {
        int count = 0;
        for (WatchedConnection connection = details.firstConnection(account);
                connection != null;
                connection = connection.next()) {
            count++;
        }
        return count;
    }

    /** Adds a connection, which must not already exist. */
    public WatchedConnection open(final int account, final long id, final long clusterSessionId) {
        final WatchedConnection opened = new WatchedConnection(account, accounts.id(account), id);
        WatchedConnection before = null;
        WatchedConnection after = details.firstConnection(account);
        while (after != null && Long.compareUnsigned(after.id, id) < 0) {
            before = after;
            after = after.next();
        }
        opened.next(after);
        if (before == null) {
            details.firstConnection(account, opened);
        } else {
            before.next(opened);
        }
        attach(opened, clusterSessionId);
        size++;
        return opened;
    }

    public void move(final WatchedConnection connection, final long clusterSessionId) {
        detach(connection);
        attach(connection, clusterSessionId);
    }

    public void close(final WatchedConnection connection) {
        final int account = connection.account;
        if (details.firstConnection(account) == connection) {
            details.firstConnection(account, connection.next());
        } else {
            WatchedConnection before = details.firstConnection(account);
            while (before.next() != connection) {
                before = before.next();
            }
            before.next(connection.next());
        }
        detach(connection);
        size--;
    }

    /** Connections opened through a session by account, then id, in a new list. */
    public List<WatchedConnection> ofSession(final long clusterSessionId) {
        final TreeSet<WatchedConnection> connections = bySession.get(clusterSessionId);
        return connections == null ? List.of() : List.copyOf(connections);
    }

    private void attach(final WatchedConnection connection, final long clusterSessionId) {
        connection.clusterSessionId(clusterSessionId);
        TreeSet<WatchedConnection> connections = bySession.get(clusterSessionId);
        if (connections == null) {
            connections = new TreeSet<>(BY_ACCOUNT_AND_ID);
            bySession.put(clusterSessionId, connections);
        }
        connections.add(connection);
    }

    private void detach(final WatchedConnection connection) {
        final TreeSet<WatchedConnection> connections = bySession.get(connection.clusterSessionId());
        connections.remove(connection);
        if (connections.isEmpty()) {
            bySession.remove(connection.clusterSessionId());
        }
    }
}
