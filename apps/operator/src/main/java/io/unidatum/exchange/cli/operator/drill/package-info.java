/**
 * The drill of a running exchange. Probe orders go through the public API while the operator causes a fault, and are
 * then looked up in the event journal and the ledger.
 *
 * <p>Start with {@code LiveDrill}. {@code ProbeAccount} and {@code ProbeMarket} have the rules that make it safe beside
 * real money.
 */
package io.unidatum.exchange.cli.operator.drill;
