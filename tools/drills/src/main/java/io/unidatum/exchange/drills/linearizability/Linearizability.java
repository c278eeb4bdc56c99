package io.unidatum.exchange.drills.linearizability;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Searches for a linearization: an order of operations that the specification allows, and in which an operation that
 * returned before another was called comes first.
 *
 * <p>The search is depth first. The candidates at each step are the calls before the earliest remaining return. Each
 * pair of placed operations and resulting state is memoised, since the rest of the search depends on nothing else.
 * Read-only operations are placed as soon as they match the state; they do not change it, so this excludes no solution.
 * An instance runs one search on one thread.
 *
 * @param <S> the state type.
 * @param <O> the operation type.
 */
public final class Linearizability<S, O> {
    private static final int DEADLINE_MASK = 0xfff;

    private final Specification<S, O> specification;
    private final List<Entry<O>> entries;
    private final int[] sortedIndex;
    private final int[][] after;
    private final boolean[] isReadOnly;
    private final EventList events;
    private final BitSet done = new BitSet();
    private final Set<Reached<S>> reached = new HashSet<>();
    private final List<Choice<S>> choices = new ArrayList<>();
    private final long maxSteps;
    private final long deadlineNs;
    private S state;
    private int required;
    private long steps;
    private List<Integer> longest = List.of();
    private int blocked = -1;

    private Linearizability(
            final Specification<S, O> specification,
            final List<Entry<O>> entries,
            final long maxSteps,
            final long maxNs) {
        this.specification = specification;
        this.entries = entries;
        this.maxSteps = maxSteps;
        deadlineNs = System.nanoTime() + maxNs;
        state = specification.initial();
        sortedIndex = IntStream.range(0, entries.size())
                .boxed()
                .sorted(Comparator.comparingLong(index -> entries.get(index).callNs()))
                .mapToInt(Integer::intValue)
                .toArray();
        final int[] rank = new int[sortedIndex.length];
        for (int i = 0; i < rank.length; i++) {
            rank[sortedIndex[i]] = i;
        }
        after = new int[rank.length][];
        isReadOnly = new boolean[rank.length];
        for (int i = 0; i < rank.length; i++) {
            final Entry<O> entry = entry(i);
            after[i] = IntStream.of(entry.after()).map(index -> rank[index]).toArray();
            isReadOnly[i] = specification.isReadOnly(entry.operation());
            required += entry.mustHappen() ? 1 : 0;
        }
        events = new EventList(
                IntStream.range(0, rank.length).mapToObj(this::entry).toList());
    }

    /** Runs a search, and gives up after {@code maxSteps} steps or {@code maxNs} nanoseconds. */
    public static <S, O> SearchResult check(
            final Specification<S, O> specification,
            final List<Entry<O>> entries,
            final long maxSteps,
            final long maxNs) {
        return new Linearizability<>(specification, entries, maxSteps, maxNs).search();
    }

    private SearchResult search() {
        boolean isNewState = true;
        int event = EventList.HEAD;
        while (required > 0) {
            if (++steps > maxSteps || (steps & DEADLINE_MASK) == 0 && System.nanoTime() - deadlineNs > 0) {
                return new SearchResult(SearchResult.Verdict.UNDECIDED, longest, blocked, steps);
            }
            if (isNewState) {
                isNewState = false;
                placeReads();
                event = events.next(EventList.HEAD);
            } else if (events.isEnd(event) || events.isReturn(event)) {
                remember(event);
                event = back();
                if (event == EventList.HEAD) {
                    return new SearchResult(SearchResult.Verdict.NOT_LINEARIZABLE, longest, blocked, steps);
                }
            } else if (place(events.entry(event))) {
                isNewState = true;
            } else {
                event = events.next(event);
            }
        }
        return new SearchResult(SearchResult.Verdict.LINEARIZABLE, order(), -1, steps);
    }

    /** Tries to append a state-changing operation to the linearization. */
    private boolean place(final int rank) {
        if (isReadOnly[rank] || !isReady(rank)) {
            return false;
        }
        final S next = specification.step(state, entry(rank).operation());
        if (next == null) {
            return false;
        }
        done.set(rank);
        if (!reached.add(Reached.of(done, next))) {
            done.clear(rank);
            return false;
        }
        choose(rank);
        state = next;
        return true;
    }

    private void placeReads() {
        boolean again = true;
        while (again) {
            again = false;
            int event = events.next(EventList.HEAD);
            while (!events.isEnd(event) && !events.isReturn(event)) {
                final int rank = events.entry(event);
                final int next = events.next(event);
                if (isReadOnly[rank]
                        && isReady(rank)
                        && specification.step(state, entry(rank).operation()) != null) {
                    done.set(rank);
                    choose(rank);
                    again = true;
                }
                event = next;
            }
        }
    }

    private void choose(final int rank) {
        choices.add(new Choice<>(rank, state));
        events.remove(rank);
        required -= entry(rank).mustHappen() ? 1 : 0;
    }

    /** Backtracks to the last state-changing choice. Returns the event after its call, or the head if none remains. */
    private int back() {
        while (!choices.isEmpty()) {
            final Choice<S> last = choices.remove(choices.size() - 1);
            events.restore(last.rank());
            done.clear(last.rank());
            required += entry(last.rank()).mustHappen() ? 1 : 0;
            state = last.before();
            if (!isReadOnly[last.rank()]) {
                return events.next(events.call(last.rank()));
            }
        }
        return EventList.HEAD;
    }

    private boolean isReady(final int rank) {
        for (final int other : after[rank]) {
            if (!done.get(other)) {
                return false;
            }
        }
        return true;
    }

    private void remember(final int event) {
        if (choices.size() >= longest.size()
                && !events.isEnd(event)
                && (blocked < 0 || choices.size() > longest.size())) {
            longest = order();
            blocked = sortedIndex[events.entry(event)];
        }
    }

    private List<Integer> order() {
        return choices.stream().map(choice -> sortedIndex[choice.rank()]).toList();
    }

    private Entry<O> entry(final int rank) {
        return entries.get(sortedIndex[rank]);
    }

    private record Choice<S>(int rank, S before) {}
}
