package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.custody.withdrawals.OpenItems;
import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Triggers blocks on an idle chain. The node produces no empty blocks, so a deposit or payout could wait for
 * confirmations indefinitely. While one is waiting and the mempool is empty, this class sends a self-transfer.
 */
final class BlockTrigger {
    static final String WAITING = """
            SELECT d.account_id FROM chain_scan s CROSS JOIN LATERAL (SELECT account_id FROM chain_deposits
                WHERE state = 'pending' AND chain = s.chain AND block_height > s.next_height - ? LIMIT 1) d
              WHERE s.chain = ? AND s.next_height > ?
            UNION ALL
            SELECT w.account_id FROM chain_scan s CROSS JOIN withdrawal_payouts p
                CROSS JOIN LATERAL (SELECT * FROM settlement_transfers t WHERE t.transfer_id = p.transfer_id OFFSET 0) t
                JOIN withdrawals w ON w.withdrawal_id = p.withdrawal_id
              WHERE s.chain = ? AND s.next_height > ? AND p.state = 'open' AND w.state = 1 AND t.state = 'confirmed'
                AND t.chain = s.chain AND t.block_height > s.next_height - ?
            LIMIT 1""";

    private final FundsContext context;
    private final TransferService transfers;
    private final OpenItems open;
    private long nextMs;

    BlockTrigger(final FundsContext context, final TransferService transfers, final OpenItems open) {
        this.context = context;
        this.transfers = transfers;
        this.open = open;
    }

    int doWork(final long nowMs) throws SQLException {
        final boolean isOneEnough = Math.max(context.depositConfirmations, context.withdrawalConfirmations) == 1;
        if (isOneEnough || nowMs < nextMs || !transfers.isTrusted() || nowMs < transfers.notBeforeMs()) {
            return 0;
        }
        nextMs = nowMs + context.pollMs;
        if (!open.areAnyOpen(transfers.database(), nowMs)) {
            return 0;
        }
        final Long account = transfers.database().byIndex(this::waiting);
        if (account == null || !transfers.isQuiet()) {
            return 0;
        }
        transfers.makeBlock(account);
        return 1;
    }

    /**
     * Returns an account whose deposit or payout needs another block to be confirmed. Returns null if there is none, or
     * if the scan has not reached the chain tip.
     */
    private Long waiting(final Connection connection) throws SQLException {
        return Sql.find(
                connection,
                WAITING,
                row -> row.getLong(1),
                context.depositConfirmations,
                transfers.chain(),
                transfers.nodeHeight(),
                transfers.chain(),
                transfers.nodeHeight(),
                context.withdrawalConfirmations);
    }
}
