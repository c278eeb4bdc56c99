package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;

/** Holds and clears a network's deposits, and raises an alert for the held ones. Not thread safe. */
final class HeldDeposits {
    private static final String MISSING = """
            UPDATE network_deposits SET missing_units = ? WHERE deposit_id = decode(?, 'hex')""";
    private static final String OPEN = """
            SELECT item, reason, detail FROM held_items_open WHERE network = ? AND kind = 'deposit'
            ORDER BY reason <> ?, held_id LIMIT 100""";

    private final NetworkSession session;
    private Set<String> reported = Set.of();
    private long nextReportMs = Long.MIN_VALUE;

    HeldDeposits(final NetworkSession session) {
        this.session = session;
    }

    /** Records a verdict, and returns whether the deposit may go on to be credited. */
    boolean record(final OpenDeposit deposit, final DepositVerifier.Verdict verdict) throws SQLException {
        if (!verdict.isDoubtful() && deposit.hold() == null && verdict.missing().equals(deposit.missing())) {
            return true;
        }
        nextReportMs = Long.MIN_VALUE;
        final HeldItem item = deposit.item(session.name());
        return session.database().transact(connection -> {
            if (HeldItems.state(connection, item).orElse(null) != deposit.hold()) {
                // Operators made a decision while the nodes were being queried.
                return false;
            }
            Sql.change(connection, MISSING, new BigDecimal(verdict.missing()), deposit.id());
            if (verdict.isDoubtful()) {
                HeldItems.reopen(connection, item);
                HeldItems.hold(connection, item, verdict.reason(), verdict.detail());
            } else {
                HeldItems.clear(connection, item);
            }
            return !verdict.isDoubtful();
        });
    }

    void report(final long nowMs) throws SQLException {
        if (nowMs < nextReportMs) {
            return;
        }
        nextReportMs = nowMs + session.context().retryMs;
        final Set<String> open = Set.copyOf(session.peek(OPEN, this::report, DepositVerifier.WRONG_RECORD));
        reported.stream().filter(id -> !open.contains(id)).forEach(session.alerts()::clear);
        reported = open;
    }

    private String report(final ResultSet row) throws SQLException {
        final String id = row.getString("item");
        final String reason = row.getString("reason");
        if (DepositVerifier.WRONG_RECORD.equals(reason)) {
            session.alarm(id, "deposit " + id + " is not credited: " + row.getString("detail"));
        } else {
            session.waits(id, "deposit " + id + " is held because " + reason + ": " + row.getString("detail"));
        }
        return id;
    }
}
