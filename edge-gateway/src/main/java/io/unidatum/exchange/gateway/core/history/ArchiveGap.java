package io.unidatum.exchange.gateway.core.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;

/**
 * The archived part of the range that a request selects. Rows may be missing between the two times.
 *
 * @param toNs the exclusive end.
 * @param isReached true if the gap affects the current page; false if it affects only later pages.
 */
public record ArchiveGap(long fromNs, long toNs, boolean isReached) {
    static final String CODE = "HISTORY_ARCHIVED";

    /** Returns the error for a response that cannot be marked as incomplete. */
    public ApiException error() {
        return ApiError.gone(
                CODE,
                "the history from " + day(fromNs) + " to " + day(toNs)
                        + " (UTC) is archived: select another period, or ask the exchange to restore it");
    }

    public ObjectNode toJson() {
        return Json.object().put("from", Times.text(fromNs)).put("to", Times.text(toNs));
    }

    private static LocalDate day(final long timeNs) {
        return LocalDate.ofEpochDay(TimeUnit.NANOSECONDS.toDays(timeNs));
    }
}
