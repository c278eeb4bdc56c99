package io.unidatum.exchange.runtime.trace;

import io.opentelemetry.sdk.trace.IdGenerator;

/** Supplies trace and span ids derived from a request id instead of random ones. Not thread safe. */
final class RequestTraceIds implements IdGenerator {
    private String traceId;
    private String spanId;

    /** Sets the ids of the next span. A null span id selects a random one. */
    void next(final String trace, final String span) {
        traceId = trace;
        spanId = span;
    }

    @Override
    public String generateTraceId() {
        return traceId;
    }

    @Override
    public String generateSpanId() {
        return spanId == null ? IdGenerator.random().generateSpanId() : spanId;
    }
}
