/**
 * Shares out the gateway's bounded queues, so that one client cannot get the requests of others refused. Start at
 * {@link io.unidatum.exchange.gateway.core.share.SlotReserve}.
 */
package io.unidatum.exchange.gateway.core.share;
