package io.unidatum.exchange.decoin;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.agrona.collections.ArrayUtil;

/** The table {@code settlement_transfers}. */
final class TransferRecords {
    /** Tests whether a payout has ended, using the primary key of {@code withdrawal_payouts}. */
    private static final String ENDED = "EXISTS (SELECT FROM withdrawal_payouts p"
            + " WHERE p.withdrawal_id = t.withdrawal_id AND p.transfer_id = t.transfer_id AND p.state = 'ended')";

    /** Selects the open transfers, using a partial index. */
    static final String UNFINISHED = "SELECT transfer_id, batch_id, sender_wallet, recipient_wallet, amount, nonce,"
            + " tx_id, body, upper(state), accepted_at, upper(kind), network_fee, withdrawal_id, " + ENDED
            + " FROM settlement_transfers t WHERE state IN ('prepared', 'pending', 'stuck') ORDER BY transfer_id";

    /** The lateral join forces a lookup per open payout, even if the plan was cached while the tables were small. */
    static final String OWED = "SELECT t.sender_wallet, t.amount + t.network_fee FROM withdrawal_payouts p"
            + " CROSS JOIN LATERAL (SELECT * FROM settlement_transfers s WHERE s.transfer_id = p.transfer_id"
            + " OFFSET 0) t"
            + " WHERE p.state = 'open' AND t.state = 'confirmed' AND t.chain = ?";

    private static final String INSERT = """
            INSERT INTO settlement_transfers (transfer_id, batch_id, chain, sender_wallet, recipient_wallet, amount,
              nonce, tx_id, body, state, created_at, kind, network_fee, withdrawal_id, recipient_address)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, 'prepared', ?, ?, ?, ?, ?)""";
    private static final String INSERT_ALL = """
            INSERT INTO settlement_transfers (transfer_id, batch_id, chain, sender_wallet, recipient_wallet, amount,
              nonce, tx_id, body, state, created_at)
            SELECT id, batch, ?, sender, recipient, amount, nonce, tx, body, 'prepared', ?
            FROM unnest(?::bigint[], ?::bigint[], ?::integer[], ?::integer[], ?::bigint[], ?::bigint[], ?::text[],
              ?::text[]) AS t (id, batch, sender, recipient, amount, nonce, tx, body)""";

    /** Repeats the ids as a filter: with the join alone, PostgreSQL would scan the whole index of open transfers. */
    private static final String OPEN = " WHERE t.transfer_id = u.id AND t.transfer_id = ANY (?)"
            + " AND t.state IN ('prepared', 'pending', 'stuck')";

    private TransferRecords() {}

    static void insert(
            final Connection connection, final int chain, final List<OpenTransfer> transfers, final long nowMs)
            throws SQLException {
        if (transfers.isEmpty()) {
            return;
        }
        Sql.change(
                connection,
                INSERT_ALL,
                chain,
                Instant.ofEpochMilli(nowMs),
                array(transfers, OpenTransfer::id, Long[]::new),
                array(transfers, OpenTransfer::batchId, Long[]::new),
                array(transfers, transfer -> idOf(transfer.sender()), Integer[]::new),
                array(transfers, transfer -> idOf(transfer.recipient()), Integer[]::new),
                array(transfers, OpenTransfer::amount, Long[]::new),
                array(transfers, OpenTransfer::nonce, Long[]::new),
                array(transfers, OpenTransfer::txId, String[]::new),
                array(transfers, OpenTransfer::body, String[]::new));
    }

    private static <T> T[] array(
            final Collection<OpenTransfer> transfers,
            final Function<OpenTransfer, T> value,
            final IntFunction<T[]> constructor) {
        return transfers.stream().map(value).toArray(constructor);
    }

    /** Records a transfer. {@code recipientAddress} is the destination of a payout, and null for other transfers. */
    static void insert(
            final Connection connection,
            final int chain,
            final OpenTransfer transfer,
            final String recipientAddress,
            final long nowMs)
            throws SQLException {
        Sql.change(
                connection,
                INSERT,
                transfer.id(),
                orNull(transfer.batchId()),
                chain,
                idOf(transfer.sender()),
                idOf(transfer.recipient()),
                transfer.amount(),
                transfer.nonce(),
                transfer.txId(),
                transfer.body(),
                Instant.ofEpochMilli(nowMs),
                transfer.kind().code(),
                transfer.networkFee(),
                orNull(transfer.withdrawalId()),
                recipientAddress);
    }

    private static Integer idOf(final Wallet wallet) {
        return wallet == null ? null : wallet.id();
    }

    private static Long orNull(final long id) {
        return id == 0 ? null : id;
    }

    /** Loads the open transfers into the wallet book, oldest first. */
    static void loadOpen(final Connection connection, final WalletBook book) throws SQLException {
        Sql.each(connection, UNFINISHED, row -> {
            final Wallet sender = sender(connection, book, row.getObject(3, Integer.class));
            final Timestamp acceptedAt = row.getTimestamp(10);
            final OpenTransfer transfer = new OpenTransfer(
                    OpenTransfer.Kind.valueOf(row.getString(11)),
                    row.getLong(1),
                    row.getLong(2),
                    sender,
                    recipient(book, sender, row.getObject(4, Integer.class)),
                    row.getLong(5),
                    row.getLong(6),
                    row.getString(7),
                    row.getString(8),
                    OpenTransfer.State.valueOf(row.getString(9)),
                    acceptedAt == null ? 0 : acceptedAt.getTime(),
                    row.getLong(12),
                    row.getLong(13));
            if (row.getBoolean(14)) {
                transfer.owed(false);
            }
            book.add(transfer);
        });
    }

    /** Loads the payouts that are confirmed on this chain but whose withdrawals are not yet recorded as ended. */
    static void loadOwed(final Connection connection, final int chain, final WalletBook book) throws SQLException {
        Sql.each(connection, OWED, row -> book.wallet(row.getInt(1)).addOwed(0, row.getLong(2)), chain);
    }

    private static Wallet sender(final Connection connection, final WalletBook book, final Integer id)
            throws SQLException {
        if (id == null) {
            return null;
        }
        final boolean firstOfDeposit = id < 0 && book.depositWallet(id) == null;
        return firstOfDeposit ? WalletRecords.loadDeposit(connection, id) : book.wallet(id);
    }

    /**
     * Reuses the sender for a self-transfer, since a deposit address is in the book only while it has open transfers.
     */
    private static Wallet recipient(final WalletBook book, final Wallet sender, final Integer id) {
        if (id == null) {
            return null;
        }
        return sender != null && sender.id() == id ? sender : book.wallet(id);
    }

    /** Marks transfers as pending, each with its own acceptance time. */
    static void accepted(final Connection connection, final List<OpenTransfer> transfers) throws SQLException {
        if (transfers.isEmpty()) {
            return;
        }
        final String update = "UPDATE settlement_transfers t SET state = 'pending', accepted_at = u.at"
                + " FROM unnest(?::bigint[], ?::timestamptz[]) AS u (id, at)" + OPEN;
        final String[] times = array(
                transfers,
                transfer -> Instant.ofEpochMilli(transfer.acceptedAtMs()).toString(),
                String[]::new);
        final Long[] ids = array(transfers, OpenTransfer::id, Long[]::new);
        expect(transfers.size(), Sql.change(connection, update, ids, times, ids));
    }

    /** Marks transfers as confirmed at the given heights. */
    static void confirmed(final Connection connection, final Map<OpenTransfer, Long> heights, final long nowMs)
            throws SQLException {
        if (heights.isEmpty()) {
            return;
        }
        final String update = "UPDATE settlement_transfers t"
                + " SET state = 'confirmed', block_height = u.height, confirmed_at = ?"
                + " FROM unnest(?::bigint[], ?::bigint[]) AS u (id, height)" + OPEN;
        final Long[] ids = array(heights.keySet(), OpenTransfer::id, Long[]::new);
        final Long[] blocks = array(heights.keySet(), heights::get, Long[]::new);
        expect(heights.size(), Sql.change(connection, update, Instant.ofEpochMilli(nowMs), ids, blocks, ids));
    }

    private static void expect(final int expected, final int updated) throws SQLException {
        if (updated != expected) {
            throw new SQLException((expected - updated) + " transfers are already finished in the records");
        }
    }

    static void stuck(final Connection connection, final OpenTransfer transfer, final long nowMs) throws SQLException {
        update(connection, "state = 'stuck', stuck_at = ?", transfer, Instant.ofEpochMilli(nowMs));
    }

    static void prepared(final Connection connection, final OpenTransfer transfer) throws SQLException {
        update(connection, "state = 'prepared', accepted_at = NULL, stuck_at = NULL", transfer);
    }

    static void failed(final Connection connection, final OpenTransfer transfer, final String detail, final long nowMs)
            throws SQLException {
        update(
                connection,
                "state = 'failed', detail = ?, failed_at = ?",
                transfer,
                detail,
                Instant.ofEpochMilli(nowMs));
    }

    /** {@return ids of the newest confirmed transfers of a chain, newest first} */
    static List<String> lastConfirmed(final Connection connection, final int chain, final int limit)
            throws SQLException {
        final String query = "SELECT tx_id FROM settlement_transfers"
                + " WHERE state = 'confirmed' AND chain = ? ORDER BY block_height DESC, transfer_id DESC LIMIT ?";
        return Sql.list(connection, query, row -> row.getString(1), chain, limit);
    }

    /** Returns an anchor for the chain, made from its latest confirmed transfer. */
    static Optional<ChainGuard.Anchor> anchor(final Connection connection, final int chain) throws SQLException {
        final String query = "SELECT tx_id, block_height FROM settlement_transfers"
                + " WHERE state = 'confirmed' AND chain = ? ORDER BY block_height DESC, transfer_id DESC LIMIT 1";
        return Optional.ofNullable(
                Sql.find(connection, query, row -> ChainGuard.Anchor.of(row.getString(1), row.getLong(2)), chain));
    }

    /** Returns the amounts of the recorded transfers with these ids, in base units, excluding failed ones. */
    static Map<String, Long> known(final Connection connection, final String[] ids) throws SQLException {
        final Map<String, Long> known = new HashMap<>();
        Sql.each(
                connection,
                "SELECT tx_id, amount FROM settlement_transfers WHERE tx_id = ANY (?) AND state <> 'failed'",
                row -> known.put(row.getString(1), row.getLong(2)),
                (Object) ids);
        return known;
    }

    private static void update(
            final Connection connection, final String change, final OpenTransfer transfer, final Object... values)
            throws SQLException {
        final String update = "UPDATE settlement_transfers SET " + change
                + " WHERE transfer_id = ? AND state IN ('prepared', 'pending', 'stuck')";
        if (Sql.change(connection, update, ArrayUtil.add(values, (Object) transfer.id())) != 1) {
            throw new SQLException("transfer " + transfer.id() + " is finished in the records already");
        }
    }
}
