/**
 * Reads the exchange's state for operators' commands and the operators' page. Start with
 * {@link io.unidatum.exchange.cli.operator.state.StateSource}, which requests only the part that is needed from a node.
 */
package io.unidatum.exchange.cli.operator.state;
