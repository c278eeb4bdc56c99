package io.unidatum.exchange.runtime.trace;

import io.opentelemetry.api.common.Attributes;

/** A part of a request's way that is over, under one of a few names. Immutable. */
public record Step(String name, boolean isRoot, long startNs, long endNs, Attributes attributes) {}
