/**
 * The gateway's protocol-independent services. Each protocol adapts {@link io.unidatum.exchange.gateway.core.Core}.
 *
 * <p>{@code auth} and {@code connection} admit clients. {@code orders}, {@code account} and {@code webhook} serve their
 * requests, and {@code alias} resolves the client ids that the cluster does not store. Reads come from {@code view}
 * (the current state, from the journal), {@code market} (the market data feed) and {@code history} (PostgreSQL).
 * {@code share} divides their queues among firms.
 *
 * <p>Must not use {@code gateway.protocol}, {@code gateway.ops} or any HTTP library. It names the kind of an error
 * through a factory of {@link io.unidatum.exchange.gateway.api.ApiError}, and neither sets nor reads an HTTP status.
 */
package io.unidatum.exchange.gateway.core;
