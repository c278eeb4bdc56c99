package io.unidatum.exchange.gateway.history;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Rows that were asked for, as many as the limit allows.
 *
 * @param warning what may be missing and why, null if nothing is.
 * @param sequence global sequence that private rows are as of, 0 for public ones.
 */
public record Page<T>(List<T> rows, boolean hasMore, String warning, long sequence) {
    /** Cuts what was read one row too far. */
    static <T> Page<T> of(final List<T> rows, final int limit, final String warning, final long sequence) {
        final boolean hasMore = rows.size() > limit;
        return new Page<>(hasMore ? List.copyOf(rows.subList(0, limit)) : rows, hasMore, warning, sequence);
    }

    /**
     * Cuts what was read too far so that rows with the same id stay together: the next page begins behind an id. A
     * limit below their number is exceeded.
     */
    static <T> Page<T> ofWhole(
            final List<T> rows,
            final int limit,
            final ToLongFunction<T> id,
            final String warning,
            final long sequence) {
        int count = Math.min(limit, rows.size());
        while (count > 0 && count < rows.size() && isSame(rows, count, id)) {
            count--;
        }
        if (count == 0 && !rows.isEmpty()) {
            count = 1;
            while (count < rows.size() && isSame(rows, count, id)) {
                count++;
            }
        }
        return new Page<>(List.copyOf(rows.subList(0, count)), rows.size() > count, warning, sequence);
    }

    private static <T> boolean isSame(final List<T> rows, final int index, final ToLongFunction<T> id) {
        return id.applyAsLong(rows.get(index)) == id.applyAsLong(rows.get(index - 1));
    }

    /** The id of the last row, behind which the next page begins; null if there is no next page. */
    public Long lastId(final Function<T, Long> id) {
        return hasMore && !rows.isEmpty() ? id.apply(rows.get(rows.size() - 1)) : null;
    }
}
