package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.history.Page;
import io.unidatum.exchange.gateway.core.view.Span;
import java.util.function.Function;
import java.util.stream.Stream;

/** Handles pagination by id and time, in either direction. Stateless. */
final class SpanParameters {
    private static final String[] NAMES = Period.and("before", "after", "limit");

    private SpanParameters() {}

    /** Returns the names of the pagination parameters, plus the given ones. */
    static String[] and(final String... others) {
        return Stream.concat(Stream.of(NAMES), Stream.of(others)).toArray(String[]::new);
    }

    /** Whether the request has an id or time bound. */
    static boolean isGiven(final ApiRequest request) {
        return Period.isGiven(request) || request.query("before") != null || request.query("after") != null;
    }

    /** Parses the span. Results are newest first unless {@code after} is given. */
    static Span of(final ApiRequest request, final int defaultLimit, final int maxLimit) {
        final long after = request.number("after", -1, 0, Long.MAX_VALUE - 1);
        final Period period = Period.of(request);
        return new Span(
                after + 1,
                request.number("before", Long.MAX_VALUE, 1, Long.MAX_VALUE),
                period.fromNs(),
                period.beforeNs(),
                after >= 0,
                (int) request.number("limit", defaultLimit, 1, maxLimit));
    }

    /** Adds a page of rows and the cursor of the next page to a response. {@code toJson} may run on any thread. */
    static <T> Reply reply(
            final ObjectNode json,
            final String name,
            final Span span,
            final Page<T> page,
            final Function<T, Long> id,
            final Function<T, ObjectNode> toJson) {
        return withCursor(json.set(name, LazyJson.array(page.rows(), toJson)), span, page, id);
    }

    /** Adds the cursor of the next page to a response that has the rows. */
    static <T> Reply withCursor(
            final ObjectNode json, final Span span, final Page<T> page, final Function<T, Long> id) {
        if (page.hasMore()) {
            json.put(span.oldestFirst() ? "next_after" : "next_before", Long.toUnsignedString(page.lastId(id)));
        }
        if (page.warning() != null) {
            json.put("warning", page.warning());
        }
        if (page.reachesArchive()) {
            json.set("archived", page.archived().toJson());
        }
        if (page.sequence() != 0) {
            json.put("sequence", page.sequence());
        }
        return Reply.ok(json);
    }
}
