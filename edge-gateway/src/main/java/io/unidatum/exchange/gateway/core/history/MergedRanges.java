package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.SQLException;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Reads a page that merges many index ranges, such as one for each market. PostgreSQL would read a whole page from
 * every range. To avoid that, a first pass samples a few rows of each range to find a bound on the page's last id. The
 * second pass stops every scan at that bound.
 */
final class MergedRanges {
    private static final int SAMPLE_ROWS = 32;

    private MergedRanges() {}

    /** Reads the first rows of a span, taking at most the given number from each range. */
    interface Reader<T> {
        List<T> read(Span span, int rowsPerRange) throws SQLException;
    }

    /** Returns the first rows of a span. The reader must return no more than {@code count} rows. */
    static <T> List<T> read(final Span span, final int count, final ToLongFunction<T> id, final Reader<T> reader)
            throws SQLException {
        final List<T> sample = reader.read(span, Math.min(count, SAMPLE_ROWS));
        if (count <= SAMPLE_ROWS || sample.size() < SAMPLE_ROWS) {
            return sample;
        }
        return reader.read(sample.size() < count ? span : endingAt(span, id.applyAsLong(sample.get(count - 1))), count);
    }

    /** Truncates a span so that reading in its sort order ends at the given id, inclusive. */
    static Span endingAt(final Span span, final long id) {
        return span.oldestFirst()
                ? span.before(id + 1)
                : new Span(id, span.beforeId(), span.fromNs(), span.beforeNs(), false, span.limit());
    }
}
