package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks that, once settlement is idle, on-chain custody matches the ledger and reconciliation is clean. */
public final class CustodyJudge {
    private final RunningExchange exchange;
    private final LedgerQueries database;
    private final Duration timeout;

    /** Creates a check that waits up to {@code timeout} for settlement to become idle. */
    public CustodyJudge(final RunningExchange exchange, final Duration timeout) {
        this.exchange = exchange;
        this.timeout = timeout;
        database = new LedgerQueries(exchange);
    }

    public void judge(final Verdict verdict) throws SQLException {
        final List<String> wrong = new ArrayList<>();
        try {
            Await.until("settlement is idle", timeout, this::isAtRest);
        } catch (final IllegalStateException ex) {
            wrong.add(ex.getMessage() + ": " + activeLedger().path("decoin").toString());
        }
        for (final Map.Entry<String, String> wallet : database.pairs(
                        "SELECT address, confirmed FROM settlement_wallets")
                .entrySet()) {
            final JsonNode balance =
                    exchange.decoin().get("/balance/" + wallet.getKey()).path("balance");
            final String onChain =
                    balance.isNumber() ? balance.decimalValue().toBigInteger().toString() : "an unknown balance";
            if (!onChain.equals(wallet.getValue())) {
                wrong.add("wallet " + wallet.getKey() + " has " + onChain + " on chain, " + wallet.getValue()
                        + " by the records");
            }
        }
        final long failed = database.number("SELECT count(*) FROM settlement_transfers WHERE state = 'failed'");
        verdict.check("custody on chain equals the records and the ledger (" + failed + " transfers failed)", wrong);
        new ReconciliationJudge(exchange)
                .judge("the reconciliation of state machine, ledger and chain is clean", verdict);
    }

    /** Returns the active adapter's health; standbys do not report settlement. */
    private JsonNode activeLedger() {
        JsonNode health = exchange.ledgerHealth(0);
        for (int copy = 1; copy < exchange.copies("LEDGERS") && !isActive(health); copy++) {
            health = exchange.ledgerHealth(copy);
        }
        return health;
    }

    private static boolean isActive(final JsonNode health) {
        return "ACTIVE".equals(health.path("role").asText());
    }

    private boolean isAtRest() {
        final JsonNode decoin = activeLedger().path("decoin");
        return decoin.path("custodyDifference").asLong(-1) == 0
                && decoin.path("pendingTransfers").asLong(-1) == 0
                && decoin.path("stuckTransfers").asLong(-1) == 0;
    }
}
