/**
 * Operator commands that change or inspect a running cluster.
 *
 * <p>{@link io.unidatum.exchange.cli.operator.admin.AdminRequests} builds cluster commands, and
 * {@link io.unidatum.exchange.cli.operator.admin.OperatorClient} sends them with the operator's key.
 * {@link io.unidatum.exchange.cli.operator.admin.Bootstrap} uses both to initialise a new exchange.
 */
package io.unidatum.exchange.cli.operator.admin;
