package io.unidatum.exchange.benchmarks;

/** Identifies a value that is measured once per turn. */
public record Figure(String name, String unit) {}
