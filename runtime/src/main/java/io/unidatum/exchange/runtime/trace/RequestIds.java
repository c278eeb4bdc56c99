package io.unidatum.exchange.runtime.trace;

import io.opentelemetry.sdk.trace.IdGenerator;

/** Gives the next step the ids that follow from its request, instead of random ones. For one thread at a time. */
final class RequestIds implements IdGenerator {
    private String traceId;
    private String spanId;

    /** Sets the ids of the step that is begun next; a null span stands for a random one. */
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
