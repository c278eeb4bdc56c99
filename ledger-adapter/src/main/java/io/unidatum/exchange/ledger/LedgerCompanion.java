package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import javax.sql.DataSource;

/**
 * Something that works on the ledger's tables in the same process, as settlement does. Its section is part of
 * {@code /health} from the beginning; it is started when PostgreSQL is migrated and known to hold the leader's history,
 * and closed before the ledger is.
 */
public interface LedgerCompanion extends HealthSection, AutoCloseable {
    /**
     * Gives the companion the adapter's session with the cluster, once, before it is started. Not called when the
     * adapter has no key: then nothing can be commanded.
     */
    default void cluster(final CommandGateway cluster) {}

    /**
     * Tells the companion by which terms this adapter is the active one, once, before it is started.
     *
     * @param terms to work by: each transaction that writes holds the term that it belongs to.
     */
    default void terms(final Terms terms) {}

    /**
     * Starts the companion's own threads. Called once, from the ledger's writer thread, when this adapter has become
     * the one that writes for the first time: must not block for long. Another adapter can take over later, and this
     * one again: the terms say so.
     *
     * @param dataSource pooled connections to the migrated database; a connection is borrowed for one transaction.
     */
    void start(DataSource dataSource);

    /**
     * The ledger's tables reach further. Called from the writer's thread after each commit, also before the companion
     * is started: must return at once.
     */
    default void onCommitted(final long sequence) {}

    /**
     * Whether it would settle trades of DEC now or in a moment: the ledger then does not hold them back. Called from
     * the follower's thread: must return at once.
     */
    default boolean settlesDec() {
        return false;
    }

    /** Adds the companion's metrics. Called once, before anything is started. */
    default void measure(final Metrics metrics) {}

    /**
     * Adds what the companion answers to the exchange's other processes. Called once, before it is started: until then
     * it answers that it is not there yet.
     */
    default void serve(final StatusServer server) {}

    /** Stops the companion's threads and waits for their end. Also called when it was never started. */
    @Override
    void close();
}
