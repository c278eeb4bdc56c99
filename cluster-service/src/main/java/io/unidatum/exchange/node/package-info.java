/**
 * The thin layer that hosts the state machine in Aeron Cluster. Here is the node itself: media driver, archive,
 * consensus module and service in one process, and its status. What these rely on is in the packages below:
 * {@code service}, {@code journal}, {@code archive}, {@code membership}, {@code election}, {@code disk} and
 * {@code threads}, none of which knows this one. Only {@code backup} and {@code standby} do, which stand beside it.
 *
 * <p>May use Aeron, {@code engine}, {@code protocol} and {@code runtime}. Start with
 * {@link io.unidatum.exchange.node.ExchangeNode}.
 */
package io.unidatum.exchange.node;
