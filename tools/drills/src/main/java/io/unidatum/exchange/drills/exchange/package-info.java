/**
 * Starts a real exchange with {@code exchange run}, and provides ways to query and control it.
 *
 * <p>Start with {@link io.unidatum.exchange.drills.exchange.RunningExchange}.
 */
package io.unidatum.exchange.drills.exchange;
