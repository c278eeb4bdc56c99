package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/** Aggregates candles into longer periods as those periods end. Not thread safe. */
public final class CandlePeriods {
    private static final String SUM_UP = "SELECT sum_up_candles(time_of_micros(?))";
    private static final long MIN_PERIOD_NS = TimeUnit.MINUTES.toNanos(5);

    private long summedUntil = Long.MIN_VALUE;

    /** Aggregates completed periods. The connection's transaction must have written all trades up to {@code timeNs}. */
    public void sumUp(final Connection connection, final long timeNs) throws SQLException {
        final long period = Math.floorDiv(timeNs, MIN_PERIOD_NS);
        if (period > summedUntil) {
            Sql.execute(connection, SUM_UP, TimeUnit.NANOSECONDS.toMicros(timeNs));
            summedUntil = period;
        }
    }

    /** Resets the progress after a rollback. */
    public void clear() {
        summedUntil = Long.MIN_VALUE;
    }
}
