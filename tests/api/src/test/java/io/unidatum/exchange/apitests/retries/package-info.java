/**
 * Tests that a repeated request takes effect once, over every protocol. Start with
 * {@link io.unidatum.exchange.apitests.retries.RetryRuleTest}.
 */
package io.unidatum.exchange.apitests.retries;
