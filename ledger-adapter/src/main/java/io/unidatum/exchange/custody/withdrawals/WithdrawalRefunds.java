package io.unidatum.exchange.custody.withdrawals;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refunds the stopped withdrawals that no payer has claimed. All others are their payers' to end. Not thread safe. */
public final class WithdrawalRefunds {
    public static final String STOPPED = """
            SELECT withdrawal_id, account_id, stop_reason FROM open_withdrawals
            WHERE stop_reason IS NOT NULL AND NOT may_be_paid
            ORDER BY withdrawal_id LIMIT 100000""";

    private static final Logger LOGGER = LoggerFactory.getLogger(WithdrawalRefunds.class);

    private final ClusterCommands commands;

    WithdrawalRefunds(final ClusterCommands commands) {
        this.commands = commands;
    }

    private record Stopped(long id, long account, String reason) {}

    /** Collects the outcomes of earlier refunds, and returns their number. */
    int collect() {
        return commands.collect(WithdrawalRefunds::onOutcome);
    }

    /** Sends the refunds that are due, and returns their number. */
    int doWork(final Database database, final long nowMs) throws SQLException {
        final List<Stopped> stopped = database.unfenced()
                .byIndex(connection -> Sql.list(
                        connection, STOPPED, row -> new Stopped(row.getLong(1), row.getLong(2), row.getString(3))));
        int work = 0;
        for (final Stopped withdrawal : stopped) {
            final String subject = String.valueOf(withdrawal.id());
            if (commands.mayBeSent(subject, nowMs)
                    && database.byIndex(connection -> WithdrawalClaims.forRefund(connection, withdrawal.id()))) {
                work += commands.send(
                        subject,
                        AdapterCommands.failWithdrawal(withdrawal.account(), withdrawal.id(), withdrawal.reason()),
                        RequestId.derived("fail-withdrawal", subject),
                        nowMs);
            }
        }
        return work;
    }

    private static void onOutcome(final String id, final CommandResult result) {
        LOGGER.info("event=withdrawal_stopped withdrawal={} outcome={}", id, result.rejectReason());
    }
}
