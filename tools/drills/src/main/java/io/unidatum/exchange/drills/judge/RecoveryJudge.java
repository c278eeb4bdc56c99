package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.Pauses;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.verdict.Verdict;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Resumes a recovered exchange as its operators would, and records what had become of its orders and payments. */
public final class RecoveryJudge {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String OPEN = "SELECT count(*) FROM orders WHERE status IN (%d, %d)"
            .formatted(OrderStatus.NEW.value(), OrderStatus.PARTIALLY_FILLED.value());
    private static final String ENDED = "SELECT cancel_reason_name(cancel_reason), count(*) FROM orders"
            + " WHERE accepted_sequence <= %1$d AND last_sequence > %1$d GROUP BY 1";

    private final long open;
    private final Map<String, String> reasons;
    private final boolean hasOwnReason;
    private final int pauses;

    /**
     * Opens the markets, and then releases the payments. No customer may have traded since the recovery.
     *
     * @param sequence the last sequence of the recovered log.
     */
    public RecoveryJudge(final RunningExchange exchange, final long sequence) throws SQLException {
        final LedgerQueries ledger = new LedgerQueries(exchange);
        exchange.run(0, "admin", "resume", "all");
        ledger.awaitSequence(exchange.nodeHealth(0).required("lastSequence").asLong(), TIMEOUT);
        open = ledger.number(OPEN);
        reasons = ledger.pairs(ENDED.formatted(sequence));
        hasOwnReason = exchange.nodeHealth(0).required("encodingVersion").asInt() >= EncodingVersions.SAFEGUARDS;
        pauses = Pauses.release(exchange, "compared with the bank");
    }

    /** Judges a recovery that may have lost commands. */
    public void judgeLoss(final Verdict verdict) {
        final Set<String> expected = hasOwnReason ? Set.of("recovery") : Set.of("operator", "oco");
        verdict.check("no order is open when trading resumes", open == 0, open + " are");
        verdict.check(
                "the recovery has cancelled the open orders with its reason: " + reasons,
                !reasons.isEmpty() && expected.containsAll(reasons.keySet()),
                "expected " + expected);
        judgePause(verdict);
    }

    /** Judges a recovery that has provably lost nothing. */
    public void judgeMove(final Verdict verdict) {
        verdict.check(
                "the open orders are kept (" + open + ")",
                open > 0 && !reasons.containsKey("recovery"),
                "cancelled: " + reasons);
        judgePause(verdict);
    }

    private void judgePause(final Verdict verdict) {
        verdict.check("one pause of payments outlasts 'resume all'", pauses == 1, pauses + " pauses");
    }
}
