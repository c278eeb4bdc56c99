/**
 * Parses and runs a command line: supplies the settings as defaults, checks them, and turns failures into messages and
 * exit codes. It knows no specific command. Start with {@link io.unidatum.exchange.cli.execution.CommandLines}.
 */
package io.unidatum.exchange.cli.execution;
