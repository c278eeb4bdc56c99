/**
 * The gateway's protocol-independent services. Each protocol adapts {@link io.unidatum.exchange.gateway.core.Core}.
 *
 * <p>{@code auth} and {@code connection} admit clients. {@code orders}, {@code account}, {@code funds}, {@code people}
 * and {@code webhook} serve their requests, and {@code alias} resolves the client ids that the cluster does not store.
 * Reads come from {@code view} (the current state, from the journal),
 * {@code market} (the market data feed) and {@code history} (PostgreSQL).
 *
 * <p>Must not use {@code gateway.protocol} or {@code gateway.ops}.
 */
package io.unidatum.exchange.gateway.core;
