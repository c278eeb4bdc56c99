package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * One page of query results.
 *
 * @param warning explains why the page may be incomplete; otherwise null.
 * @param sequence the global sequence that private data reflects; 0 for public data.
 * @param archived the archived part of the requested range; null if there is none.
 */
public record Page<T>(List<T> rows, boolean hasMore, String warning, long sequence, ArchiveGap archived) {
    public Page(final List<T> rows, final boolean hasMore, final String warning, final long sequence) {
        this(rows, hasMore, warning, sequence, null);
    }

    /** Whether rows that belong on this page may be in the archive. */
    public boolean reachesArchive() {
        return archived != null && archived.isReached();
    }

    /**
     * Returns the rows for a protocol that cannot mark a page as incomplete. If archived rows may be missing, a request
     * with a start or an end time fails. A request for the latest rows succeeds with those that are still in the
     * database.
     */
    public List<T> rowsUnlessArchived(final Span span) {
        if (reachesArchive() && (span.oldestFirst() || span.beforeNs() < Long.MAX_VALUE)) {
            throw archived.error();
        }
        return rows;
    }

    /** Creates a page from rows that may include an extra one beyond the limit. */
    static <T> Page<T> of(final List<T> rows, final int limit, final String warning, final long sequence) {
        final boolean hasMore = rows.size() > limit;
        return new Page<>(hasMore ? List.copyOf(rows.subList(0, limit)) : rows, hasMore, warning, sequence);
    }

    /**
     * Creates a page without splitting rows that share an id, because the next page starts after an id. The limit is
     * exceeded if the first such group is larger.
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

    /** The id of the last row, after which the next page begins; null if there is no next page. */
    public Long lastId(final Function<T, Long> id) {
        return hasMore && !rows.isEmpty() ? id.apply(rows.get(rows.size() - 1)) : null;
    }
}
