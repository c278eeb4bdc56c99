package io.unidatum.exchange.benchmarks.path;

/** Identifies a value that is measured once per turn. */
record Figure(String name, String unit) {}
