/**
 * Client ids that protocols give to existing orders, and that the cluster does not store. Start at
 * {@link io.unidatum.exchange.gateway.core.alias.ClientIdAliases}.
 */
package io.unidatum.exchange.gateway.core.alias;
