/**
 * Keeps one machine's clock from moving or stopping the exchange's time. The members compare their clocks, and one that
 * is far from the majority's does not lead.
 *
 * <p>Start with {@link io.unidatum.exchange.node.clock.ClusterTime} and
 * {@link io.unidatum.exchange.node.clock.ClockWatch}.
 */
package io.unidatum.exchange.node.clock;
