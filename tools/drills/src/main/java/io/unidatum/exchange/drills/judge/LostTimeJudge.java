package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.SeenTrade;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Holds what was acknowledged before all nodes were lost against an exchange that was restored from a backup: up to the
 * restored sequence everything must be there, and what came later must be named, as far as PostgreSQL had it.
 */
public final class LostTimeJudge {
    /**
     * Acknowledged writes by what became of them.
     *
     * @param named are not, but on the list of what was lost.
     * @param beyond were acknowledged, and had not reached PostgreSQL yet.
     */
    public record Result(long kept, long named, long beyond) {
        /** Each as a figure, by its name. */
        public Map<String, Long> figures() {
            return new TreeMap<>(Map.of("kept", kept, "named_as_lost", named, "beyond_postgres", beyond));
        }
    }

    private LostTimeJudge() {}

    /**
     * Judges.
     *
     * @param operations before the loss.
     * @param restored journal, from its first event to its last.
     * @return how many there were of each.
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
            final long sequence = operation.answer().sequence();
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

    /** An order's answer tells of all its trades: those in the restored journal are not lost. */
    private static boolean isNamed(final Operation operation, final Set<Long> kept, final String list) {
        if (!list.contains(" order_id=" + operation.answer().order().orderId() + " ")) {
            return false;
        }
        for (final SeenTrade trade : operation.answer().trades()) {
            if (!kept.contains(trade.tradeId()) && !list.contains(" trade_id=" + trade.tradeId() + " ")) {
                return false;
            }
        }
        return true;
    }
}
