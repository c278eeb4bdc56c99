package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.sbe.common.ConnectionState;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** The logical connections that are open or lost, and to which orders can therefore refer. Thread safe. */
public final class ConnectionDirectory {
    private final Set<Key> known = ConcurrentHashMap.newKeySet();
    private volatile BooleanSupplier isComplete = () -> true;

    private record Key(long account, long connectionId) {}

    /**
     * Sets the test for whether the directory is up to date. Until it passes, a missing entry may still exist in the
     * cluster.
     */
    public void completeWhen(final BooleanSupplier caughtUp) {
        isComplete = caughtUp;
    }

    /** Whether the directory is up to date, so that a missing connection does not exist. */
    public boolean isComplete() {
        return isComplete.getAsBoolean();
    }

    /** Whether orders can belong to a connection: it is open, or lost but within its grace period. */
    public boolean isKnown(final long account, final long connectionId) {
        return known.contains(new Key(account, connectionId));
    }

    /** Adds a connection that the cluster has opened, ahead of its journal event. */
    public void opened(final long account, final long connectionId) {
        known.add(new Key(account, connectionId));
    }

    public void put(final ConnectionView connection) {
        final Key key = new Key(connection.account(), connection.connectionId());
        if (connection.state() == ConnectionState.CLOSED) {
            known.remove(key);
        } else {
            known.add(key);
        }
    }

    public void replace(final ExchangeView view) {
        known.clear();
        view.forEachAccount(account -> account.connections().forEach(this::put));
    }
}
