/**
 * The gateway's protocol-independent services. Each protocol package adapts
 * {@link io.unidatum.exchange.gateway.core.Core}, and depends on neither the cluster client nor another protocol.
 */
package io.unidatum.exchange.gateway.core;
