package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.journal.Effect;
import java.util.Comparator;
import java.util.List;

/**
 * Derives bounds on the journal sequence from real time. Across all accounts, commands that completed before an instant
 * must have lower sequences than commands sent after it.
 */
final class SequenceBounds {
    private final long[] completedNs;
    private final long[] highest;
    private final long[] invokedNs;
    private final long[] lowest;

    SequenceBounds(final List<Effect> effects) {
        final List<Effect> byCompletion = effects.stream()
                .filter(effect -> effect.operation().completedNs() != Long.MAX_VALUE)
                .sorted(Comparator.comparingLong(effect -> effect.operation().completedNs()))
                .toList();
        completedNs = byCompletion.stream()
                .mapToLong(effect -> effect.operation().completedNs())
                .toArray();
        highest = byCompletion.stream().mapToLong(Effect::lastSequence).toArray();
        for (int i = 1; i < highest.length; i++) {
            highest[i] = Math.max(highest[i], highest[i - 1]);
        }
        final List<Effect> byInvocation = effects.stream()
                .sorted(Comparator.comparingLong(effect -> effect.operation().invokedNs()))
                .toList();
        invokedNs = byInvocation.stream()
                .mapToLong(effect -> effect.operation().invokedNs())
                .toArray();
        lowest = byInvocation.stream().mapToLong(Effect::firstSequence).toArray();
        for (int i = lowest.length - 2; i >= 0; i--) {
            lowest[i] = Math.min(lowest[i], lowest[i + 1]);
        }
    }

    /** Returns the highest sequence of the commands completed before the given time, or 0 if there are none. */
    long reachedBefore(final long ns) {
        final int count = firstAtLeast(completedNs, ns);
        return count == 0 ? 0 : highest[count - 1];
    }

    /**
     * Returns the lowest sequence of the commands sent after the given time, or {@link Long#MAX_VALUE} if there are
     * none.
     */
    long firstAfter(final long ns) {
        final int index = ns == Long.MAX_VALUE ? invokedNs.length : firstAtLeast(invokedNs, ns + 1);
        return index == lowest.length ? Long.MAX_VALUE : lowest[index];
    }

    /** Index of the first value that is not below a limit. */
    private static int firstAtLeast(final long[] sorted, final long limit) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (sorted[middle] < limit) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
