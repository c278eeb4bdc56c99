package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.withdrawals.WithdrawalStanding.Ending;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Reads the standing of open withdrawals from the view {@code open_withdrawals}. What cannot be read is an obstacle.
 *
 * <p>An instance serves one command or request: it remembers that PostgreSQL has failed or the ledger is behind, so
 * that a long list waits for them only once. Not thread safe.
 */
public final class Payability {
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * The last column is true if the ledger adapter can never end a withdrawal of its own. It no longer pays the asset,
     * the vault's file lacks the withdrawal, its payment is written off, or DeCoin cannot show whether it was paid.
     */
    private static final String STANDINGS = """
            SELECT withdrawal_id, payer, obstacles, may_be_paid, claimed_at IS NOT NULL, is_signed,
              NOT ARRAY[asset] <@ (SELECT adapter_assets FROM withdrawal_payers)
              OR EXISTS (SELECT FROM vault_record WHERE w.withdrawal_id = ANY (unknown_withdrawals))
              OR EXISTS (SELECT FROM network_payouts p JOIN network_undone_payments u USING (network)
                WHERE p.withdrawal_id = w.withdrawal_id AND u.transaction_id = ANY (p.transaction_ids)
                  AND u.is_written_off)
              OR NOT is_signed AND EXISTS (SELECT FROM held_items
                WHERE kind = 'withdrawal' AND item = w.withdrawal_id::text AND reason = ? AND state <> 'released')
              OR NOT is_signed AND EXISTS (SELECT FROM withdrawal_payouts p, settlement_control c
                WHERE p.withdrawal_id = w.withdrawal_id AND c.stop_reason IS NOT NULL)
            FROM open_withdrawals w WHERE withdrawal_id = ANY (?::bigint[])""";

    private final Supplier<DataSource> database;
    private long deadlineNs;
    private boolean hasWaitedForOffers;
    private PaymentObstacle doubt;

    /** Creates an instance. The supplier may throw a {@link UserError}, for example if the password is unreadable. */
    public Payability(final Supplier<DataSource> database) {
        this.database = database;
    }

    /** Returns each withdrawal's standing, by its id. */
    public Map<Long, WithdrawalStanding> standings(final List<ClusterWithdrawal> withdrawals) {
        final Map<Long, WithdrawalStanding> found = new HashMap<>();
        if (!withdrawals.isEmpty() && doubt == null) {
            try (Connection connection = database.get().getConnection()) {
                found.putAll(awaitStandings(connection, withdrawals));
            } catch (final SQLException | UserError ex) {
                doubt = PaymentObstacle.NO_DATABASE;
            }
        }
        final WithdrawalStanding unknown = new WithdrawalStanding(
                Ending.UNKNOWN, Set.of(doubt == null ? PaymentObstacle.NOT_OPEN_IN_LEDGER : doubt));
        withdrawals.forEach(withdrawal -> found.putIfAbsent(withdrawal.id(), unknown));
        return found;
    }

    WithdrawalStanding standing(final ClusterWithdrawal withdrawal) {
        return standings(List.of(withdrawal)).get(withdrawal.id());
    }

    private Map<Long, WithdrawalStanding> awaitStandings(
            final Connection connection, final List<ClusterWithdrawal> withdrawals) throws SQLException {
        // The events that the ledger lacks may block an account, cancel a withdrawal or reveal a restore.
        final long sequence = withdrawals.stream()
                .mapToLong(ClusterWithdrawal::sequence)
                .max()
                .orElseThrow();
        deadlineNs = System.nanoTime() + CATCH_UP_NS;
        if (LedgerProgress.await(connection, sequence, CATCH_UP_NS) < sequence) {
            doubt = PaymentObstacle.LEDGER_BEHIND;
            return Map.of();
        }
        Map<Long, WithdrawalStanding> found = read(connection, withdrawals);
        // The ledger adapter needs a moment to pass on a withdrawal whose last obstacle has just gone.
        while (!hasWaitedForOffers && isAnyAboutToBeOffered(found) && tryPause()) {
            found = read(connection, withdrawals);
        }
        hasWaitedForOffers = true;
        return found;
    }

    private static boolean isAnyAboutToBeOffered(final Map<Long, WithdrawalStanding> standings) {
        return standings.values().stream().anyMatch(each -> each.obstacles().contains(PaymentObstacle.NOT_OFFERED));
    }

    private boolean tryPause() {
        LockSupport.parkNanos(POLL_NS);
        return System.nanoTime() - deadlineNs < 0;
    }

    private static Map<Long, WithdrawalStanding> read(
            final Connection connection, final List<ClusterWithdrawal> withdrawals) throws SQLException {
        final Map<Long, WithdrawalStanding> found = new HashMap<>();
        final Object ids = withdrawals.stream().map(ClusterWithdrawal::id).toArray(Long[]::new);
        Sql.each(connection, STANDINGS, row -> found.put(row.getLong(1), standing(row)), HeldItem.HISTORY_UNKNOWN, ids);
        return found;
    }

    private static WithdrawalStanding standing(final ResultSet row) throws SQLException {
        final Set<PaymentObstacle> obstacles = EnumSet.noneOf(PaymentObstacle.class);
        for (final String name : (String[]) row.getArray(3).getArray()) {
            obstacles.add(PaymentObstacle.valueOf(name.toUpperCase(Locale.ROOT)));
        }
        final String payer = row.getString(2);
        if ("adapter".equals(payer)) {
            obstacles.add(PaymentObstacle.ADAPTER_PAYS);
            final Ending usual = row.getBoolean(6) ? Ending.SIGNED : Ending.BY_ADAPTER;
            return new WithdrawalStanding(row.getBoolean(7) ? Ending.MAY_BE_PAID : usual, obstacles);
        }
        if (obstacles.isEmpty() && !row.getBoolean(5)) {
            obstacles.add(PaymentObstacle.NOT_OFFERED);
        }
        final Ending known = row.getBoolean(4) ? Ending.MAY_BE_PAID : Ending.NEVER_PAYABLE;
        return new WithdrawalStanding(payer == null ? Ending.UNKNOWN : known, obstacles);
    }
}
