/**
 * The commands {@code status}, {@code health} and {@code logs}, which show the processes of a running exchange. Start
 * with {@link io.unidatum.exchange.cli.operator.status.StatusCommand}.
 */
package io.unidatum.exchange.cli.operator.status;
