/**
 * REST and WebSocket market data clients, for the commands that act as traders.
 *
 * <p>Start with {@link io.unidatum.exchange.cli.rest.RestClient}.
 */
package io.unidatum.exchange.cli.rest;
