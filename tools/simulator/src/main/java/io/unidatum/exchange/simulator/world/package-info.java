/**
 * Runs unchanged code on simulated machines, so that a seed decides everything that happens.
 *
 * <p>{@link io.unidatum.exchange.simulator.world.Rewriter} loads the exchange, Aeron and Agrona in a separate class
 * loader, and redirects their calls for clocks, random numbers, threads, sockets and disks to the methods marked with
 * {@code Replaces}. It leaves the classes of this package as they are. {@code Scheduler} owns the time. If two runs of
 * a seed differ, the code has begun to use something that has no stand-in here yet.
 */
package io.unidatum.exchange.simulator.world;
