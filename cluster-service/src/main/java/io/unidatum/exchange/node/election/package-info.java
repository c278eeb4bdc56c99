/**
 * Makes elections rare and short: the end of a leader's process is noticed at once, and a leader that is only slow
 * stays in office. Safety does not depend on this package; see {@link io.aeron.cluster.RaftRules}.
 *
 * <p>Start with {@link io.unidatum.exchange.node.election.PeerWatch} and
 * {@link io.unidatum.exchange.node.election.LeaderChange}.
 */
package io.unidatum.exchange.node.election;
