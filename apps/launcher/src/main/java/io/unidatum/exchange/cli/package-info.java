/**
 * The {@code exchange} command, which launches every process and provides the operators' tools.
 *
 * <p>The entry point is {@link io.unidatum.exchange.cli.ExchangeCommand}. Settings are in {@code settings}, the
 * commands that run production processes in {@code process}, operators' commands in {@code operator}, and their web
 * console in {@code console}. Another module supplies the development commands through
 * {@link io.unidatum.exchange.cli.AddedCommands}.
 */
package io.unidatum.exchange.cli;
