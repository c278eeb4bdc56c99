package io.unidatum.exchange.benchmarks.retention;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.AVOIDED_MARKET;
import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.BUSY_ACCOUNT;

import io.unidatum.exchange.benchmarks.retention.Measurements.Kind;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.gateway.core.history.FillFilter;
import io.unidatum.exchange.gateway.core.history.FillRows;
import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.history.LedgerRows;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.gateway.core.history.Stored;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** Runs the gateway's history queries for the busy account, with a page size of 100 rows. Stateless. */
final class BusyRequests {
    private static final int REPETITIONS = 9;
    private static final Span NEWEST = Span.newest(100);

    private BusyRequests() {}

    static void measure(final DataSource source, final Measurements measurements) throws SQLException {
        try (Connection connection = source.getConnection()) {
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);
            for (final Map.Entry<String, History.SqlQuery<?>> request :
                    requests().entrySet()) {
                final History.SqlQuery<?> query = Stored.of(BUSY_ACCOUNT, request.getValue());
                measurements.add(
                        request.getKey() + "_read",
                        Kind.REQUEST_ROWS,
                        RowsRead.by(connection, () -> query.run(connection)));
                final long[] timesNs = new long[REPETITIONS];
                for (int i = 0; i < timesNs.length; i++) {
                    final long startNs = System.nanoTime();
                    query.run(connection);
                    timesNs[i] = System.nanoTime() - startNs;
                }
                Arrays.sort(timesNs);
                measurements.add(request.getKey(), Kind.REQUEST_TIME, timesNs[REPETITIONS / 2] / 1e6);
            }
        }
    }

    private static Map<String, History.SqlQuery<?>> requests() {
        final Instant longAgo = GeneratedLedger.startOf(3).plus(Duration.ofDays(10));
        final Span old = NEWEST.during(0, TimeUnit.SECONDS.toNanos(longAgo.getEpochSecond()));
        final List<Long> busy = List.of(BUSY_ACCOUNT);
        final Map<String, History.SqlQuery<?>> requests = new LinkedHashMap<>();
        requests.put("orders", orders(0, OrderFilter.CLOSED, null));
        requests.put("orders_in_unused_market", orders(AVOIDED_MARKET, OrderFilter.CLOSED, null));
        requests.put("orders_filled", orders(0, Set.of(OrderStatus.FILLED), null));
        requests.put("orders_expired", orders(0, Set.of(OrderStatus.EXPIRED), null));
        requests.put("order_by_client_id", orders(0, OrderFilter.CLOSED, "quote-1"));
        requests.put("fills", FillRows.of(busy, new FillFilter(BUSY_ACCOUNT, false, 0, 0, NEWEST)));
        requests.put("fills_long_ago", FillRows.of(busy, new FillFilter(BUSY_ACCOUNT, false, 1, 0, old)));
        requests.put(
                "fills_in_unused_market",
                FillRows.of(busy, new FillFilter(BUSY_ACCOUNT, false, AVOIDED_MARKET, 0, NEWEST)));
        requests.put("entries", LedgerRows.of(busy, null, NEWEST));
        requests.put("entries_long_ago", LedgerRows.of(busy, "USD", old));
        requests.put("entries_of_rare_asset", LedgerRows.of(busy, "A" + GeneratedLedger.QUIET_MARKET, NEWEST));
        return requests;
    }

    private static History.SqlQuery<?> orders(final int market, final Set<OrderStatus> statuses, final String name) {
        final OrderRows rows = new OrderRows(new InstrumentDirectory());
        final OrderFilter filter = new OrderFilter(BUSY_ACCOUNT, market, statuses, name, NEWEST);
        return connection -> rows.closed(connection, filter, Long.MAX_VALUE);
    }
}
