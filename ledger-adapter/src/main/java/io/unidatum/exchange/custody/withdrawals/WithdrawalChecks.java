package io.unidatum.exchange.custody.withdrawals;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.OperatorChecks.Decision;
import io.unidatum.exchange.runtime.OperatorChecks.Response;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Screens each withdrawal before it is paid: first against its owner's address book, then with the operator's program.
 * Not thread safe.
 */
public final class WithdrawalChecks {
    private static final int PAGE = 64;
    private static final int MAX_IN_FLIGHT = 16;

    public static final String UNDECIDED = """
            SELECT w.withdrawal_id, w.account_id, w.address, a.name, w.amount, w.requested_at, %s, w.beneficiary
            FROM withdrawals w JOIN assets a USING (asset_id)
            WHERE w.state = 1
              AND (SELECT c.state FROM withdrawal_checks c WHERE c.withdrawal_id = w.withdrawal_id) IS NULL
              AND NOT EXISTS (SELECT FROM settlement_transfers t WHERE t.withdrawal_id = w.withdrawal_id
                AND t.state <> 'failed')
            ORDER BY w.withdrawal_id LIMIT\s""" + PAGE;
    private static final String DECIDE = """
            INSERT INTO withdrawal_checks (withdrawal_id, state, reason, decided_by) VALUES (?, ?, ?, ?)
            ON CONFLICT DO NOTHING""";

    private final OperatorChecks checks;
    private final Map<Long, CompletableFuture<Response>> inFlight = new HashMap<>();

    WithdrawalChecks(final OperatorChecks checks) {
        this.checks = checks;
    }

    /** Checks a page of new withdrawals, and returns the number of decisions. */
    int doWork(final Database database) throws SQLException {
        final List<Withdrawal> undecided = database.unfenced().byIndex(WithdrawalChecks::undecided);
        inFlight.keySet().retainAll(undecided.stream().map(Withdrawal::id).toList());
        final Map<Withdrawal, Response> decisions = new LinkedHashMap<>();
        for (final Withdrawal withdrawal : undecided) {
            final Response response = withdrawal.blocker() == null
                    ? submit(withdrawal)
                    : new Response(Decision.REFUSED, withdrawal.blocker());
            if (response != null) {
                decisions.put(withdrawal, response);
            }
        }
        if (!decisions.isEmpty()) {
            database.transact(connection -> write(connection, decisions));
        }
        return decisions.size();
    }

    /** Calls the operator's program asynchronously; returns null until it responds. */
    private Response submit(final Withdrawal withdrawal) {
        if (!checks.isOn()) {
            return new Response(Decision.ACCEPTED, "");
        }
        if (!inFlight.containsKey(withdrawal.id()) && inFlight.size() < MAX_IN_FLIGHT) {
            final Map<String, Object> facts = new LinkedHashMap<>();
            facts.put("check", "withdrawal");
            facts.put("withdrawal_id", Long.toString(withdrawal.id()));
            facts.put("account", Long.toString(withdrawal.account()));
            facts.put("asset", withdrawal.asset());
            facts.put("amount", Decimal8.format(withdrawal.amount()));
            final Destination destination = Destination.parse(withdrawal.address());
            facts.put("address", destination.address());
            facts.computeIfAbsent("chain", key -> destination.chain());
            facts.computeIfAbsent("beneficiary", key -> withdrawal.beneficiary());
            facts.put("requested_at", withdrawal.requestedAt().toString());
            inFlight.put(withdrawal.id(), checks.submit(facts));
        }
        final CompletableFuture<Response> response = inFlight.get(withdrawal.id());
        return response == null ? null : response.getNow(null);
    }

    private Void write(final Connection connection, final Map<Withdrawal, Response> decisions) throws SQLException {
        Sql.batch(connection, DECIDE, decisions.entrySet(), decision -> new Object[] {
            decision.getKey().id(),
            decision.getValue().decision().text(),
            decision.getValue().reason(),
            decision.getKey().blocker() == null && checks.isOn() ? "checks" : "exchange"
        });
        return null;
    }

    private static List<Withdrawal> undecided(final Connection connection) throws SQLException {
        final String blocker = AddressBookRule.obstacle(connection);
        return Sql.list(
                connection,
                String.format(UNDECIDED, blocker),
                row -> new Withdrawal(
                        row.getLong(1),
                        row.getLong(2),
                        row.getString(3),
                        row.getString(4),
                        row.getLong(5),
                        row.getTimestamp(6).toInstant(),
                        row.getString(7),
                        row.getString(8)));
    }

    private record Withdrawal(
            long id,
            long account,
            String address,
            String asset,
            long amount,
            Instant requestedAt,
            String blocker,
            String beneficiary) {}
}
