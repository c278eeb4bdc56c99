package io.unidatum.exchange.gateway.core.history;

import java.util.function.Function;

/**
 * One page of an export, oldest first. It has all the rows that pass the export's filter, and may have others.
 *
 * @param next the id at which the export continues; null after the last page.
 * @param isWhole whether the page also has all the rows that the filter rejects, from the requested id until the next.
 */
public record Excerpt<T>(Page<T> page, Long next, boolean isWhole) {
    /** Wraps a page that leaves nothing out. */
    public static <T> Excerpt<T> of(final Page<T> page, final Function<T, Long> id) {
        final Long lastId = page.lastId(id);
        return new Excerpt<>(page, lastId == null ? null : lastId + 1, true);
    }
}
