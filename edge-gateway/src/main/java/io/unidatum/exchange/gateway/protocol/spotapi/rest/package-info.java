/** The spot API over REST. Start with {@link io.unidatum.exchange.gateway.protocol.spotapi.rest.SpotApiEndpoint}. */
package io.unidatum.exchange.gateway.protocol.spotapi.rest;
