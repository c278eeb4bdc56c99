/**
 * {@code exchange drill years} and {@code exchange drill consensus}: real nodes and a client on simulated machines,
 * under faults that a seed or a script decides.
 *
 * <p>Start with {@code SimulatedCluster}. {@code Years}, {@code Scripts} and {@code Search} inflict the faults;
 * {@code HistoryChecker}, {@code RaftInvariants}, {@code ExitChecker} and {@code OrderedFlow} check the outcome. The
 * drills and their workers run outside the simulation, and enter it through {@code Simulator}.
 */
package io.unidatum.exchange.simulator.cluster;
