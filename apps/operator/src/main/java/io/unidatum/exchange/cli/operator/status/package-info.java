/**
 * The commands {@code status} and {@code health}, which show the processes of a running exchange. Start with
 * {@link io.unidatum.exchange.cli.operator.status.StatusCommand}.
 */
package io.unidatum.exchange.cli.operator.status;
