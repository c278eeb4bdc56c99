/**
 * Faults that can be injected into a running exchange and then healed.
 *
 * <p>Start with {@link io.unidatum.exchange.drills.fault.Fault}.
 */
package io.unidatum.exchange.drills.fault;
