/**
 * Drives one or three real node processes through the cluster client, and compares the exchange with an echo service
 * that only responds and records. Start with {@link io.unidatum.exchange.benchmarks.cluster.ClusterProgram}.
 */
package io.unidatum.exchange.benchmarks.cluster;
