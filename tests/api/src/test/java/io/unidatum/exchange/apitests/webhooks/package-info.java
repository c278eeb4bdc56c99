/** Tests the registration and delivery of webhooks. */
package io.unidatum.exchange.apitests.webhooks;
