package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import javax.sql.DataSource;

/**
 * A component, such as settlement, that runs in the ledger adapter's process and uses its tables. Its section is part
 * of {@code /health} from the beginning; it is started when PostgreSQL is migrated and known to hold the leader's
 * history, and closed before the ledger is.
 */
public interface LedgerCompanion extends AutoCloseable {
    /** The name of the companion's section in {@code /health}, such as {@code decoin}. */
    String name();

    /** Called on the status server's thread, so it must be thread safe and must not block. */
    DiagnosedHealth health();

    /**
     * Supplies the adapter's cluster session, once, before {@link #start}. Not called if the adapter has no key, in
     * which case no commands can be sent.
     */
    default void cluster(final CommandGateway cluster) {}

    /**
     * Supplies the terms in which this adapter is active, once, before {@link #start}.
     *
     * @param terms the source of the current term, which must fence every write transaction.
     */
    default void terms(final Terms terms) {}

    /**
     * Starts the companion's threads. Called once, on the writer thread, when this adapter first becomes active, so it
     * must not block for long. Later changes of the active adapter are visible through the terms.
     *
     * @param dataSource pooled connections to the migrated database; a connection is borrowed for one transaction.
     */
    void start(DataSource dataSource);

    /** Called on the writer thread after each commit, possibly before {@link #start}. Must not block. */
    default void onCommitted(final long sequence) {}

    /** Adds the companion's metrics. Called once, before anything is started. */
    default void measure(final Metrics metrics) {}

    /**
     * Registers the companion's internal endpoints. Called once, before {@link #start}; until then the endpoints must
     * report that they are unavailable.
     */
    default void serve(final StatusServer server) {}

    /** Returns the companion's listener to the journal. Called once, first. Only one companion may have a listener. */
    default DecListener decListener() {
        return DecListener.NONE;
    }

    /** Stops and joins the companion's threads. Called even if it was never started. */
    @Override
    void close();
}
