package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.SeenTrade;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the writes acknowledged before a total loss against the restored exchange. All writes up to the restored
 * sequence must be present, and later ones that reached PostgreSQL must be reported as lost.
 */
public final class LostTimeJudge {
    /**
     * Counts of acknowledged writes by outcome.
     *
     * @param kept writes up to the restored sequence.
     * @param named later writes that must appear in the loss report.
     * @param beyond writes that had not yet reached PostgreSQL.
     */
    public record Result(long kept, long named, long beyond) {
        /** Returns the counts by figure name. */
        public Map<String, Long> figures() {
            return new TreeMap<>(Map.of("kept", kept, "named_as_lost", named, "beyond_postgres", beyond));
        }
    }

    private LostTimeJudge() {}

    /**
     * Verifies the acknowledged writes and returns their counts.
     *
     * @param operations the history before the loss.
     * @param restored the complete restored journal.
     */
    public static Result judge(
            final List<Operation> operations,
            final Journal restored,
            final long stored,
            final String list,
            final Verdict verdict) {
        final Map<String, Integer> effects = new HashMap<>();
        final Set<Long> trades = new HashSet<>();
        restored.commands().forEach(command -> effects.merge(command.requestId(), 1, Integer::sum));
        restored.events(JournalEvent.Traded.class).forEach(trade -> trades.add(trade.tradeId()));
        final List<String> missing = new ArrayList<>();
        final List<String> unnamed = new ArrayList<>();
        long kept = 0;
        long named = 0;
        long beyond = 0;
        for (final Operation operation : operations) {
            if (!operation.isAcknowledgedWrite()) {
                continue;
            }
            final long sequence = operation.response().sequence();
            if (sequence <= restored.lastSequence()) {
                kept++;
                if (effects.getOrDefault(operation.request().requestId(), 0) != 1) {
                    missing.add(operation.describe());
                }
            } else if (sequence <= stored) {
                named++;
                if (!isNamed(operation, trades, list)) {
                    unnamed.add(operation.describe());
                }
            } else {
                beyond++;
            }
        }
        verdict.lost(missing.size() + unnamed.size());
        verdict.check(
                "everything acknowledged up to the restored sequence " + restored.lastSequence()
                        + " is in the restored journal, once (" + kept + ")",
                missing);
        verdict.check("everything acknowledged later that PostgreSQL has is named as lost (" + named + ")", unnamed);
        return new Result(kept, named, beyond);
    }

    /** Returns whether the loss report lists the order and each of its trades that is not in the restored journal. */
    private static boolean isNamed(final Operation operation, final Set<Long> kept, final String list) {
        if (!list.contains(" order_id=" + operation.response().order().orderId() + " ")) {
            return false;
        }
        for (final SeenTrade trade : operation.response().trades()) {
            if (!kept.contains(trade.tradeId()) && !list.contains(" trade_id=" + trade.tradeId() + " ")) {
                return false;
            }
        }
        return true;
    }
}
