/**
 * {@code exchange preflight}: checks that a host is ready to run the given processes, and explains how to fix problems.
 *
 * <p>{@link io.unidatum.exchange.cli.operator.preflight.PreflightCommand} runs the checks in sequence. Each check
 * covers one subject, changes nothing, and reports to {@link io.unidatum.exchange.cli.operator.preflight.Findings}.
 */
package io.unidatum.exchange.cli.operator.preflight;
