/**
 * Makes elections rare and short: the exit of a leader's process is detected immediately, and a slow leader
 * is replaced only if others are much faster. Safety does not depend on this package; see
 * {@link io.aeron.cluster.RaftRules}.
 *
 * <p>Start with {@link io.unidatum.exchange.node.election.PeerWatch} and
 * {@link io.unidatum.exchange.node.election.LeaderChange}.
 */
package io.unidatum.exchange.node.election;
