package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Measures the backing of confirmed deposits that wait for the minimum on an EVM network. They may wait for ever, and
 * meanwhile sweeps leave their amount at the address, so a false one would claim funds that are not its own. Not thread
 * safe.
 */
final class SmallDeposits {
    private static final String ALERT_SUBJECT = "small deposits";
    private static final int PAGE = 8;
    private static final int MAX_POSTPONED = 1_000;

    private static final String UNMEASURED = OpenDeposit.SELECT + """
            AND d.state = 'small' AND NOT d.is_measured AND d.asset = ANY (?)
              AND encode(d.deposit_id, 'hex') <> ALL (?)
            ORDER BY d.block_height LIMIT\s""" + PAGE;

    private static final String MEASURED = """
            UPDATE network_deposits SET missing_units = ?, is_measured = true
            WHERE deposit_id = decode(?, 'hex') AND state = 'small'""";

    private static final String PUT_BACK = """
            UPDATE network_deposits SET state = 'small', is_measured = true
            WHERE network = ? AND deposit_id = decode(?, 'hex') AND state = 'due'""";

    /** Reconciliation's checkpoints may already include the reported amount. */
    private static final String DISCARD_TOTALS =
            "DELETE FROM network_totals WHERE network = ? AND asset = ? AND block_height >= ?";

    private final NetworkSession session;
    private final ConfirmedBalances balances;
    private final DepositBacking backing;
    private final Map<String, Long> postponedUntilMs = new HashMap<>();
    private long nextMs = Long.MIN_VALUE;

    SmallDeposits(final NetworkSession session, final ConfirmedBalances balances) {
        this.session = session;
        this.balances = balances;
        backing = new DepositBacking(session, balances);
    }

    /** Measures a page of deposits. The chain must have been scanned up to the tip. */
    int doWork(final Head head, final Set<String> inFlight, final long nowMs) throws SQLException {
        postponedUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        if (nowMs < nextMs || postponedUntilMs.size() >= MAX_POSTPONED) {
            return 0;
        }
        final List<OpenDeposit> page = session.list(
                UNMEASURED,
                OpenDeposit::read,
                session.usableAssets().stream().map(NetworkAsset::asset).toArray(String[]::new),
                postponedUntilMs.keySet().toArray(String[]::new));
        nextMs = page.size() < PAGE ? nowMs + session.context().roundMs : nowMs;
        int work = 0;
        for (final OpenDeposit deposit : page) {
            postponedUntilMs.put(deposit.id(), nowMs + session.context().roundMs);
            try {
                work += measure(deposit, head, inFlight);
            } catch (final NodeException ex) {
                session.waits(ALERT_SUBJECT, "small deposits are not verified yet: " + ex.getMessage());
                if (ex.isOutage()) {
                    nextMs = nowMs + session.context().roundMs;
                    break;
                }
            }
        }
        return work;
    }

    /** Lets a due deposit of which nothing has arrived wait again. It is verified anew with the account's next one. */
    void putBack(final OpenDeposit deposit) throws SQLException {
        session.change(PUT_BACK, deposit.id());
        balances.forget(deposit);
    }

    private int measure(final OpenDeposit deposit, final Head head, final Set<String> inFlight)
            throws SQLException, NodeException {
        final NetworkAsset asset = session.settings().asset(deposit.arrival().asset());
        final Optional<DepositBacking.Backing> found = backing.measure(deposit, asset, head, inFlight);
        if (found.isEmpty()) {
            return 0;
        }
        final BigInteger missing = deposit.units().subtract(found.get().units());
        session.database().change(connection -> {
            Sql.change(connection, MEASURED, new BigDecimal(missing), deposit.id());
            if (!missing.equals(deposit.missing())) {
                Sql.change(connection, DISCARD_TOTALS, session.name(), asset.asset(), deposit.height());
            }
        });
        balances.forget(deposit);
        postponedUntilMs.remove(deposit.id());
        session.alerts().clear(ALERT_SUBJECT);
        return 1;
    }
}
