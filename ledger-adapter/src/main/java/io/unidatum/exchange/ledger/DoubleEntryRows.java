package io.unidatum.exchange.ledger;

import io.unidatum.exchange.protocol.ReservedAccounts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.PGConnection;

/**
 * A batch's double-entry rows. Every movement is recorded as a debit and an equal credit, so an event's entries always
 * sum to zero. Those of trades are stored only in the original layout. Not thread safe.
 */
final class DoubleEntryRows {
    private final List<Movement> movements = new ArrayList<>();
    private final List<Trade> trades = new ArrayList<>();

    private record Movement(
            long sequence, long timeNs, LedgerKind kind, int assetId, long from, long to, long amount) {}

    /** One party of a trade. A negative fee is a rebate. */
    record Party(long accountId, long fee) {}

    /** The fields of a trade from which its entries are derived. */
    record Trade(
            long sequence,
            long timeNs,
            StartPoint.Assets assets,
            Party maker,
            Party taker,
            boolean takerBuys,
            long quantity,
            long notional) {
        private List<Movement> movements() {
            final List<Movement> booked = new ArrayList<>();
            final TradeBooking.Listener collector = (kind, assetId, from, to, amount) ->
                    booked.add(new Movement(sequence, timeNs, kind, assetId, accountOf(from), accountOf(to), amount));
            TradeBooking.book(assets, takerBuys, quantity, notional, maker.fee, taker.fee, collector);
            return booked;
        }

        private long accountOf(final TradeBooking.Role role) {
            return switch (role) {
                case MAKER -> maker.accountId;
                case TAKER -> taker.accountId;
                case FEE_ACCOUNT -> ReservedAccounts.FEES;
            };
        }
    }

    /** Records a movement between two accounts, unless the amount is zero. */
    void move(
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

    void trade(final Trade trade) {
        trades.add(trade);
    }

    /** The number of entries, apart from those of trades. */
    int size() {
        return 2 * movements.size();
    }

    void clear() {
        movements.clear();
        trades.clear();
    }

    /** Sends the entries that the layout stores, as part of the connection's transaction. */
    void write(final Connection connection, final LedgerLayout layout) throws SQLException {
        if (movements.isEmpty() && layout.isCompact()) {
            return;
        }
        final Entries entries = new Entries(connection.unwrap(PGConnection.class), layout.entryTable());
        entries.book(movements);
        if (!layout.isCompact()) {
            for (final Trade trade : trades) {
                entries.book(trade.movements());
            }
        }
        entries.finish();
    }

    /** Numbers and sends entries. The movements of an event must be consecutive. */
    private static final class Entries {
        private final PGConnection connection;
        private final CopyRows rows;
        private long sequence;
        private int entry;

        private Entries(final PGConnection connection, final String table) {
            this.connection = connection;
            rows = new CopyRows(table, "sequence", "account_id", "amount", "booked_at", "asset_id", "entry", "kind");
        }

        private void book(final List<Movement> movements) throws SQLException {
            for (final Movement movement : movements) {
                if (movement.amount != 0) {
                    add(movement, movement.from, Math.negateExact(movement.amount));
                    add(movement, movement.to, movement.amount);
                    rows.sendAhead(connection);
                }
            }
        }

        private void finish() throws SQLException {
            rows.copyTo(connection);
        }

        private void add(final Movement movement, final long accountId, final long amount) {
            if (movement.sequence != sequence) {
                sequence = movement.sequence;
                entry = 0;
            }
            rows.row()
                    .putLong(sequence)
                    .putLong(accountId)
                    .putLong(amount)
                    .putTime(movement.timeNs)
                    .putInt(movement.assetId)
                    .putShort(++entry)
                    .putShort(movement.kind.code());
        }
    }
}
