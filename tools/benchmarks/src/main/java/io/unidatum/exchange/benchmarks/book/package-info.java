/**
 * Compares the order book with other implementations on the same generated flows in one JVM.
 *
 * <p>{@link io.unidatum.exchange.benchmarks.book.Flows} generates the messages from a seed,
 * {@link io.unidatum.exchange.benchmarks.book.BookEngine} adapts a book, and
 * {@link io.unidatum.exchange.benchmarks.book.Contest} runs the books alternately. Start with
 * {@link io.unidatum.exchange.benchmarks.book.BookProgram}, or with
 * {@link io.unidatum.exchange.benchmarks.book.FlowsProgram} for the flows of a public benchmark.
 */
package io.unidatum.exchange.benchmarks.book;
