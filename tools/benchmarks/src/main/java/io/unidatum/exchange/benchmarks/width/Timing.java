package io.unidatum.exchange.benchmarks.width;

/**
 * The result of a step that succeeded in every repetition.
 *
 * @param slowestMs usually the first repetition, which finds no cache filled.
 * @param bytes the size of the last response.
 */
record Timing(double medianMs, double slowestMs, long bytes) {}
