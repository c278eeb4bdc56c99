/**
 * Measures generated ledgers. {@code RetentionProgram} covers reconciliation, history requests and archiving on a large
 * one. {@code PagingProgram} covers the cost of a page with many partitions.
 */
package io.unidatum.exchange.benchmarks.retention;
