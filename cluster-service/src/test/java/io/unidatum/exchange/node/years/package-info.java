/**
 * {@code exchange drill years}: three real nodes and a client on simulated machines, through faults that a seed draws.
 *
 * <p>Start with {@link io.unidatum.exchange.node.years.Years}. {@link io.unidatum.exchange.node.years.YearsDrill} runs
 * outside the simulation, all else inside.
 */
package io.unidatum.exchange.node.years;
