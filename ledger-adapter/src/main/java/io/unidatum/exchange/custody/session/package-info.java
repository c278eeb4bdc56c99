/**
 * The settings of custody, and what all work on one network shares: its nodes, addresses, assets and alerts. Start with
 * {@code NetworkSession}.
 */
package io.unidatum.exchange.custody.session;
