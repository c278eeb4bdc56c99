package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.ArchivedPeriods;
import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads account changes from PostgreSQL in pages, oldest first. Thread safe. */
public final class StoredChanges {
    private static final Logger LOGGER = LoggerFactory.getLogger(StoredChanges.class);
    private static final int STEPS_OF_EACH_KIND = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The probe of a binary search that maps a sequence to an id. Ids are indexed and increase with the sequence. */
    private static final String PROBE = "SELECT $id, $sequence FROM $table WHERE $id >= ? ORDER BY $id LIMIT 1";

    private final History history;
    private final StoredOrders orders;

    StoredChanges(final History history, final InstrumentDirectory instruments) {
        this.history = history;
        this.orders = new StoredOrders(instruments);
    }

    /**
     * The start of a page.
     *
     * @param firstOrder the lowest order id that may follow {@code after}, or 0 if not yet determined.
     */
    record Cursor(long after, long firstOrder, long firstTrade) {
        Cursor(final long after) {
            this(after, 0, 0);
        }
    }

    /** {@code isArchived} says that the page is empty because its changes have been moved out of the database. */
    record Page(List<AccountChange> changes, Cursor next, boolean isArchived) {}

    /**
     * Reads the next page, retrying until PostgreSQL is available and has caught up.
     *
     * @return all changes between the cursor and the start of the following page.
     */
    CompletableFuture<Page> read(final Set<Long> accounts, final Cursor cursor, final long until) {
        return history.retryUntilSuccess(() -> readOnce(accounts, cursor, until, TIMEOUT));
    }

    /** Reads the next page, or fails if PostgreSQL is unavailable or does not catch up in time. */
    CompletableFuture<Page> readOnce(
            final Set<Long> accounts, final Cursor cursor, final long until, final Duration wait) {
        // A drop copy may cover several firms. It uses the share of the same one each time.
        final long account = accounts.stream().min(Long::compare).orElse(History.GATEWAY);
        return history.lookUp(
                account, new History.Need(until, wait), connection -> read(connection, accounts, cursor, until));
    }

    private Page read(final Connection connection, final Set<Long> accounts, final Cursor cursor, final long until)
            throws SQLException {
        final long archived = ArchivedPeriods.read(connection, 0).lastSequence();
        if (cursor.after() < archived) {
            // Orders cannot be reconstructed from the few rows that an archived period leaves behind.
            LOGGER.warn("event=replay_skips_archive accounts={} after={} until={}", accounts, cursor.after(), archived);
            return new Page(List.of(), new Cursor(Math.min(archived, until)), true);
        }
        final Cursor from = cursor.firstOrder() > 0
                ? cursor
                : new Cursor(
                        cursor.after(),
                        firstIdAfter(connection, "orders", "order_id", "accepted_sequence", cursor.after()),
                        firstIdAfter(connection, "trades", "trade_id", "sequence", cursor.after()));
        final List<Funding> funds = StoredFunds.read(connection, accounts, from.after(), STEPS_OF_EACH_KIND);
        final long fundsUntil = funds.size() < STEPS_OF_EACH_KIND
                ? until
                : Math.min(until, funds.get(funds.size() - 1).sequence());
        final OrderSteps steps = OrderSteps.read(connection, accounts, from, fundsUntil, STEPS_OF_EACH_KIND);
        final List<AccountChange> changes = new ArrayList<>(orders.replay(connection, steps.steps(), from.after()));
        funds.stream().filter(funding -> funding.sequence() <= steps.until()).forEach(changes::add);
        changes.sort(Comparator.comparingLong(AccountChange::position));
        return new Page(changes, steps.next(from), false);
    }

    /** Returns the lowest id such that all rows from that id upwards are after the given sequence. */
    public static long firstIdAfter(
            final Connection connection, final String table, final String id, final String sequence, final long after)
            throws SQLException {
        final String sql = PROBE.replace("$table", table).replace("$id", id).replace("$sequence", sequence);
        long low = 1;
        long high = 1;
        try (PreparedStatement probe = History.prepare(connection, sql)) {
            // Exponential search: double the upper bound until it is past the sequence, then bisect.
            while (!isAfter(probe, high, after)) {
                low = high;
                high *= 2;
            }
            while (low < high) {
                final long middle = low + (high - low) / 2;
                if (isAfter(probe, middle, after)) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
        }
        return low;
    }

    private static boolean isAfter(final PreparedStatement probe, final long id, final long after) throws SQLException {
        probe.setLong(1, id);
        try (ResultSet row = probe.executeQuery()) {
            return !row.next() || row.getLong(2) > after;
        }
    }
}
