/**
 * {@code exchange run}, which starts, supervises and stops all processes of a single-machine exchange, and the commands
 * that show that exchange's logs, stop it or erase its data.
 *
 * <p>Start with {@link io.unidatum.exchange.cli.run.RunCommand}. {@link io.unidatum.exchange.cli.run.Supervisor}
 * manages the processes, and {@link io.unidatum.exchange.cli.running.LocalDataFolder} defines the file layout.
 */
package io.unidatum.exchange.cli.run;
