package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.custody.withdrawals.OpenItems;
import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;

/**
 * Sweeps credited deposits into the custody wallets, largest first. Balances below the sweep minimum are swept only
 * while a payout is waiting.
 */
final class Sweeps {
    static final String UNSWEPT = """
            SELECT kind_index FROM settlement_wallets w WHERE kind = 'deposit' AND confirmed >= ? AND confirmed > 0
              AND NOT EXISTS (SELECT FROM settlement_transfers t WHERE t.sender_wallet = w.wallet_id
                AND t.state IN ('prepared', 'pending', 'stuck'))
            ORDER BY confirmed DESC LIMIT 16""";

    private final FundsContext context;
    private final TransferService transfers;
    private final OpenItems open;
    private long nextMs;

    Sweeps(final FundsContext context, final TransferService transfers, final OpenItems open) {
        this.context = context;
        this.transfers = transfers;
        this.open = open;
    }

    int doWork(final long nowMs, final boolean fundsAreMissing) throws SQLException {
        if (nowMs < nextMs || !transfers.isTrusted() || transfers.room() == 0 || nowMs < transfers.notBeforeMs()) {
            return 0;
        }
        nextMs = nowMs + context.pollMs;
        final long minimum = fundsAreMissing ? 1 : context.sweepMinimum;
        int work = 0;
        final List<Long> unswept = open.list(
                transfers.database(),
                nowMs,
                connection -> Sql.list(connection, UNSWEPT, row -> row.getLong(1), minimum));
        for (final long account : unswept) {
            final long room = transfers.room();
            if (room > 0 && transfers.sweep(account, room) > 0) {
                work++;
            }
        }
        return work;
    }
}
