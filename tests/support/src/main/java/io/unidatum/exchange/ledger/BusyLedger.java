package io.unidatum.exchange.ledger;

import java.sql.Connection;
import java.sql.SQLException;

/** A generated ledger database that is shared by the query cost tests, which must not modify it. */
public final class BusyLedger {
    public static final int MONTHS = 3;
    public static final int TRADES_PER_MONTH = 16_000;
    public static final int FUNDING_RECORDS = 10_000;
    /**
     * The maximum number of rows that a query may read. The busy account has far more records of every kind, so a query
     * that scans them all exceeds this limit.
     */
    public static final long MAX_ROWS_READ = 2_500;

    private static String database;

    private BusyLedger() {}

    public static synchronized Connection connect() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        if (database == null) {
            final String created = postgres.createLastingDatabase();
            new GeneratedLedger(postgres.connections(created), 200)
                    .addMonths(MONTHS, TRADES_PER_MONTH)
                    .addFundingRecords(FUNDING_RECORDS);
            database = created;
        }
        return postgres.connect(database);
    }
}
