/**
 * The {@code exchange} command, which launches every process and provides the operators' tools.
 *
 * <p>The entry point is {@link io.unidatum.exchange.cli.ExchangeCommand}. The commands that run production
 * processes are in {@code process}. The operators' commands come from the module {@code apps/operator}, the operators'
 * page from {@code apps/operators-page}, and the settings from {@code libraries/command-support}.
 * {@code tools/cli} supplies the
 * development commands through {@link io.unidatum.exchange.cli.AddedCommands}.
 */
package io.unidatum.exchange.cli;
