package io.unidatum.exchange.runtime.trace;

import io.opentelemetry.api.common.Attributes;

/** A completed stage of a request, exported as a span. Names should have low cardinality. Immutable. */
public record TraceStep(String name, boolean isRoot, long startNs, long endNs, Attributes attributes) {}
