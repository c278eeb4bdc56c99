/**
 * The thin layer that hosts the state machine in Aeron Cluster. This package assembles a node from a media driver,
 * archive, consensus module, service and status server. It uses the subpackages {@code service}, {@code journal},
 * {@code archive}, {@code membership}, {@code election}, {@code snapshot}, {@code disk} and {@code threads}, none of
 * which depends on it. Only {@code backup} and {@code standby} do.
 *
 * <p>May use Aeron, {@code engine}, {@code protocol} and {@code runtime}. Start with
 * {@link io.unidatum.exchange.node.ExchangeNode}.
 */
package io.unidatum.exchange.node;
