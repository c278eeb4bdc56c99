package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Finds the obstacles to paying open withdrawals by hand. A withdrawal is payable if it has none, and what cannot be
 * read is an obstacle too.
 *
 * <p>An instance serves one command or request: it remembers that PostgreSQL has failed or the ledger is behind, so
 * that a long list waits for them only once. Not thread safe.
 */
public final class Payability {
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final String CHECKS = """
            SELECT w.withdrawal_id, coalesce(c.state, 'new'), EXISTS (SELECT FROM held_items h
              WHERE h.kind = 'withdrawal' AND h.item = w.withdrawal_id::text AND h.state <> 'released')
            FROM withdrawals w LEFT JOIN withdrawal_checks c USING (withdrawal_id)
            WHERE w.withdrawal_id = ANY (?::bigint[]) AND w.state = 1""";

    private final Supplier<DataSource> database;
    private boolean isBehind;
    private boolean hasFailed;

    /** Creates an instance. The supplier may throw a {@link UserError}, for example if the password is unreadable. */
    public Payability(final Supplier<DataSource> database) {
        this.database = database;
    }

    private record Check(String state, boolean isHeld) {}

    /** Returns each withdrawal's obstacles, by its id. */
    public Map<Long, Set<PaymentObstacle>> obstacles(final List<ClusterWithdrawal> withdrawals) {
        final Map<Long, Set<PaymentObstacle>> found = new HashMap<>();
        withdrawals.forEach(withdrawal -> found.put(withdrawal.id(), ofAccount(withdrawal.accountStatus())));
        if (!withdrawals.isEmpty() && !hasFailed) {
            try (Connection connection = database.get().getConnection()) {
                addFromLedger(connection, withdrawals, found);
            } catch (final SQLException | UserError ex) {
                hasFailed = true;
            }
        }
        if (hasFailed || isBehind) {
            final PaymentObstacle doubt = hasFailed ? PaymentObstacle.NO_DATABASE : PaymentObstacle.LEDGER_BEHIND;
            found.values().forEach(obstacles -> obstacles.add(doubt));
        }
        return found;
    }

    private static Set<PaymentObstacle> ofAccount(final AccountStatus status) {
        return switch (status) {
            case ACTIVE -> EnumSet.noneOf(PaymentObstacle.class);
            case CLOSED -> EnumSet.of(PaymentObstacle.ACCOUNT_CLOSED);
            default -> EnumSet.of(PaymentObstacle.ACCOUNT_BLOCKED);
        };
    }

    private void addFromLedger(
            final Connection connection,
            final List<ClusterWithdrawal> withdrawals,
            final Map<Long, Set<PaymentObstacle>> found)
            throws SQLException {
        // The events that the ledger lacks may pause an asset, or start the hold of a restore.
        final long sequence = withdrawals.stream()
                .mapToLong(ClusterWithdrawal::sequence)
                .max()
                .orElseThrow();
        isBehind = isBehind || !awaitLedger(connection, sequence);
        final Set<String> paused = CheckRecords.pausedAssets(connection);
        final Map<Long, Check> checks = new HashMap<>();
        final Object ids = found.keySet().toArray(Long[]::new);
        Sql.each(
                connection,
                CHECKS,
                row -> checks.put(row.getLong(1), new Check(row.getString(2), row.getBoolean(3))),
                ids);
        for (final ClusterWithdrawal withdrawal : withdrawals) {
            final Set<PaymentObstacle> obstacles = found.get(withdrawal.id());
            if (paused.contains(withdrawal.asset())) {
                obstacles.add(PaymentObstacle.ASSET_PAUSED);
            }
            final Check check = checks.get(withdrawal.id());
            if (check != null) {
                add(check, obstacles);
            } else if (!isBehind) {
                obstacles.add(PaymentObstacle.NOT_OPEN_IN_LEDGER);
            }
        }
    }

    private static void add(final Check check, final Set<PaymentObstacle> obstacles) {
        if (check.isHeld()) {
            obstacles.add(PaymentObstacle.HELD_ITEM);
        }
        if (!check.state().equals("accepted")) {
            obstacles.add(
                    switch (check.state()) {
                        case "waiting" -> PaymentObstacle.CHECK_WAITING;
                        case "refused" -> PaymentObstacle.CHECK_REFUSED;
                        default -> PaymentObstacle.NOT_CHECKED;
                    });
        }
    }

    private static boolean awaitLedger(final Connection connection, final long sequence) throws SQLException {
        final long deadlineNs = System.nanoTime() + CATCH_UP_NS;
        while (LedgerProgress.request(connection, sequence) < sequence) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }
}
