package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.proof.Statement;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The sum trees of all assets with a positive balance, at one journal sequence. Immutable. */
record Liabilities(long sequence, SortedMap<String, SumTree> trees) {
    static final Liabilities NONE = new Liabilities(-1, new TreeMap<>());

    private static final String BALANCES = """
            SELECT asset_id, account_id, available + held FROM balances WHERE available + held > 0""";
    private static final int FETCH_SIZE = 10_000;
    /**
     * Heap bytes required per balance. The old trees, the new trees and their input use half; the ledger needs the
     * rest.
     */
    private static final int HEAP_PER_BALANCE = 256;

    private record Rows(String asset, LongStream.Builder accounts, LongStream.Builder balances) {}

    /**
     * Rebuilds the trees if the ledger has advanced. The ledger commits only complete commands, so any snapshot of it
     * is a consistent state of the exchange.
     */
    Liabilities next(final Database database) throws SQLException {
        final Map<Integer, Rows> assets = new HashMap<>();
        final long now = database.transact(connection -> {
            final long reached =
                    Sql.number(connection, "SELECT sequence FROM journal_position WHERE consumer = 'ledger'");
            if (reached != sequence) {
                read(connection, assets);
            }
            return reached;
        });
        if (now == sequence) {
            return this;
        }
        final SortedMap<String, SumTree> built = new TreeMap<>();
        for (final Rows rows : assets.values()) {
            final long[] accounts = rows.accounts().build().toArray();
            if (accounts.length > 0) {
                final long[] balances = rows.balances().build().toArray();
                built.put(rows.asset(), new SumTree(rows.asset(), now, accounts, balances));
            }
        }
        return new Liabilities(now, built);
    }

    List<Statement.Liability> roots() {
        return trees.entrySet().stream()
                .map(tree -> new Statement.Liability(
                        tree.getKey(), tree.getValue().total(), tree.getValue().root()))
                .toList();
    }

    private static void read(final Connection connection, final Map<Integer, Rows> assets) throws SQLException {
        Sql.each(
                connection,
                "SELECT asset_id, name FROM assets",
                row -> assets.put(
                        row.getInt(1), new Rows(row.getString(2), LongStream.builder(), LongStream.builder())));
        final long limit = Runtime.getRuntime().maxMemory() / HEAP_PER_BALANCE;
        try (PreparedStatement select = connection.prepareStatement(BALANCES)) {
            select.setFetchSize(FETCH_SIZE);
            try (ResultSet row = select.executeQuery()) {
                for (long count = 1; row.next(); count++) {
                    if (count > limit) {
                        throw new IllegalStateException("there are more than " + limit
                                + " balances: give the ledger adapter a larger heap in EXCHANGE_JAVA_OPTS");
                    }
                    final Rows rows = assets.get(row.getInt(1));
                    rows.accounts().add(row.getLong(2));
                    rows.balances().add(row.getLong(3));
                }
            }
        }
    }
}
