package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.custody.withdrawals.OpenItems;
import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes withdrawals whose payouts have enough confirmations, retrying until the ledger shows them as ended. */
final class WithdrawalFinalizer {
    private static final Logger LOGGER = LoggerFactory.getLogger(WithdrawalFinalizer.class);
    /**
     * Selects confirmed payouts, including those on a chain that was later abandoned. The lateral join forces a lookup
     * per open payout, even if the plan was cached while the tables were small.
     */
    static final String PAID = """
            SELECT w.withdrawal_id, w.account_id, t.network_fee, t.tx_id
            FROM withdrawal_payouts p CROSS JOIN LATERAL (SELECT * FROM settlement_transfers s
                WHERE s.transfer_id = p.transfer_id OFFSET 0) t
              JOIN withdrawals w ON w.withdrawal_id = p.withdrawal_id
            WHERE p.state = 'open' AND w.state = 1 AND t.state = 'confirmed' AND (t.chain < ? OR
              greatest(?, (SELECT next_height - 1 FROM chain_scan WHERE chain = ?)) - t.block_height + 1 >= ?)
            ORDER BY w.withdrawal_id LIMIT 64""";

    private final FundsContext context;
    private final TransferService transfers;
    private final OpenItems open;
    private final ClusterCommands commands;
    private long nextMs;

    WithdrawalFinalizer(
            final FundsContext context,
            final TransferService transfers,
            final OpenItems open,
            final ClusterCommands commands) {
        this.context = context;
        this.transfers = transfers;
        this.open = open;
        this.commands = commands;
    }

    int doWork(final long nowMs) throws SQLException {
        int work = commands.collect(this::onOutcome);
        if (nowMs < nextMs || transfers.isStopped()) {
            return work;
        }
        nextMs = nowMs + context.pollMs;
        final List<Paid> all = open.list(transfers.database(), nowMs, this::paid);
        if (all.isEmpty()) {
            commands.problem(null);
        }
        for (final Paid paid : all) {
            work += commands.send(
                    String.valueOf(paid.withdrawalId()),
                    AdapterCommands.completeWithdrawal(
                            paid.account(),
                            paid.withdrawalId(),
                            paid.networkFee(),
                            HexFormat.of().parseHex(paid.txId())),
                    RequestId.derived("complete-withdrawal", String.valueOf(paid.withdrawalId()), paid.txId()),
                    nowMs);
        }
        return work;
    }

    private void onOutcome(final String id, final CommandResult result) {
        if (result.accepted()) {
            LOGGER.info("withdrawal={} account={} completed", id, result.account());
        } else if (result.rejectReason() != RejectReason.UNKNOWN_WITHDRAWAL) {
            LOGGER.error("withdrawal={} is paid but cannot be completed: {}", id, result.rejectReason());
            commands.problem("the cluster refuses to end withdrawals: " + result.rejectReason());
        }
    }

    private List<Paid> paid(final Connection connection) throws SQLException {
        return Sql.list(
                connection,
                PAID,
                row -> new Paid(row.getLong(1), row.getLong(2), row.getLong(3), row.getString(4)),
                transfers.chain(),
                transfers.nodeHeight(),
                transfers.chain(),
                context.withdrawalConfirmations);
    }

    private record Paid(long withdrawalId, long account, long networkFee, String txId) {}
}
