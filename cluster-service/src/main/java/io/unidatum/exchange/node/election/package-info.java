/**
 * What makes elections safe, rare and short: no member follows a leader of an earlier term, a leader whose process has
 * ended is noticed at once, and one that is only slow stays in office.
 *
 * <p>Start with {@link io.unidatum.exchange.node.election.PeerWatch} and
 * {@link io.unidatum.exchange.node.election.LeaderChange}.
 */
package io.unidatum.exchange.node.election;
