/**
 * Inspects a running exchange: its files, processes, ports and health.
 *
 * <p>{@link io.unidatum.exchange.cli.running.LocalDataFolder} defines the file layout, and
 * {@link io.unidatum.exchange.cli.running.Health} queries a process.
 */
package io.unidatum.exchange.cli.running;
