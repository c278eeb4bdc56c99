/**
 * The commands that each run one production process, such as {@code node}, {@code gateway} and {@code ledger}. Each
 * builds the component's context from the settings, launches it and waits for a shutdown signal.
 */
package io.unidatum.exchange.cli.process;
