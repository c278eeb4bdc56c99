/**
 * REST: the router, the endpoints and their shared request handling. Start with
 * {@link io.unidatum.exchange.gateway.protocol.rest.RestVerticle}.
 */
package io.unidatum.exchange.gateway.protocol.rest;
