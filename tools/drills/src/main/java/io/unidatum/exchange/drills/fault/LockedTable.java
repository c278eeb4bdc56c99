package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** Simulates an abandoned transaction that holds a lock on a ledger table. */
public final class LockedTable implements Fault {
    private final RunningExchange exchange;
    private final String table;
    private Connection connection;

    public LockedTable(final RunningExchange exchange, final String table) {
        this.exchange = exchange;
        this.table = table;
    }

    @Override
    public String description() {
        return "a forgotten transaction locks the table " + table;
    }

    @Override
    public void begin() {
        try {
            connection = exchange.database();
            connection.setAutoCommit(false);
            Sql.execute(connection, "LOCK TABLE " + table + " IN ACCESS EXCLUSIVE MODE");
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Closes the connection; this has no effect if the server has already terminated it. */
    @Override
    public void heal() {
        try {
            connection.close();
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
