package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.CompactLedger;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Reads the same pages from one history in the original layout, and after a switch in its middle. */
@Slow
class HistoryLayoutsTest {
    private static final long TAKER = 1_002;
    private static final int LIMIT = 7;

    /** An hour of a day whose orders are grouped. Order 1,670 and sequence 4,051 are near it. */
    private static final long GROUPED_NS = epochNs("2024-02-10T09:00:00Z");

    private static final long SWITCH_NS = epochNs("2024-02-01T00:00:00Z");

    /** Interleaves the groups, lets members end before their heads, and puts stored entries between derived ones. */
    private static final String MIX = """
            UPDATE early_orders SET instrument_id = 1 + order_id % 2, status = 3 + (order_id % 3 = 0)::int,
              last_sequence = last_sequence + order_id * 7 % 11 * 20;
            INSERT INTO entry_rows
            SELECT sequence + 1, 1002, 5, traded_at, 12, 2, 4 FROM trades WHERE trade_id % 3 = 0""";

    private static final String BALANCES = """
            DELETE FROM balances;
            INSERT INTO balances SELECT account_id, asset_id, sum(amount), 0, 0 FROM ledger_entries GROUP BY 1, 2""";
    private static final String SUMS = """
            SELECT account_id, name, sum(amount) FROM ledger_entries JOIN assets USING (asset_id)
            WHERE account_id = ANY (?) AND booked_at < ? GROUP BY 1, 2 HAVING sum(amount) <> 0""";

    @Test
    void shouldReadTheSamePagesBeforeAcrossAndAfterTheSwitch() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        final String database = postgres.createDatabase();
        new GeneratedLedger(postgres.connections(database), 2).addMonths(2, 1_000);
        postgres.execute(database, MIX);
        try (Connection connection = postgres.connect(database)) {
            final Map<String, List<?>> original = pages(connection);

            CompactLedger.rewriteFrom(connection, GeneratedLedger.startOf(1));

            assertThat(Sql.number(connection, "SELECT count(*) FROM order_rows WHERE NOT is_head"))
                    .isGreaterThan(400);
            assertThat(original.values().stream().filter(page -> page.size() > LIMIT))
                    .hasSizeGreaterThan(original.size() / 2);
            pages(connection).forEach((name, page) -> assertThat(page).as(name).isEqualTo(original.get(name)));
        }
    }

    @Test
    void shouldComputePastBalancesInSmallStepsInBothLayouts() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        final String database = postgres.createDatabase();
        new GeneratedLedger(postgres.connections(database), 2).addMonths(2, 1_000);
        postgres.execute(database, MIX + ";" + BALANCES);
        try (Connection connection = postgres.connect(database)) {
            assertPastBalances(connection);
            CompactLedger.rewriteFrom(connection, GeneratedLedger.startOf(1));
            assertPastBalances(connection);
        }
    }

    private static void assertPastBalances(final Connection connection) throws SQLException {
        final List<Long> bothSides = List.of(GeneratedLedger.BUSY_ACCOUNT, TAKER);
        for (final List<Long> accounts : List.of(bothSides, List.of(ReservedAccounts.FEES))) {
            for (final long timeNs : List.of(epochNs("2024-01-20T00:00:00Z"), GROUPED_NS, Long.MAX_VALUE)) {
                final List<StatementLine> expected = Sql.list(
                        connection,
                        SUMS,
                        row -> new StatementLine(row.getLong(1), row.getString(2), 0, row.getLong(3)),
                        connection.createArrayOf("bigint", accounts.toArray()),
                        TimeBounds.time(timeNs));
                final PastTotals past = PastTotals.beforeTime(accounts, timeNs, 300);
                Totals totals = null;
                while (totals == null) {
                    totals = PagingPlannerSettings.read(connection, () -> past.step(connection));
                }
                assertThat(new Totals().until(totals)).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    private static Map<String, List<?>> pages(final Connection connection) throws SQLException {
        final Map<String, List<?>> pages = new LinkedHashMap<>();
        return PagingPlannerSettings.read(connection, () -> {
            for (final Span span : spans(1_245, 1_670)) {
                addOrders(connection, span, pages);
            }
            for (final Span span : spans(3_037, 4_051)) {
                addEntries(connection, span, pages);
            }
            return pages;
        });
    }

    private static void addOrders(final Connection connection, final Span span, final Map<String, List<?>> pages)
            throws SQLException {
        for (final long asOf : List.of(Long.MAX_VALUE, 4_150L)) {
            for (final OrderFilter filter : List.of(
                    new OrderFilter(TAKER, 0, OrderFilter.CLOSED, null, span),
                    new OrderFilter(TAKER, 2, OrderFilter.CLOSED, null, span),
                    new OrderFilter(TAKER, 0, Set.of(OrderStatus.CANCELLED), null, span))) {
                final List<OrderRecord> page =
                        new OrderRows(new InstrumentDirectory()).closed(connection, filter, asOf);
                pages.put(
                        filter + " as of " + asOf,
                        page.stream().map(OrderRecord::orderId).toList());
            }
        }
    }

    private static void addEntries(final Connection connection, final Span span, final Map<String, List<?>> pages)
            throws SQLException {
        final List<Long> bothSides = List.of(GeneratedLedger.BUSY_ACCOUNT, TAKER);
        for (final List<Long> accounts : List.of(List.of(TAKER), bothSides, List.of(ReservedAccounts.FEES))) {
            for (final String asset : Arrays.asList(null, "USD", "A3")) {
                final List<LedgerEntry> read =
                        LedgerRows.of(accounts, asset, span).run(connection);
                // A page ends with a whole event. The rows after it only show that there is another page.
                final List<LedgerEntry> page = Page.ofWhole(read, LIMIT, LedgerEntry::sequence, null, 0)
                        .rows();
                final List<Object> shown = new ArrayList<>(page);
                shown.add(read.size() > page.size());
                pages.put(accounts + " " + asset + " " + span, shown);
            }
        }
    }

    /** Returns spans in both directions from each end, from the switch, and from the middle of a group. */
    private static List<Span> spans(final long idBeforeSwitch, final long groupedId) {
        final Span newest = Span.newest(LIMIT);
        return List.of(
                newest,
                newest.fromTheOldest(),
                newest.startingAt(idBeforeSwitch),
                newest.before(idBeforeSwitch + 12),
                newest.startingAt(groupedId),
                newest.before(groupedId),
                newest.startingAt(groupedId).before(groupedId + 5),
                newest.during(GROUPED_NS, Long.MAX_VALUE).fromTheOldest(),
                newest.during(0, GROUPED_NS),
                newest.during(SWITCH_NS - TimeUnit.DAYS.toNanos(1), SWITCH_NS + TimeUnit.HOURS.toNanos(2)));
    }

    private static long epochNs(final String time) {
        return TimeUnit.SECONDS.toNanos(Instant.parse(time).getEpochSecond());
    }
}
