package io.unidatum.exchange.custody.blocks;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Coin;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Maintains the exchange's Bitcoin outputs as blocks create and spend them. Does nothing on EVM networks. */
public final class CoinRecords {
    static final long WALLET = 0;
    public static final long COLD = -1;

    private static final String MADE = """
            INSERT INTO network_coins (network, coin_id, address, account_id, units, is_mined, block_height)
            VALUES (?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (network, coin_id) DO UPDATE SET block_height = excluded.block_height""";
    private static final String SPENT = """
            UPDATE network_coins SET spent_height = ? WHERE network = ? AND coin_id = ANY (?)
            RETURNING coin_id, address, account_id, units""";
    private static final String COLD_TRANSACTION =
            "INSERT INTO network_cold_transactions VALUES (?, ?, decode(?, 'hex')) ON CONFLICT DO NOTHING";

    private CoinRecords() {}

    /**
     * Records the coins that a block creates and spends. Adds the spent amounts to the flows, since the block itself
     * does not contain them.
     *
     * @param accounts the account id of each deposit address.
     */
    static void record(
            final Connection connection,
            final NetworkSession session,
            final Block block,
            final Map<String, Long> accounts,
            final FlowRecords flows)
            throws SQLException {
        if (block.coins().isEmpty()) {
            return;
        }
        final Map<String, Long> owners = new HashMap<>(accounts);
        session.own()
                .all()
                .forEach(each -> owners.put(each, each.equals(session.own().cold()) ? COLD : WALLET));
        final Map<String, Long> outputs = new HashMap<>();
        for (final Coin coin : block.coins()) {
            outputs.merge(coin.transaction(), coin.units(), Long::sum);
            if (owners.containsKey(coin.address())) {
                Sql.change(
                        connection,
                        MADE,
                        session.name(),
                        coin.id(),
                        coin.address(),
                        owners.get(coin.address()),
                        coin.units(),
                        coin.mined(),
                        block.height());
            }
        }
        recordColdTransactions(connection, session, block);
        final String asset = session.settings().coin().asset();
        final Map<String, List<Change>> inputs = new HashMap<>();
        final Map<String, Long> spenders = new HashMap<>();
        Sql.each(
                connection,
                SPENT,
                row -> {
                    final String transaction = block.spent().get(row.getString(1));
                    inputs.computeIfAbsent(transaction, key -> new ArrayList<>())
                            .add(new Change(
                                    transaction, row.getString(2), asset, BigInteger.valueOf(-row.getLong(4)), false));
                    if (row.getLong(3) > WALLET) {
                        spenders.put(row.getString(2), row.getLong(3));
                    }
                },
                block.height(),
                session.name(),
                block.spent().keySet().toArray(String[]::new));
        inputs.forEach((transaction, changes) -> {
            final long units = -changes.stream()
                    .mapToLong(change -> change.units().longValue())
                    .sum();
            // Split the fee out of the spent total.
            final BigInteger fee = BigInteger.valueOf(Math.max(0, units - outputs.getOrDefault(transaction, 0L)));
            final String payer = changes.get(0).address();
            changes.add(new Change(transaction, payer, asset, fee, false));
            changes.add(new Change(transaction, payer, asset, fee.negate(), true));
            flows.add(changes, spenders);
        });
    }

    /** Rolls back the changes of all blocks at or above a height. */
    static void rollBack(final Connection connection, final String network, final long height) throws SQLException {
        Sql.change(connection, "DELETE FROM network_coins WHERE network = ? AND block_height >= ?", network, height);
        Sql.change(
                connection,
                "UPDATE network_coins SET spent_height = NULL WHERE network = ? AND spent_height >= ?",
                network,
                height);
    }

    /** Skips transactions that pay only dust, so that strangers cannot fill the table cheaply. */
    private static void recordColdTransactions(
            final Connection connection, final NetworkSession session, final Block block) throws SQLException {
        final NetworkAsset asset = session.settings().coin();
        final long minimum = asset.units(asset.minimum()).longValue();
        final List<String> ids = block.coins().stream()
                .filter(coin -> coin.units() >= minimum
                        && coin.address().equals(session.own().cold()))
                .map(Coin::transaction)
                .distinct()
                .toList();
        for (final String id : ids) {
            Sql.change(
                    connection,
                    COLD_TRANSACTION,
                    session.name(),
                    id,
                    block.coldTransactions().get(id));
        }
    }
}
