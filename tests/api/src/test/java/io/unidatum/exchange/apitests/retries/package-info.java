/** Tests that a repeated request takes effect once, over every protocol. Start with {@link RetryRuleTest}. */
package io.unidatum.exchange.apitests.retries;
