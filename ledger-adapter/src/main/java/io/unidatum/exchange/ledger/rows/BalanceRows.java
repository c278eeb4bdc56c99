package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The balances changed by a batch, with one row per balance. Events carry the resulting balance, except for fee income,
 * which is a delta. Not thread safe.
 */
public final class BalanceRows {
    private static final String REPLACE = """
            INSERT INTO balances (account_id, asset_id, available, held, sequence)
            SELECT d.account_id, d.asset_id::integer, d.available, d.held, d.sequence
            FROM unnest(?, ?, ?, ?, ?) AS d (account_id, asset_id, available, held, sequence)
            ON CONFLICT (account_id, asset_id) DO UPDATE SET
              available = excluded.available, held = excluded.held, sequence = excluded.sequence
            """;
    private static final String ADD = """
            INSERT INTO balances (account_id, asset_id, available, held, sequence)
            SELECT d.account_id, d.asset_id::integer, d.amount, 0, d.sequence
            FROM unnest(?, ?, ?, ?) AS d (account_id, asset_id, amount, sequence)
            ON CONFLICT (account_id, asset_id) DO UPDATE SET
              available = balances.available + excluded.available, sequence = excluded.sequence
            """;

    private final Map<Key, Row> rowByKey = new HashMap<>();
    /** One negative balance of each asset that has any. A correct state machine produces none. */
    private final Map<Integer, Key> negatives = new HashMap<>();

    private final ColumnArrays replaced = new ColumnArrays(5, REPLACE);
    private final ColumnArrays added = new ColumnArrays(4, ADD);

    /** Sets a balance to its value after an event. */
    public void set(
            final long accountId, final int assetId, final long available, final long held, final long sequence) {
        final Row row = row(accountId, assetId);
        row.isKnown = true;
        row.available = available;
        row.held = held;
        row.sequence = sequence;
    }

    /** Adds a delta to the available balance. */
    public void add(final long accountId, final int assetId, final long amount, final long sequence) {
        final Row row = row(accountId, assetId);
        row.available = Math.addExact(row.available, amount);
        row.sequence = sequence;
    }

    int size() {
        return rowByKey.size();
    }

    void clear() {
        rowByKey.clear();
        negatives.clear();
        replaced.clear();
        added.clear();
    }

    /**
     * Encodes the rows for sending. Call once, after the batch's last event. In key order, consecutive rows use the
     * same pages, which saves PostgreSQL a quarter of the time if there are many accounts.
     */
    void seal() {
        final List<Key> keys = new ArrayList<>(rowByKey.keySet());
        keys.sort(Comparator.comparingLong(Key::accountId).thenComparingInt(Key::assetId));
        for (final Key key : keys) {
            final Row row = rowByKey.get(key);
            if (row.isKnown) {
                replaced.add(key.accountId, key.assetId, row.available, row.held, row.sequence);
                if (row.available < 0 || row.held < 0) {
                    negatives.putIfAbsent(key.assetId, key);
                }
            } else {
                added.add(key.accountId, key.assetId, row.available, row.sequence);
            }
        }
    }

    /**
     * Sends all rows as part of the connection's transaction. A negative balance pauses its asset in the same
     * transaction, so that no later withdrawal can be paid first.
     */
    public void write(final Connection connection) throws SQLException {
        replaced.execute(connection);
        added.execute(connection);
        for (final Key key : negatives.values()) {
            final Row row = rowByKey.get(key);
            WithdrawalPauses.pauseForNegativeBalance(
                    connection, key.accountId, key.assetId, Math.min(row.available, row.held));
        }
    }

    private Row row(final long accountId, final int assetId) {
        return rowByKey.computeIfAbsent(new Key(accountId, assetId), key -> new Row());
    }

    private record Key(long accountId, int assetId) {}

    /** One changed balance. Unless {@code isKnown} is set, {@code available} is a delta to the stored value. */
    private static final class Row {
        private boolean isKnown;
        private long available;
        private long held;
        private long sequence;
    }
}
