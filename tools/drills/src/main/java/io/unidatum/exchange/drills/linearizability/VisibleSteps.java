package io.unidatum.exchange.drills.linearizability;

import io.unidatum.exchange.drills.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Computes the steps that each read must observe: those that the same gateway incarnation completed before the read was
 * sent, and those up to its {@code min_sequence}. A read may miss any other step. To allow for this, its interval
 * starts at the latest call of a required step rather than at its own send time.
 */
final class VisibleSteps {
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> reads = new ArrayList<>();
    private Bound[] bounds;

    /** Adds a write that was acknowledged or is known from the journal. */
    void written(final int index, final Operation operation, final long sequence) {
        steps.add(new Step(
                index,
                operation.isOk() ? operation.gateway() : null,
                operation.invokedNs(),
                operation.completedNs(),
                sequence,
                operation));
    }

    /** Adds a step that no response to this account reported. */
    void written(final int index, final long callNs, final long returnNs, final long sequence) {
        steps.add(new Step(index, null, callNs, returnNs, sequence, null));
    }

    /** Adds a read. Reads must be numbered consecutively from 0. */
    void read(final int number, final Operation operation) {
        reads.add(new Step(number, operation.gateway(), operation.invokedNs(), operation.completedNs(), 0, operation));
    }

    /** Returns the lower bound of a read; {@code firstRead} is the entry index of read 0. */
    Bound bound(final int number, final int firstRead) {
        if (bounds == null) {
            bounds = new Bound[reads.size()];
            computeBounds(firstRead);
        }
        return bounds[number];
    }

    private void computeBounds(final int firstRead) {
        final Step[] bySequence =
                steps.stream().sorted(Comparator.comparingLong(Step::sequence)).toArray(Step[]::new);
        final Horizon[] demanded = new Horizon[reads.size()];
        final Horizon upTo = new Horizon();
        int next = 0;
        for (final Step read : sorted(reads, Comparator.comparingLong(Step::minSequence))) {
            while (next < bySequence.length && bySequence[next].sequence() <= read.minSequence()) {
                upTo.add(bySequence[next].index(), bySequence[next].callNs(), bySequence[next].returnNs());
                next++;
            }
            demanded[read.index()] = upTo.copy();
        }
        final Map<String, List<Step>> byGateway = new HashMap<>();
        steps.stream().filter(step -> step.gateway() != null).forEach(step -> group(byGateway, step));
        reads.forEach(read -> group(byGateway, read));
        byGateway.values().forEach(group -> computeBounds(group, demanded, firstRead));
    }

    private void computeBounds(final List<Step> group, final Horizon[] demanded, final int firstRead) {
        final List<Step> byCompletion = sorted(group, Comparator.comparingLong(Step::returnNs));
        final Horizon answered = new Horizon();
        int next = 0;
        for (final Step read : sorted(group, Comparator.comparingLong(Step::callNs))) {
            if (!read.isRead()) {
                continue;
            }
            while (next < byCompletion.size() && byCompletion.get(next).returnNs() < read.callNs()) {
                final Step step = byCompletion.get(next++);
                if (step.isRead()) {
                    answered.add(firstRead + step.index(), bounds[step.index()].callNs(), step.returnNs());
                } else {
                    answered.add(step.index(), step.callNs(), step.returnNs());
                }
            }
            final Horizon both = answered.copy();
            both.addAll(demanded[read.index()]);
            bounds[read.index()] = both.bound();
        }
    }

    private static List<Step> sorted(final List<Step> list, final Comparator<Step> order) {
        return list.stream().sorted(order).toList();
    }

    private static void group(final Map<String, List<Step>> groups, final Step step) {
        groups.computeIfAbsent(step.gateway(), key -> new ArrayList<>()).add(step);
    }

    /**
     * The lower bound of a read.
     *
     * @param after the required steps that had not returned before {@code callNs}.
     */
    record Bound(long callNs, int[] after) {}

    private record Step(int index, String gateway, long callNs, long returnNs, long sequence, Operation operation) {
        boolean isRead() {
            return operation != null && operation.kind().isRead();
        }

        long minSequence() {
            return operation.request().minSequence();
        }
    }

    /** Summarises a set of steps as their latest call time and the steps still in progress at that time. */
    private static final class Horizon {
        private long callNs = Long.MIN_VALUE;
        private long[] returns = {};
        private int[] indices = {};

        void add(final int index, final long stepCallNs, final long returnNs) {
            if (stepCallNs > callNs) {
                callNs = stepCallNs;
                final long from = callNs;
                final int[] kept = IntStream.range(0, indices.length)
                        .filter(i -> returns[i] >= from)
                        .toArray();
                indices = Arrays.stream(kept).map(i -> indices[i]).toArray();
                returns = Arrays.stream(kept).mapToLong(i -> returns[i]).toArray();
            }
            if (returnNs >= callNs) {
                indices = Arrays.copyOf(indices, indices.length + 1);
                returns = Arrays.copyOf(returns, returns.length + 1);
                indices[indices.length - 1] = index;
                returns[returns.length - 1] = returnNs;
            }
        }

        void addAll(final Horizon other) {
            // Steps that returned before the other set's latest call are already ordered by time and need no entry.
            for (int i = 0; i < other.indices.length; i++) {
                add(other.indices[i], Long.MIN_VALUE, other.returns[i]);
            }
            if (other.callNs > callNs) {
                add(-1, other.callNs, Long.MIN_VALUE);
            }
        }

        Horizon copy() {
            final Horizon copy = new Horizon();
            copy.callNs = callNs;
            copy.returns = returns.clone();
            copy.indices = indices.clone();
            return copy;
        }

        Bound bound() {
            return new Bound(callNs, indices.clone());
        }
    }
}
