/**
 * FIX order entry. Requests take the same path to the cluster as REST requests. Execution reports come from the
 * journal, so none are lost across reconnects. Start with
 * {@link io.unidatum.exchange.gateway.protocol.fix.order.FixOrders}.
 */
package io.unidatum.exchange.gateway.protocol.fix.order;
