/**
 * {@code exchange demo}: simulates a market through the public APIs of a running exchange, then verifies that nothing
 * was lost or duplicated. It compares the responses with PostgreSQL and REST, the WebSocket books with the REST books,
 * and on-chain DEC with the ledger.
 *
 * <p>{@link io.unidatum.exchange.cli.demo.MarketSimulation} sends the orders,
 * {@link io.unidatum.exchange.cli.demo.Record} collects the responses, and the {@code Check} classes verify them.
 *
 * <p>{@link io.unidatum.exchange.cli.demo.SimulatedTraders} trades at the same prices for as long as {@code exchange
 * run} does, at a low rate and without verifying anything.
 */
package io.unidatum.exchange.cli.demo;
