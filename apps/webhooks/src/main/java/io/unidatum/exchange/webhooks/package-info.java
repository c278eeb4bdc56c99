/**
 * The process that sends webhooks. It connects to addresses that customers choose, so it runs outside the internal
 * network and uses only the gateways' public port. Start with {@link io.unidatum.exchange.webhooks.WebhookSender}.
 */
package io.unidatum.exchange.webhooks;
