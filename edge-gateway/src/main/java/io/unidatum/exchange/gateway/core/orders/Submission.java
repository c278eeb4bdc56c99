package io.unidatum.exchange.gateway.core.orders;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The cluster's outcome of a command that places orders, which may be a reject.
 *
 * @param orders waits for the read model and returns the orders as the command left them, or fails with the reject.
 */
public record Submission(Receipt receipt, Supplier<CompletableFuture<List<PlacedOrder>>> orders) {}
