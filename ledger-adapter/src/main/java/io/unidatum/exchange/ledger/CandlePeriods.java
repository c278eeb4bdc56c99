package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/** Has candles summed up to longer ones when a period is over. Not thread safe. */
final class CandlePeriods {
    private static final String SUM_UP = "SELECT sum_up_candles(time_of_micros(?))";
    private static final long SHORTEST_NS = TimeUnit.MINUTES.toNanos(5);

    private long summedUntil = Long.MIN_VALUE;

    /** Sums up what is over, in the connection's transaction, which has written all trades up to the time. */
    void sumUp(final Connection connection, final long timeNs) throws SQLException {
        final long period = Math.floorDiv(timeNs, SHORTEST_NS);
        if (period > summedUntil) {
            Sql.execute(connection, SUM_UP, TimeUnit.NANOSECONDS.toMicros(timeNs));
            summedUntil = period;
        }
    }

    /** Forgets everything: the connection is gone, and with it what it had not committed. */
    void clear() {
        summedUntil = Long.MIN_VALUE;
    }
}
