package io.unidatum.exchange.decoin;

import io.unidatum.exchange.ledger.CommittedSequence;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Serves a trade's settlement proof at {@code GET /internal/settlement/trades/ID}. Thread safe; reads one snapshot of
 * the database.
 */
final class TradeProofs implements JsonEndpoint {
    static final String PATH = "/internal/settlement/trades";

    private static final int NOT_FOUND = 404;
    private static final int GONE = 410;
    private static final int UNAVAILABLE = 503;
    private static final long COMMIT_WAIT_MS = 1_000;
    private static final String BATCH = """
            SELECT batch_id, after_trade_id, last_trade_id, merkle_root, transfers, state, journal_sequence
            FROM settlement_batches WHERE last_trade_id >= ? AND trades > 0 ORDER BY last_trade_id LIMIT 1""";
    private static final String TRANSFERS = "SELECT t.tx_id, coalesce(s.address, 'system'), r.address, t.amount,"
            + " t.state, t.block_height FROM settlement_transfers t"
            + " LEFT JOIN settlement_wallets s ON s.wallet_id = t.sender_wallet"
            + " JOIN settlement_wallets r ON r.wallet_id = t.recipient_wallet"
            + " WHERE t.batch_id = ? ORDER BY t.transfer_id";

    /**
     * Tests whether any trade in a trade's batch is archived. A proof needs the whole batch, which can span archive
     * periods.
     */
    private static final String IS_ARCHIVED = """
            SELECT EXISTS (
              SELECT FROM (SELECT ?::bigint AS id) trade
                LEFT JOIN LATERAL (SELECT after_trade_id, last_trade_id FROM settlement_batches
                  WHERE last_trade_id >= id AND trades > 0 ORDER BY last_trade_id LIMIT 1) b ON b.after_trade_id < id,
                (SELECT state, last_trade_id, coalesce(lag(last_trade_id) OVER (ORDER BY to_time), 0) AS after_trade_id
                  FROM archive_periods) p
              WHERE p.state IN ('exported', 'archived', 'restoring') AND int8range(p.after_trade_id, p.last_trade_id)
                && int8range(coalesce(b.after_trade_id, id - 1), coalesce(b.last_trade_id, id)))""";

    private final Supplier<DataSource> dataSource;
    private final JournalTail tail;
    private final CommittedSequence committed;

    /** The supplier returns null until the database is available. */
    TradeProofs(final Supplier<DataSource> dataSource, final JournalTail tail, final CommittedSequence committed) {
        this.dataSource = dataSource;
        this.tail = tail;
        this.committed = committed;
    }

    @Override
    public JsonResponse respond(final JsonRequest request) throws SQLException, InterruptedException {
        final long tradeId = id(request.path());
        final DataSource source = dataSource.get();
        if (source == null) {
            return JsonResponse.error(
                    UNAVAILABLE, "LEDGER_UNAVAILABLE", "this adapter stands by, or waits for PostgreSQL: try again");
        }
        final Database database = new Database(source);
        final JsonResponse stored = database.transact(connection -> respond(connection, tradeId));
        final long sequence = tail.sequenceIncluding(tradeId);
        if (stored.status() != NOT_FOUND || sequence == 0) {
            return stored;
        }
        // The ledger may be holding the trade back, as it does until a reader asks for a commit.
        committed.request(database, sequence, COMMIT_WAIT_MS);
        return database.transact(connection -> respond(connection, tradeId));
    }

    static JsonResponse respond(final Connection connection, final long tradeId) throws SQLException {
        if (Sql.is(connection, IS_ARCHIVED, tradeId)) {
            return JsonResponse.error(
                    GONE,
                    "HISTORY_ARCHIVED",
                    "trade " + tradeId + " or its batch is archived: ask the exchange to restore it");
        }
        return prove(connection, tradeId)
                .map(JsonResponse::ok)
                .orElseGet(() -> JsonResponse.error(
                        NOT_FOUND,
                        "UNKNOWN_TRADE",
                        "there is no trade " + tradeId + " of DEC in the ledger: check the id; trades without "
                                + "DEC are not settled on the chain"));
    }

    /** {@return the proof; empty if there is no such trade with DEC} */
    static Optional<TradeProof> prove(final Connection connection, final long tradeId) throws SQLException {
        final List<String> own = new ArrayList<>();
        LedgerReader.trades(connection, tradeId - 1, tradeId, (id, text, timeMs) -> own.add(text));
        if (own.isEmpty()) {
            return Optional.empty();
        }
        final String leaf = own.get(0);
        // Settlement runs ahead of the ledger, which must have all trades of the batch before any can be proven.
        final long ledger = LedgerReader.sequence(connection);
        final TradeProof proof = Sql.find(
                connection,
                BATCH,
                row -> row.getLong(2) >= tradeId || row.getLong("journal_sequence") > ledger
                        ? null
                        : prove(connection, tradeId, leaf, row),
                tradeId);
        return Optional.of(proof == null ? unsettled(tradeId, leaf) : proof);
    }

    private static TradeProof prove(
            final Connection connection, final long tradeId, final String leaf, final ResultSet batch)
            throws SQLException {
        final List<byte[]> leaves = new ArrayList<>();
        final int[] index = {-1};
        LedgerReader.trades(connection, batch.getLong(2), batch.getLong(3), (id, text, timeMs) -> {
            if (id == tradeId) {
                index[0] = leaves.size();
            }
            leaves.add(MerkleProof.leafHash(text));
        });
        final String[] fields = leaf.split("\\|");
        return new TradeProof(
                fields[0],
                fields[5],
                fields[6],
                batch.getInt(5) == 0 ? "netted" : batch.getString(6),
                String.valueOf(batch.getLong(1)),
                HexFormat.of().formatHex(batch.getBytes(4)),
                leaf,
                (long) index[0],
                (long) leaves.size(),
                MerkleProof.path(leaves, index[0]).stream()
                        .map(HexFormat.of()::formatHex)
                        .toList(),
                transfers(connection, batch.getLong(1)));
    }

    private static List<TradeProof.ProvenTransfer> transfers(final Connection connection, final long batchId)
            throws SQLException {
        return Sql.list(
                connection,
                TRANSFERS,
                row -> new TradeProof.ProvenTransfer(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        Decimal8.format(row.getLong(4)),
                        row.getString(5),
                        row.getObject(6, Long.class)),
                batchId);
    }

    private static TradeProof unsettled(final long tradeId, final String leaf) {
        final String[] fields = leaf.split("\\|");
        return new TradeProof(
                String.valueOf(tradeId), fields[5], fields[6], "unsettled", null, null, null, null, null, null, null);
    }

    private static long id(final String text) {
        try {
            final long id = Long.parseLong(text);
            if (id > 0) {
                return id;
            }
        } catch (final NumberFormatException ex) {
            // Reported below, like an id that is out of range.
        }
        throw new IllegalArgumentException("a trade's id is a whole number above 0: GET " + PATH + "/ID");
    }
}
