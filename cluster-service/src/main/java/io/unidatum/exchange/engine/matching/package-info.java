/**
 * What happens to an order once it has been accepted. {@link io.unidatum.exchange.engine.matching.OrderExecution} runs
 * it against the book, {@link io.unidatum.exchange.engine.matching.TradeSettlement} moves the money, and
 * {@link io.unidatum.exchange.engine.matching.CallAuction} uncrosses a book.
 *
 * <p>{@code TriggerCascade}, {@code Exits} and {@code StopLosses} drive conditional orders and lists.
 * {@code MassCancellation} cancels many orders at once, and {@code BulkCancellation} the sets that need slices.
 */
package io.unidatum.exchange.engine.matching;
