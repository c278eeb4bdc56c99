/**
 * The rules for where money may go, which withdrawals and the address book share. Start with
 * {@link io.unidatum.exchange.gateway.core.destination.DestinationRules}. Nothing here does I/O.
 */
package io.unidatum.exchange.gateway.core.destination;
