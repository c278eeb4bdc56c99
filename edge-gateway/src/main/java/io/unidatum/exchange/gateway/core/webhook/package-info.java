/**
 * The gateway's part of webhook delivery. {@link io.unidatum.exchange.gateway.core.webhook.Webhooks} keeps customers'
 * endpoints, and {@link io.unidatum.exchange.gateway.core.webhook.Deliveries} leases them to senders, with signed
 * messages from the ledger's tables. A gateway never connects to a customer's server.
 */
package io.unidatum.exchange.gateway.core.webhook;
