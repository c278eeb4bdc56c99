package io.unidatum.exchange.decoin.recovery;

import io.unidatum.exchange.decoin.RecoveryContext;
import io.unidatum.exchange.decoin.node.FloatStep;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Tests whether the records and a part of the chain together account for the wallets' balances on the node. */
final class BalanceCheck {
    private static final String RECORDED = """
            SELECT w.address, w.confirmed + (SELECT coalesce(sum(f.amount), 0) FROM settlement_external_flows f
              WHERE f.wallet_id = w.wallet_id AND f.chain = ? AND NOT f.counts)
            FROM settlement_wallets w WHERE w.kind <> 'deposit'""";
    private static final String CONFIRMED =
            "SELECT tx_id FROM settlement_transfers WHERE tx_id = ANY (?) AND state = 'confirmed'";

    private BalanceCheck() {}

    /**
     * Returns whether the wallets' balances on the node match the records plus the transfers in {@code chain}. An
     * unrecorded payment from outside also causes a mismatch, which is harmless: the caller just reads more blocks.
     */
    static boolean explainsWallets(final RecoveryContext context, final OwnAddresses own, final ChainView chain)
            throws SQLException {
        final Map<String, BigDecimal> expected = new HashMap<>();
        final Set<String> counted = new HashSet<>();
        final Object ids = chain.sent().stream().map(ChainTransfer::id).toArray(String[]::new);
        context.database().change(connection -> {
            Sql.each(
                    connection, RECORDED, row -> expected.put(row.getString(1), row.getBigDecimal(2)), context.chain());
            Sql.each(connection, CONFIRMED, row -> counted.add(row.getString(1)), ids);
        });
        for (final ChainTransfer transfer : chain.sent()) {
            if (!counted.contains(transfer.id())) {
                // The node deducts a pending transfer from its sender, but does not yet add it to its recipient.
                expected.merge(
                        transfer.sender(), BigDecimal.valueOf(-transfer.amount() - transfer.fee()), BigDecimal::add);
                if (transfer.isConfirmed()) {
                    expected.merge(transfer.recipient(), BigDecimal.valueOf(transfer.amount()), BigDecimal::add);
                }
            }
        }
        expected.keySet().retainAll(own.wallets().keySet());
        return expected.entrySet().stream().allMatch(wallet -> {
            final long amount = wallet.getValue().longValue();
            return FloatStep.isWithin(context.node().balance(wallet.getKey()).join(), amount, amount);
        });
    }
}
