/**
 * Shares out the gateway's bounded queues and its threads for reads, so that one client can neither delay the requests
 * of others nor get them refused. Start at {@link io.unidatum.exchange.gateway.core.share.SlotReserve} for queues, and
 * at {@link io.unidatum.exchange.gateway.core.share.FairPool} for threads.
 */
package io.unidatum.exchange.gateway.core.share;
