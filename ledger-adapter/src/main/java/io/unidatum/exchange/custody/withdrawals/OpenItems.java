package io.unidatum.exchange.custody.withdrawals;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;

/**
 * Spares the steps of deposits and withdrawals their transactions while none is open. One cheap query per round stands
 * in for the queries of all steps that share an instance. Not thread safe.
 */
public final class OpenItems {
    /** A query that tells whether any withdrawal is open. */
    public static final String WITHDRAWALS = "SELECT EXISTS (SELECT FROM withdrawals WHERE state = 1)";

    private final String query;
    private final Object[] parameters;
    private final long validMs;
    private long validUntilMs = Long.MIN_VALUE;
    private boolean areAnyOpen;

    /**
     * Creates an instance.
     *
     * @param query returns true whenever one of the steps' own queries could return a row.
     * @param pollMs the steps' interval. A result is reused for half of it, so each round sees a new one.
     */
    public OpenItems(final String query, final long pollMs, final Object... parameters) {
        this.query = query;
        this.parameters = parameters;
        validMs = pollMs / 2;
    }

    /** Runs a step's query as {@link Database#byIndex} does, or returns an empty list if nothing is open. */
    public <T> List<T> list(final Database database, final long nowMs, final Database.Work<List<T>> step)
            throws SQLException {
        return areAnyOpen(database, nowMs) ? database.byIndex(step) : List.of();
    }

    /** Whether the steps may have work. */
    public boolean areAnyOpen(final Database database, final long nowMs) throws SQLException {
        if (nowMs >= validUntilMs) {
            areAnyOpen = database.unfenced().byIndex(connection -> Sql.is(connection, query, parameters));
            validUntilMs = nowMs + validMs;
        }
        return areAnyOpen;
    }

    /** Returns the result of the last query. */
    public boolean wereAnyOpen() {
        return areAnyOpen;
    }
}
