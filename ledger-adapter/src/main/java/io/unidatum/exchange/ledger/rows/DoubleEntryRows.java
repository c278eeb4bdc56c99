package io.unidatum.exchange.ledger.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.PGConnection;

/**
 * A batch's double-entry rows. Every movement is recorded as a debit and an equal credit, so an event's entries always
 * sum to zero. Those of trades are not stored, because a view derives them. Not thread safe.
 */
public final class DoubleEntryRows {
    private final List<Movement> movements = new ArrayList<>();

    private record Movement(
            long sequence, long timeNs, LedgerKind kind, int assetId, long from, long to, long amount) {}

    /** Records a movement between two accounts, unless the amount is zero. */
    public void move(
            final long eventSequence,
            final long timeNs,
            final LedgerKind kind,
            final int assetId,
            final long from,
            final long to,
            final long amount) {
        if (amount != 0) {
            movements.add(new Movement(eventSequence, timeNs, kind, assetId, from, to, amount));
        }
    }

    /** The number of entries. */
    int size() {
        return 2 * movements.size();
    }

    void clear() {
        movements.clear();
    }

    /** Sends the entries as part of the connection's transaction. The movements of an event must be consecutive. */
    public void write(final Connection connection) throws SQLException {
        if (movements.isEmpty()) {
            return;
        }
        final PGConnection postgres = connection.unwrap(PGConnection.class);
        final CopyRows rows = new CopyRows(
                "entry_rows", "sequence", "account_id", "amount", "booked_at", "asset_id", "entry", "kind");
        long sequence = 0;
        int entry = 0;
        for (final Movement movement : movements) {
            if (movement.sequence != sequence) {
                sequence = movement.sequence;
                entry = 0;
            }
            add(rows, movement, ++entry, movement.from, Math.negateExact(movement.amount));
            add(rows, movement, ++entry, movement.to, movement.amount);
            rows.sendAhead(postgres);
        }
        rows.copyTo(postgres);
    }

    private static void add(
            final CopyRows rows, final Movement movement, final int entry, final long accountId, final long amount) {
        rows.row()
                .putLong(movement.sequence)
                .putLong(accountId)
                .putLong(amount)
                .putTime(movement.timeNs)
                .putInt(movement.assetId)
                .putShort(entry)
                .putShort(movement.kind.code());
    }
}
