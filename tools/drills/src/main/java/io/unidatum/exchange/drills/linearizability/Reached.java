package io.unidatum.exchange.drills.linearizability;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A memoisation key: the set of placed operations and the resulting state. The leading run of placed operations is
 * stored as a count to save memory.
 */
final class Reached<S> {
    private final int allBefore;
    private final long[] beyond;
    private final S state;
    private final int hash;

    private Reached(final int allBefore, final long[] beyond, final S state) {
        this.allBefore = allBefore;
        this.beyond = beyond;
        this.state = state;
        hash = (31 * allBefore + Arrays.hashCode(beyond)) * 31 + state.hashCode();
    }

    static <S> Reached<S> of(final BitSet done, final S state) {
        final int allBefore = done.nextClearBit(0);
        return new Reached<>(
                allBefore,
                done.get(allBefore, Math.max(allBefore, done.length())).toLongArray(),
                state);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Reached<?> that
                && hash == that.hash
                && allBefore == that.allBefore
                && Arrays.equals(beyond, that.beyond)
                && state.equals(that.state);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
