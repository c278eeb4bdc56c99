package io.unidatum.exchange.drills.linearizability;

import java.util.List;

/**
 * The result of a search.
 *
 * @param order the entry indices of a linearization or, if none was found, of the longest valid prefix.
 * @param blocked the index of the entry that cannot follow that prefix, or -1.
 */
public record SearchResult(Verdict verdict, List<Integer> order, int blocked, long steps) {
    /** The possible conclusions of a search. */
    public enum Verdict {
        LINEARIZABLE,
        NOT_LINEARIZABLE,
        /** The search reached its step or time limit. */
        UNDECIDED
    }

    public boolean isLinearizable() {
        return verdict == Verdict.LINEARIZABLE;
    }
}
