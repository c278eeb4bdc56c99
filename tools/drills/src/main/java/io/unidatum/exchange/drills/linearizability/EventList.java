package io.unidatum.exchange.drills.linearizability;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A doubly linked list of calls and returns in time order. Removed entries must be restored in reverse order. The head
 * is event 0; entry i has call event 2i + 1 and return event 2i + 2.
 */
final class EventList {
    static final int HEAD = 0;

    private final int[] next;
    private final int[] previous;
    private final boolean[] hasReturn;
    private final int end;

    EventList(final List<? extends Entry<?>> entries) {
        final int count = entries.size();
        end = 2 * count + 1;
        next = new int[end + 1];
        previous = new int[end + 1];
        hasReturn = new boolean[count];
        // On equal timestamps, calls sort first, so that adjacent operations count as concurrent.
        final int[] order = IntStream.range(1, end)
                .filter(event -> !isReturn(event) || entries.get(entry(event)).mustHappen())
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(event -> isReturn(event)
                                ? entries.get(entry(event)).returnNs()
                                : entries.get(entry(event)).callNs())
                        .thenComparing(this::isReturn)
                        .thenComparing(Comparator.naturalOrder()))
                .mapToInt(Integer::intValue)
                .toArray();
        int last = HEAD;
        for (final int event : order) {
            hasReturn[entry(event)] |= isReturn(event);
            link(last, event);
            last = event;
        }
        link(last, end);
    }

    int next(final int event) {
        return next[event];
    }

    boolean isEnd(final int event) {
        return event == end;
    }

    boolean isReturn(final int event) {
        return event != HEAD && event % 2 == 0;
    }

    int entry(final int event) {
        return (event - 1) / 2;
    }

    int call(final int entry) {
        return 2 * entry + 1;
    }

    void remove(final int entry) {
        unlink(call(entry));
        if (hasReturn[entry]) {
            unlink(call(entry) + 1);
        }
    }

    void restore(final int entry) {
        if (hasReturn[entry]) {
            relink(call(entry) + 1);
        }
        relink(call(entry));
    }

    private void unlink(final int event) {
        next[previous[event]] = next[event];
        previous[next[event]] = previous[event];
    }

    private void relink(final int event) {
        next[previous[event]] = event;
        previous[next[event]] = event;
    }

    private void link(final int first, final int second) {
        next[first] = second;
        previous[second] = first;
    }
}
