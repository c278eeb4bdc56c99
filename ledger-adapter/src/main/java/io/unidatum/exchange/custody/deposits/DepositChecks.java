package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.runtime.OperatorChecks;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Submits deposits asynchronously to the operator's screening program. Not thread safe. */
final class DepositChecks {
    private static final int MAX_IN_FLIGHT = 16;
    private static final String DECIDED = """
            UPDATE network_deposits SET (decision, reason, decided_by) = (d.decision, nullif(d.reason, ''), 'checks')
            FROM (SELECT ?::text AS name, ?::text AS decision, ?::text AS reason) d
            WHERE network = d.name AND deposit_id = decode(?, 'hex')""";

    private final NetworkSession session;
    private final Map<String, CompletableFuture<OperatorChecks.Response>> inFlight = new HashMap<>();

    DepositChecks(final NetworkSession session) {
        this.session = session;
    }

    boolean areNeeded(final OpenDeposit deposit) {
        return deposit.decision() == null && session.context().checks.isOn();
    }

    /** Whether the deposit is waiting for a response or for a free request slot. */
    boolean isWaiting(final OpenDeposit deposit) {
        return areNeeded(deposit) && (inFlight.containsKey(deposit.id()) || inFlight.size() >= MAX_IN_FLIGHT);
    }

    void submit(final OpenDeposit deposit, final NetworkAsset asset, final BigInteger units) {
        final Map<String, String> facts = Map.of(
                "check", "deposit",
                "deposit_id", deposit.id(),
                "account", Long.toString(deposit.account()),
                "asset", asset.asset(),
                "amount", asset.text(units),
                "network", session.name(),
                "transaction_id", deposit.arrival().transaction(),
                "address", deposit.address());
        inFlight.put(deposit.id(), session.context().checks.submit(facts));
    }

    /** Records the responses received so far. */
    void collect() throws SQLException {
        for (final String id : List.copyOf(inFlight.keySet())) {
            if (inFlight.get(id).isDone()) {
                final OperatorChecks.Response response = inFlight.remove(id).join();
                session.change(DECIDED, response.decision().text(), response.reason(), id);
            }
        }
    }
}
