/**
 * System tests. They run the distribution as separate processes, as a user does, and use only its public interfaces.
 *
 * <p>Start with {@link io.unidatum.exchange.drills.exchange.RunningExchange}.
 */
package io.unidatum.exchange.system;
