/**
 * Discovers benchmarks and drills through the service loader, lists them and runs them by name.
 *
 * <p>Start with {@link io.unidatum.exchange.runtime.task.Task}.
 */
package io.unidatum.exchange.cli.registry;
